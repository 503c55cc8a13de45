package serverlog

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
)

// Unread stands for the lines of a file that look like raft's, but were not read.
type Unread struct {
	Why     UnreadCause `json:"why"`
	Lines   int         `json:"lines"`   // 0 if their number is unknown
	Example Line        `json:"example"` // the first one
}

// UnreadCause says why lines were not read.
type UnreadCause string

// The causes of unread lines.
const (
	UnreadForm   UnreadCause = "form"   // they have raft's words in an unknown form
	UnreadWriter UnreadCause = "writer" // nothing tells which server wrote them
	UnreadLimit  UnreadCause = "limit"  // there are too many servers
	UnreadDamage UnreadCause = "damage" // the rest of the file is unreadable. The example has the last line's number, and the error.
)

// maxExample is how many characters of an unread line are kept.
const maxExample = 300

// skip counts lines as unread.
func (f *File) skip(why UnreadCause, lines int, example Line) {
	if i := slices.IndexFunc(f.Unread, func(u Unread) bool { return u.Why == why }); i >= 0 {
		f.Unread[i].Lines += lines
		return
	}
	example.File, example.Text = f.Path, human.Clip(human.Clean(example.Text), maxExample)
	f.Unread = append(f.Unread, Unread{why, lines, example})
}

// String describes the lines, as the end of "PATH has ...".
func (u Unread) String() string {
	what := "in an unknown form"
	switch u.Why {
	case UnreadDamage:
		return fmt.Sprintf("damage after line %d (%s)", u.Example.Number, u.Example.Text)
	case UnreadWriter:
		what = "that any of several servers may have written"
	case UnreadLimit:
		what = "beyond the limit on servers"
	}
	return fmt.Sprintf("%s of raft %s, like line %d: “%s”", human.Count(u.Lines, "line"), what, u.Example.Number, u.Example.Text)
}

// PlainText is the end of "PATH is ..." for a text that is no log.
const PlainText = "text without lines of raft"

// What describes a file that is not Used, as the end of "PATH is ...".
func (f *File) What() string {
	if f.Unread == nil {
		return PlainText
	}
	return "a file with " + f.Unread[0].String()
}

// NoLinesError is the error of Read if no input has a line of raft's that can be read.
type NoLinesError struct {
	Files []File // all inputs
}

func (*NoLinesError) Error() string { return "no line of hashicorp/raft was found" }

func unreadIn(files []File) (all []Unread) {
	for _, f := range files {
		all = append(all, f.Unread...)
	}
	return all
}

// unreadFinding says what was not read. The examples are part of its detail, because they have no server and no time.
func (s *Story) unreadFinding(all []Unread) Finding {
	var detail []string
	lines, advice := 0, ""
	for i, u := range all {
		if lines += u.Lines; i < maxGroups {
			detail = append(detail, fmt.Sprintf("%s has %s.", s.shortPath(u.Example.File), u))
		}
		if u.Why == UnreadWriter {
			advice = "Give each server a file of its own, or put its name before each line."
		}
	}
	if len(all) > maxGroups {
		detail = append(detail, "--json lists the rest.")
	}
	what := "A part of the logs was"
	if lines > 0 {
		what = human.Count(lines, "line") + human.Pick(lines, " that looks like raft's was", " that look like raft's were")
	}
	return newFinding(Problem, TopicUnread, what+" not read, so the findings may be incomplete or wrong.", sentences(append(detail, advice)...), nil)
}

// Lacks withdraws the all-clear because of a file that cannot be opened and may hold a log. what ends "PATH is ...".
func (s *Story) Lacks(path, what string) {
	if i := slices.IndexFunc(s.Findings, func(f Finding) bool { return f.Topic == TopicHealthy || f.Topic == TopicUndecided }); i >= 0 {
		f := newFinding(Problem, TopicUnread, human.Clean(path)+" was not read, so the findings may be incomplete.", human.Clean("It is "+what+"."), nil)
		s.Findings = slices.Insert(slices.Delete(s.Findings, i, i+1), 0, f)
	}
}
