package serverlog

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/overview"
)

// TextOptions say how a story is printed.
type TextOptions struct {
	Width int  // sentences are wrapped at this column. Lines from the logs stay in one piece, so that you can search for them
	All   bool // print every change and every finding
}

// WriteText writes the overview, the findings, and what was read.
func (s *Story) WriteText(w io.Writer, opt TextOptions) error {
	_, err := io.WriteString(w, s.Overview(opt)+s.FindingsText(opt)+s.SourcesText(opt))
	return err
}

// widthMin is the narrowest text.
const widthMin = 40

// Overview returns the first screen: the headline, the causes and the chronology. It is empty if the story has no chronology.
func (s *Story) Overview(opt TextOptions) string {
	if s.Chronology == nil {
		return ""
	}
	return s.Page().Text(max(opt.Width, widthMin), opt.All) + "\n"
}

// chronicled are the topics of the notices that a chronology shows better.
var chronicled = []Topic{TopicLevels, TopicLeaders, TopicLostLeader, TopicRestart, TopicMembership, TopicSnapshot, TopicStopped, TopicDirectories}

// FindingsText returns the findings with their lines. Unless opt.All is set, one line counts those that need no attention.
func (s *Story) FindingsText(opt TextOptions) string {
	var b strings.Builder
	width := max(opt.Width, widthMin)
	hasProblem := slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Severity == Problem })

	settled, others := 0, 0
	for _, f := range s.Findings {
		isRestated := f.Severity == Notice && s.Chronology != nil && slices.Contains(chronicled, f.Topic)
		switch {
		case opt.All:
			s.writeFinding(&b, f, width)
		case f.Settled:
			settled += f.covered()
		case isRestated, f.Topic == TopicLeftovers && hasProblem:
			others += f.covered()
		default:
			s.writeFinding(&b, f, width)
		}
	}

	if text := unlisted(settled, others); text != "" {
		b.WriteString(human.Hang("- ", text, width) + "\n")
	}
	return b.String()
}

func (f *Finding) covered() (lines int) {
	for _, n := range f.Covers {
		lines += n
	}
	return lines
}

// unlisted counts the warnings and errors of the findings that are not printed.
func unlisted(settled, others int) string {
	lines := func(n int) string {
		return human.Thousands(n) + human.Pick(n, " warning or error", " warnings and errors")
	}
	switch {
	case settled > 0 && others > 0:
		return fmt.Sprintf("Later lines settle %s, and there are %s more. --all lists them.", lines(settled), human.Thousands(others))
	case settled > 0:
		return "Later lines settle " + lines(settled) + ". --all lists them."
	case others > 0:
		return "The logs also have " + lines(others) + ". --all lists them."
	}
	return ""
}

func (s *Story) writeFinding(b *strings.Builder, f Finding, width int) {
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

// SourcesText returns the servers, what was read, and the notes.
func (s *Story) SourcesText(opt TextOptions) string {
	width := max(opt.Width, widthMin)
	text := s.serversTable() + "\n" + human.Hang("", s.summary(), width)
	for _, note := range s.Notes {
		text += human.Hang("- ", note, width)
	}
	return text
}

func (s *Story) serversTable() string {
	knowsClocks := slices.ContainsFunc(s.Servers, func(v Server) bool { return v.Clock != Clock{} })
	hasAnonymous := slices.ContainsFunc(s.Servers, func(v Server) bool { return v.HasLog() && v.ID == "" && v.Address == "" })
	table := human.Table{Sparse: true}
	table.Add("server", "ID", "address", "lines of raft", "clock")
	for _, v := range s.Servers {
		id := cmp.Or(v.ID, "?")
		if uuid.MatchString(id) {
			id = id[:8]
		}
		lines, clock := "no "+sayIf(hasAnonymous, "known ")+"log", "-"
		if v.HasLog() {
			lines, clock = s.timeText(v.First)+" to "+s.timeText(v.Last), v.clockText()
		}
		table.Add(v.Name, id, cmp.Or(v.Address, "?"), lines, sayIf(knowsClocks, clock))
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
	var sum File
	for _, f := range s.Files {
		sum.Lines += f.Lines
		sum.RaftLines += f.RaftLines
		sum.Failures += f.Failures
		sum.Lifecycle += f.Lifecycle
	}

	used := []string{human.Count(sum.RaftLines, "line") + " of raft"}
	if sum.Failures > 0 {
		used = append(used, human.Count(sum.Failures, "line")+human.Pick(sum.Failures, " about a failure", " about failures"))
	}
	if sum.Lifecycle > 0 {
		used = append(used, human.Count(sum.Lifecycle, "line")+" about starts and stops")
	}
	text := fmt.Sprintf("Derived from %s in %s.", human.JoinAnd(used), human.Count(len(s.Files), "file"))
	if other := sum.Lines - sum.RaftLines - sum.Failures - sum.Lifecycle; other > 0 {
		text += fmt.Sprintf(" %s %s skipped.", human.Count(other, "other line"), human.Pick(other, "is", "are"))
	}
	if s.NoYear {
		return text
	}
	return text + fmt.Sprintf(" Times are in %s, from %s.", s.Zone, s.day(s.first))
}

// timeText returns a time, with its day if the story has several.
func (s *Story) timeText(t time.Time) string {
	return overview.TimeText(t.In(s.Zone), s.spansDays())
}

func (s *Story) spansDays() bool { return !s.NoDate && s.day(s.first) != s.day(s.last) }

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

// maxListed is how many things a list names.
const maxListed = 6

// list returns "a, b and c".
func list(all []string) string { return listOf(all, len(all)) }

// listOf is list for the first ones of n things.
func listOf(all []string, n int) string {
	if n > maxListed {
		named := min(len(all), maxListed-1)
		all = append(all[:named:named], human.Count(n-named, "other"))
	}
	return human.JoinAnd(all)
}

// offsetText returns "2 s ahead" or "8 h behind".
func offsetText(d time.Duration) string {
	if d < 0 {
		return human.Lasting(-d) + " behind"
	}
	return human.Lasting(d) + " ahead"
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// sayIf returns a text or nothing.
func sayIf(say bool, text string) string {
	if say {
		return text
	}
	return ""
}

// withoutDigits returns what texts have in common if they only differ in numbers.
func withoutDigits(text string) string {
	rest := make([]byte, 0, 128)
	for i := range len(text) {
		if c := text[i]; c < '0' || c > '9' {
			rest = append(rest, c)
		}
	}
	if len(rest) == len(text) {
		return text
	}
	return string(rest)
}

// howOften returns "3 times in 2 s". Lines that all have the same time get no duration.
func howOften(n int, d time.Duration) string {
	if n == 1 || d < time.Millisecond {
		return human.Times(n)
	}
	return human.Times(n) + " in " + human.Lasting(d)
}
