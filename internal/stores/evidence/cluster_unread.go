package evidence

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// Unread returns the files that could not be read in full. A Cluster adds its damaged raft logs.
func (f Files) Unread() []UnusedFile {
	return slices.Concat(skippedIn(f.Unused), f.FlawedLogs, f.Unreadable, f.BadPeers)
}

func skippedIn(files []UnusedFile) []UnusedFile {
	return slices.DeleteFunc(slices.Clone(files), func(u UnusedFile) bool { return !u.Skipped && !u.Partly })
}

// noteUnread sets Unread.
func (c *Cluster) noteUnread(f Files) {
	f.Unused = c.Unused // with the servers that are set aside
	c.Unread = f.Unread()
	for _, s := range c.Servers.where((*Server).hasDamagedLog) {
		c.Unread = append(c.Unread, UnusedFile{Path: s.Store.Path, What: "a damaged raft log"})
	}
}

// findUnread reports the files of Unread that have no finding of their own, and the members without files.
func (c *Cluster) findUnread() {
	const most = 3 // files that get a sentence
	if files := slices.Concat(skippedIn(c.Unused), c.flawedLogs); len(files) > 0 {
		subject := cleanText(files[0].Path)
		if len(files) > 1 {
			subject += " and " + human.Plural(len(files)-1, "other file")
		}
		var more []string
		for _, u := range files[:min(len(files), most)] {
			more = append(more, u.sentence())
		}

		unread := " not read"
		if len(c.flawedLogs) > 0 || slices.ContainsFunc(files, func(u UnusedFile) bool { return u.Partly }) {
			unread += " in full"
		}
		c.add(Unread, subject+human.Pick(len(files), " was", " were")+unread+", so the findings may be incomplete.", strings.Join(more, " "))
	}

	isTold := slices.ContainsFunc(c.Findings, func(f Finding) bool { return f.Topic == Quorum })
	if text := c.absentText(); text != "" && !isTold {
		c.add(Remark, text, "")
	}
}

// absentText names the members without files in a sentence, or returns "".
func (c *Cluster) absentText() string {
	if len(c.Absent) == 0 {
		return ""
	}
	return c.missingFilesText(c.Absent, "member")
}

// missingFilesText says that some members have no files. It counts them as a noun if nothing says who they are.
func (c *Cluster) missingFilesText(absent ServerGroup, noun string) string {
	who := list(absent)
	if c.assumed() != nil {
		who = human.Plural(len(absent), noun)
	}
	if len(c.unreadable) > 0 {
		return "The files of " + who + " are unreadable or not here."
	}
	return "The files of " + who + " are not here."
}

// Limits returns the sentences about what could not be read, for output that has no findings.
func (c *Cluster) Limits() (all []string) {
	for _, f := range c.Findings {
		if f.Topic == Damaged || f.Topic == Unread {
			all = append(all, f.sentences())
		}
	}
	if text := c.absentText(); text != "" {
		all = append(all, text)
	}
	return all
}
