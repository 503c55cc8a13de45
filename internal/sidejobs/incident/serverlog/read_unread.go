package serverlog

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
)

// UnreadLines stands for the lines of a file that look like raft's, but were not read.
type UnreadLines struct {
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
	UnreadBytes  UnreadCause = "bytes"  // they have damaged bytes, so a part may be lost. They need not be raft's. The example has no text.
	UnreadDamage UnreadCause = "damage" // the rest of the file is unreadable. The example has the last line's number, and the error.
)

// maxExample is how many characters of an unread line are kept.
const maxExample = 300

// skip counts lines as unread.
func (f *File) skip(why UnreadCause, lines int, example Line) {
	if i := slices.IndexFunc(f.Unread, func(u UnreadLines) bool { return u.Why == why }); i >= 0 {
		f.Unread[i].Lines += lines
		return
	}
	example.File, example.Text = f.Path, human.Clip(human.Clean(example.Text), maxExample)
	f.Unread = append(f.Unread, UnreadLines{why, lines, example})
}

// String describes the lines, as the end of "PATH has ...".
func (u UnreadLines) String() string {
	what := "in an unknown form"
	switch u.Why {
	case UnreadDamage:
		return fmt.Sprintf("damage after line %d (%s)", u.Example.Number, u.Example.Text)
	case UnreadBytes:
		return fmt.Sprintf("%s %s, %s line %d", human.Count(u.Lines, "line"), plaintext.Damage, human.Pick(u.Lines, "at", "the first at"), u.Example.Number)
	case UnreadWriter:
		what = "that any of several servers may have written"
	case UnreadLimit:
		what = "beyond the limit on servers"
	}
	return fmt.Sprintf("%s of raft %s, like line %d: “%s”", human.Count(u.Lines, "line"), what, u.Example.Number, u.Example.Text)
}

// PlainText is the end of "PATH is ..." for a text that is no log.
const PlainText = "text without lines of raft"

// What describes a file that is not Used or has Unread lines, as the end of "PATH is ...".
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

func unreadIn(files []File) (all []UnreadLines) {
	for _, f := range files {
		all = append(all, f.Unread...)
	}
	return all
}

// unreadFinding says what was not read. The examples are part of its detail, because they have no server and no time.
func (s *Story) unreadFinding(all []UnreadLines) Finding {
	var detail []string
	var advice, aboutBytes string
	lines, damaged := 0, 0
	for i, u := range all {
		if u.Why == UnreadBytes {
			damaged += u.Lines
			aboutBytes = "A power cut can leave such bytes. If a file is in another encoding, save it as UTF-8."
		} else {
			lines += u.Lines
		}
		if i < maxGroups {
			detail = append(detail, fmt.Sprintf("%s has %s.", s.shortPath(u.Example.File), u))
		}
		if u.Why == UnreadWriter {
			advice = "Give each server a file of its own, or put its name before each line."
		}
	}
	if len(all) > maxGroups {
		detail = append(detail, "--json lists the rest.")
	}
	what := "A part of " + human.Pick(len(all), s.shortPath(all[0].Example.File), "the logs") + " was"
	if lines > 0 {
		what = human.Count(lines, "line") + human.Pick(lines, " that looks like raft's was", " that look like raft's were")
	}
	what += " not read"
	if damage := human.Count(damaged, "line") + human.Pick(damaged, " has", " have") + " damaged bytes"; damaged > 0 && lines > 0 {
		what += " and " + damage
	} else if damaged > 0 {
		what = damage
	}
	return newFinding(Problem, TopicUnread, what+", so the findings may be incomplete or wrong.", sentences(append(detail, advice, aboutBytes)...), nil)
}

// SkippedFile is a file that was not opened.
type SkippedFile struct {
	Path   string
	What   string // ends "PATH is ..."
	Partly bool   // its beginning was read
}

// skippedFinding is the warning about at least one file that may hold a log.
func skippedFinding(files []SkippedFile) Finding {
	subject := sayIf(files[0].Partly, "The end of ") + files[0].Path
	if len(files) > 1 {
		subject += " and " + human.Count(len(files)-1, "other file")
	}

	var detail []string
	for _, f := range files[:min(len(files), maxGroups)] {
		detail = append(detail, human.Pick(len(files), "It", f.Path)+" is "+f.What+".")
	}
	headline := subject + human.Pick(len(files), " was", " were") + " not read, so the findings may be incomplete."
	return newFinding(Problem, TopicUnread, human.Clean(headline), human.Clean(sentences(detail...)), nil)
}

// Lacks puts the warning about some files first, and withdraws the all-clear.
func (s *Story) Lacks(files ...SkippedFile) {
	if len(files) > 0 {
		s.Findings = slices.Insert(slices.DeleteFunc(s.Findings, findsNoFault), 0, skippedFinding(files))
	}
}

// FindsNoFault reports whether a finding says that the lines show nothing wrong.
func (s *Story) FindsNoFault() bool { return slices.ContainsFunc(s.Findings, findsNoFault) }

func findsNoFault(f Finding) bool { return f.Topic == TopicHealthy || f.Topic == TopicUndecided }
