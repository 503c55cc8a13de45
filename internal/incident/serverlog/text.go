package serverlog

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// WriteText writes the findings with their lines, the servers and the notes. It wraps sentences at width
// columns. Lines from the logs stay in one piece, so that you can search for them.
func (s *Story) WriteText(w io.Writer, width int) error {
	var b strings.Builder
	width = max(width, 40)
	for _, f := range s.Findings {
		mark := "- "
		if f.Severity == Problem {
			mark = "! "
		}
		b.WriteString(human.Hang(mark, f.Headline, width))
		if f.Detail != "" {
			b.WriteString(human.Hang("  ", f.Detail, width))
		}
		table := human.Table{Margin: "    "}
		for _, e := range f.Events {
			text := e.Line.Text
			if e.Count > 1 {
				text += fmt.Sprintf(" (and %s like it, until %s)", human.Thousands(e.Count-1), s.timeText(e.Until))
			}
			table.Add(s.timeText(e.At), e.Server, fmt.Sprintf("%s:%d", s.shortPath(e.Line.File), e.Line.Number), text)
		}
		b.WriteString(table.String() + "\n")
	}
	b.WriteString(s.serversTable() + "\n")
	b.WriteString(human.Hang("", s.summary(), width))
	for _, note := range s.Notes {
		b.WriteString(human.Hang("- ", note, width))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (s *Story) serversTable() string {
	var table human.Table
	table.Add("server", "ID", "address", "lines of raft", "clock")
	for _, v := range s.Servers {
		id := cmp.Or(v.ID, "?")
		if uuid.MatchString(id) {
			id = id[:8]
		}
		lines, clock := "no log", "-"
		if v.HasLog() {
			lines, clock = s.timeText(v.First)+" to "+s.timeText(v.Last), v.clockText()
		}
		table.Add(v.Name, id, cmp.Or(v.Address, "?"), lines, clock)
	}
	return table.String()
}

func (s *Server) clockText() string {
	c := s.Clock
	switch {
	case c.Reference == s.Name:
		return "reference"
	case !c.Decided() && c.Offset == 0:
		return "undecided"
	case !c.Decided():
		return "undecided, taken as " + offsetText(c.Offset)
	case c.Offset == 0:
		return "same ±" + human.Lasting(c.Error)
	}
	return offsetText(c.Offset) + " ±" + human.Lasting(c.Error)
}

// summary says what was read.
func (s *Story) summary() string {
	lines, rafts, failures := 0, 0, 0
	for _, f := range s.Files {
		lines, rafts, failures = lines+f.Lines, rafts+f.RaftLines, failures+f.Failures
	}
	used := human.Count(rafts, "line") + " of raft"
	if failures > 0 {
		used += " and " + human.Count(failures, "line") + human.Pick(failures, " about a failure", " about failures")
	}
	text := fmt.Sprintf("Derived from %s in %s.", used, human.Count(len(s.Files), "file"))
	if other := lines - rafts - failures; other > 0 {
		text += fmt.Sprintf(" %s %s skipped.", human.Count(other, "other line"), human.Pick(other, "is", "are"))
	}
	if s.NoYear {
		return text
	}
	return text + fmt.Sprintf(" Times are in %s, from %s.", s.Zone, s.day(s.first))
}

// timeText returns a time, with its day if the story has several.
func (s *Story) timeText(t time.Time) string {
	if !s.NoDate && s.day(s.first) != s.day(s.last) {
		return t.In(s.Zone).Format("Jan 2 15:04:05.000")
	}
	return t.In(s.Zone).Format("15:04:05.000")
}

func (s *Story) day(t time.Time) string { return t.In(s.Zone).Format(time.DateOnly) }

// shortPath returns a path without the folders that all files share.
func (s *Story) shortPath(path string) string {
	dir, _ := filepath.Split(path)
	for _, f := range s.Files {
		for !strings.HasPrefix(f.Path, dir) {
			dir, _ = filepath.Split(dir[:len(dir)-1])
		}
	}
	return path[len(dir):]
}
