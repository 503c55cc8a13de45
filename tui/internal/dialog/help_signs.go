package dialog

import (
	"strings"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// marksPage is the name of the page that explains symbols.
const marksPage = "symbols"

// CommandsPage is the name of the page that lists all commands.
const CommandsPage = "commands"

// signs explains the signs of package theme, by the part of the screen where they appear.
var signs = []helpBlock{
	{head: "everywhere", entries: []helpEntry{
		{string(theme.Cursor), theme.Ink, "the selected row. Keys act on it"},
		{string(theme.Now), theme.Strong, "the moment on the screen"},
		{string(theme.Done), theme.Good, "done"},
		{string(theme.Failed), theme.Bad, "failed: an error, a crash, or a message that was dropped"},
		{string(theme.Refused), theme.Spike, "a node answered no: it refused a vote or rejected entries"},
		{string(theme.Resigned), theme.Ink, "a leader stepped down"},
		{string(theme.Fault), theme.Strong, "you did this: cut, held, frozen, slow"},
		{string(theme.Slow), theme.Spike, "in a long run: writes were much slower than usual"},
		{strings.TrimSpace(checkedBox), theme.Strong, "in the menu of faults: a node that they hit. Choose with tab and space, or press * for all"},
		{string(grid.Ellipsis), theme.Soft, "text is cut here. The explanation has all of it"},
	}},
	{head: "nodes and logs", entries: []helpEntry{
		{string(theme.Leader), theme.Strong, "the leader"},
		{string(theme.Committed), theme.Strong, "entries before this are committed"},
		{string(theme.Writing), theme.Ink, "being written to disk"},
		{string(theme.Cached), theme.Ink, "only cached: the disk does not sync, so a power cut takes it"},
		{string(theme.Conflict), theme.Bad, "conflicts with the leader's entry"},
		{string(theme.Removed), theme.Bad, "removed from a log"},
		{string(theme.Unknown), theme.Soft, "in server logs: no line shows the server's role"},
		{string(theme.Led), theme.Term2, "who was the leader. In the logs: all entries above are committed"},
	}},
	{head: "the copies of a write", entries: []helpEntry{
		{string(theme.Done), theme.Good, "the node got this far, so long after the request"},
		{string(theme.Now), theme.Ink, "it is at work on this"},
		{string(theme.Unknown), theme.Soft, "the recording does not say"},
	}},
	{head: "elections", entries: []helpEntry{
		{bar(theme.TimerBar), theme.Chart, "a node's timer. When it fires, the node checks its last contact"},
		{string(theme.TimerEnds[:6]), theme.Chart, "the end of that bar"},
		{string(theme.Contact), theme.Good, "the age of that contact. From one timeout on, the check starts an election"},
		{bar(theme.Perhaps), theme.Spike, "it campaigns in this range, unless it hears from a leader"},
		{string([]rune{theme.Done, theme.Failed, theme.Waiting}), theme.Ink, "each voter's response: yes, no or failed, none yet"},
	}},
	{head: "the tree", entries: []helpEntry{
		{string([]rune{theme.Sibling, theme.Child}), theme.Soft, "caused by the row above. In the list of branches: it began in the branch above"},
		{string(theme.MovedTo), theme.Strong, "this operation has just entered this state"},
		{string([]rune{theme.Move, theme.Moves}), theme.Soft, "in a bar: a move to the next state, or several moves"},
		{string(theme.Pause), theme.Soft, "above a band: the axis skips a pause. In a bar: it reaches beyond the axis"},
		{string(theme.NotYet), theme.Soft, "the write has not got this far"},
		{string(theme.Untaken), theme.Soft, "the usual move to the next state, which it has not made"},
	}},
	{head: "time", entries: []helpEntry{
		{bar(theme.DiskBar), theme.Disk, "a disk at work"},
		{bar(theme.NextBar), theme.Disk, "still to come"},
		{string([]rune{theme.CPUBar, theme.CPUBar}), theme.CPU, "computing: executing or applying"},
		{string([]rune{theme.Shaft, theme.Shaft, theme.Head}), theme.Net, "a message that has arrived"},
		{string([]rune{theme.Back, theme.Shaft, theme.Shaft}), theme.Net, "the same, to the left"},
		{bar(theme.Shaft), theme.Net, "a message in flight, or time on the network"},
		{string([]rune{theme.Shaft, theme.Failed}), theme.Bad, "a lost message. At a second cross, its sender gives up"},
		{string(theme.Levels[2:]), theme.Chart, "in the live view: a metric over time"},
		{string(theme.Hanging), theme.Bad, "in the live view: failed writes, which hang down"},
		{string(theme.Outage), theme.Bad, "in the live view: an outage. Writes wait or fail, and none succeeds"},
		{string(theme.Fork), theme.Strong, "in the timeline: this branch began here"},
		{string(theme.Note), theme.Strong, "a note. Press ( or ) to go there"},
		{bar(theme.Waiting), theme.Soft, "waiting in this state. In the timeline: nobody leads"},
	}},
	{head: "messages", entries: []helpEntry{
		{string(theme.Lane), theme.Soft, "a follower. Also the moment on the screen, in the rows below it"},
		{string(theme.LeaderLane), theme.Strong, "the leader"},
		{string(theme.CandidateLane), theme.Ink, "a candidate"},
		{string(theme.DiskLane), theme.Disk, "the node's disk is at work. Also the columns of histograms"},
		{string(theme.Asks), theme.Ink, "a client asks"},
		{string(theme.Answers), theme.Ink, "a client gets its response"},
		{string([]rune{theme.DownLeft, theme.DownRight, theme.IntoLeft, theme.IntoRight}), theme.Net, "a message turns towards its receiver"},
		{string(theme.Crossing), theme.Net, "two messages cross"},
	}},
	{head: "source", entries: []helpEntry{
		{string(theme.Head), theme.Strong, "the line of the chosen frame"},
		{string(theme.Changed), theme.Spike, "the last step changed this variable"},
	}},
	{head: "numbers and colors", entries: []helpEntry{
		{"t2 x=0", theme.Term2, "an entry: its term, and what it changes. Each term has a color"},
		{"t2 x=0", theme.Box(2), "a committed entry"},
		{"[+6]", theme.Soft, "in the tree: six more rows are folded below this one. Press right to see them"},
		{"n3:2/5", theme.Ink, "the name of an entry: on n3, of term 2, at index 5"},
		{"PAST", theme.Past, "you are looking at the past. Press end to return to the present. In virtual time, acting here starts a branch"},
		{`"\x1b"`, theme.Ink, "special characters are shown as escapes, in quotes"},
	}},
}

// bar is a sample of a sign that the screen repeats.
func bar(sign rune) string { return strings.Repeat(string(sign), 3) }
