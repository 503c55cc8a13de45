package serverlog

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"text/tabwriter"
	"time"

	"raftscope/internal/human"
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
		wrap(&b, mark, f.Headline, width)
		wrap(&b, "  ", f.Detail, width)
		table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
		for _, e := range f.Events {
			fmt.Fprintf(table, "    %s\t%s\t%s:%d\t%s", s.timeText(e.At), e.Server, s.shortPath(e.Line.File), e.Line.Number, e.Line.Text)
			if e.Count > 1 {
				fmt.Fprintf(table, " (%s, until %s)", times(e.Count), s.timeText(e.Until))
			}
			fmt.Fprintln(table)
		}
		table.Flush()
		b.WriteByte('\n')
	}
	s.writeServers(&b)
	b.WriteByte('\n')
	wrap(&b, "", s.summary(), width)
	for _, note := range s.Notes {
		wrap(&b, "- ", note, width)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (s *Story) writeServers(b *strings.Builder) {
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "server\tID\taddress\tlines of raft\tclock")
	for _, v := range s.Servers {
		id := cmp.Or(v.ID, "?")
		if uuid.MatchString(id) {
			id = id[:8]
		}
		lines, clock := "no log", "-"
		if v.HasLog() {
			lines, clock = s.timeText(v.First)+" to "+s.timeText(v.Last), v.clockText()
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", v.Name, id, cmp.Or(v.Address, "?"), lines, clock)
	}
	table.Flush()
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
		return "same ±" + lasting(c.Error)
	}
	return offsetText(c.Offset) + " ±" + lasting(c.Error)
}

// summary says what was read.
func (s *Story) summary() string {
	lines, rafts := 0, 0
	for _, f := range s.Files {
		lines, rafts = lines+f.Lines, rafts+f.RaftLines
	}
	text := fmt.Sprintf("Derived from %s of raft in %s.", count(rafts, "line"), count(len(s.Files), "file"))
	if other := lines - rafts; other > 0 {
		text += fmt.Sprintf(" %s %s skipped.", count(other, "other line"), pick(other, "is", "are"))
	}
	if s.NoYear {
		return text
	}
	return text + fmt.Sprintf(" Times are in %s, from %s.", s.Zone, s.day(s.Events[0].At))
}

// timeText returns a time, with its day if the story has several.
func (s *Story) timeText(t time.Time) string {
	if s.day(s.Events[0].At) != s.day(s.Events[len(s.Events)-1].Until) {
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

// wrap writes text in lines of at most width columns, indented as far as its mark is long.
func wrap(b *strings.Builder, mark, text string, width int) {
	if text == "" {
		return
	}
	for _, line := range human.Wrap(text, width-len(mark)) {
		b.WriteString(mark + line + "\n")
		mark = strings.Repeat(" ", len(mark))
	}
}
