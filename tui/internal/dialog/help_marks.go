package dialog

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// marksPage is the name of the page that explains signs.
const marksPage = "signs"

// CommandsPage is the name of the page that lists all commands.
const CommandsPage = "commands"

// signs explains the signs of package theme, by the part of the screen where they appear.
var signs = []struct {
	head string
	all  []sign
}{
	{"everywhere", []sign{
		{theme.Ink, "the selected row. Keys act on it", []rune{theme.Cursor}},
		{theme.Strong, "the moment on the screen", []rune{theme.Now}},
		{theme.Good, "done", []rune{theme.Done}},
		{theme.Bad, "failed, down, or lost on the way", []rune{theme.Failed}},
		{theme.Strong, "you did this: cut, held, frozen, slow", []rune{theme.Fault}},
		{theme.Spike, "in a long run: writes were much slower than usual", []rune{theme.Slow}},
		{theme.Soft, "text is cut here. The explanation has all of it", []rune{grid.Ellipsis}},
	}},
	{"nodes and logs", []sign{
		{theme.Strong, "the leader", []rune{theme.Leader}},
		{theme.Strong, "entries before this are committed", []rune{theme.Committed}},
		{theme.Ink, "being written to disk", []rune{theme.Writing}},
		{theme.Bad, "conflicts with the leader's entry", []rune{theme.Conflict}},
		{theme.Bad, "removed from a log", []rune{theme.Removed}},
		{theme.Soft, "in server logs: no line shows the server's role", []rune{theme.Unknown}},
		{theme.Term2, "who was the leader. In the logs: all entries above are committed", []rune{theme.Led}},
	}},
	{"elections", []sign{
		{theme.Chart, "a node's timer. When it fires, the node checks its last contact", []rune{theme.TimerBar, theme.TimerBar, theme.TimerBar}},
		{theme.Chart, "the end of that bar", theme.TimerEnds[:6]},
		{theme.Good, "the age of that contact. From one timeout on, the check starts an election", []rune{theme.Contact}},
		{theme.Spike, "it campaigns in this range, unless it hears from a leader", []rune{theme.Perhaps, theme.Perhaps, theme.Perhaps}},
		{theme.Ink, "each voter's answer: yes, no or failed, none yet", []rune{theme.Done, theme.Failed, theme.Waiting}},
	}},
	{"time", []sign{
		{theme.Disk, "a disk at work", []rune{theme.DiskBar, theme.DiskBar, theme.DiskBar}},
		{theme.Disk, "still to come", []rune{theme.NextBar, theme.NextBar, theme.NextBar}},
		{theme.CPU, "computing: executing or applying", []rune{theme.CPUBar, theme.CPUBar}},
		{theme.Net, "a message in flight", []rune{theme.Shaft, theme.Shaft, theme.Head}},
		{theme.Net, "a message in flight, to the left", []rune{theme.Back, theme.Shaft, theme.Shaft}},
		{theme.Chart, "in the live view: a figure over the last 30 s", theme.Levels[2:]},
		{theme.Strong, "in the timeline: this branch began here", []rune{theme.Fork}},
		{theme.Strong, "a note. Press ( or ) to go there", []rune{theme.Note}},
		{theme.Ink, "in the list of branches: it began in the branch above", []rune{theme.Child}},
		{theme.Soft, "waiting in this state. In the timeline: nobody leads", []rune{theme.Waiting, theme.Waiting, theme.Waiting}},
	}},
	{"messages", []sign{
		{theme.Soft, "a follower. Also the moment on the screen, in the rows below it", []rune{theme.Lane}},
		{theme.Strong, "the leader", []rune{theme.LeaderLane}},
		{theme.Ink, "a candidate", []rune{theme.CandidateLane}},
		{theme.Disk, "the node's disk is at work. Also the columns of histograms", []rune{theme.DiskLane}},
		{theme.Ink, "a client asks", []rune{theme.Asks}},
		{theme.Ink, "a client gets its answer", []rune{theme.Answers}},
		{theme.Net, "a message turns towards its receiver", []rune{theme.DownLeft, theme.DownRight, theme.IntoLeft, theme.IntoRight}},
		{theme.Net, "two messages cross", []rune{theme.Crossing}},
	}},
	{"source", []sign{
		{theme.Strong, "the line of the chosen frame", []rune{theme.Head}},
		{theme.Spike, "the last step changed this variable", []rune{theme.Changed}},
	}},
}

// sign is a sign with its meaning.
type sign struct {
	style grid.Style
	means string
	shown []rune
}

func signBlocks() (all []helpBlock) {
	for _, part := range signs {
		b := helpBlock{head: part.head}
		for _, s := range part.all {
			b.entries = append(b.entries, helpEntry{string(s.shown), s.style, s.means})
		}
		all = append(all, b)
	}
	return append(all, helpBlock{head: "numbers and colors", entries: []helpEntry{
		{"t2 x=0", theme.Term2, "an entry: its term, and what it changes. Each term has a color"},
		{"t2 x=0", theme.Box(2), "a committed entry"},
		{"[+6]", theme.Soft, "in the tree: six more rows are folded below this one. Press right to see them"},
		{"n3:2/5", theme.Ink, "the name of an entry: on n3, of term 2, at index 5"},
		{"PAST", theme.Past, "you are looking at the past. Press end to return to the present. In virtual time, acting here starts a branch"},
		{`"\x1b"`, theme.Ink, "special characters are shown as escapes, in quotes"},
	}})
}
