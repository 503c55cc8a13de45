package dialog

import (
	"strings"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// WordsPage is the page of the help that explains raft's own words.
const WordsPage = "words"

// raftWords follows the Raft paper. The names in capitals are fields of raft.Config.
var raftWords = []helpBlock{
	glossary("raft's words", []definition{
		{"term", "Each election starts a new term, with a higher number. A term has at most one leader. Nodes reject messages of older terms."},
		{"quorum", "A majority of the voters: 2 of 3, or 3 of 5. Any two quorums share a node."},
		{"entry", "One write in the log. It has an index, which is its position, and the term of the leader that created it."},
		{"safe", "No voter without this entry can win an election any more, so it cannot be lost. The leader only learns that later."},
		{"committed", "Known to be safe, if the disks sync: every future leader will have this entry. A leader commits an entry of its own term once a quorum has stored it. That also commits all entries before it."},
		{"commit index", "The last entry that a node knows to be committed. It is not on disk. Followers learn it from the leader."},
		{"no-op", "An empty entry that a new leader stores first. It lets the leader commit the entries of older terms."},
		{"lease", "How long a leader keeps leading without responses from a quorum (LeaderLeaseTimeout). Then it steps down."},
	}),
	glossary("nodes and elections", []definition{
		{"leader", "The node that accepts writes and sends them to the others."},
		{"follower", "A node that stores what the leader sends."},
		{"candidate", "A node that has not heard from a leader for HeartbeatTimeout, and asks for votes. With those of a quorum, it leads."},
		{"vote", "A node has one vote in each term, and stores it on disk. It refuses a candidate whose log is older than its own."},
		{"older log", "Its last entry has a lower term, or the same term and a lower index."},
		{"pre-vote", "A candidate first asks whether it would win. Only then does it start a new term."},
		{"step down", "A leader becomes a follower. It has seen a higher term, or its lease has ended."},
		{"heartbeat", "An empty message that tells a follower that the leader is alive. Press P to see when each follower last got one."},
		{"configuration", "The list of the cluster's nodes, and which of them are voters. It is an entry, and counts as soon as it is in a node's log."},
		{"partition", "A network fault: some nodes cannot reach the others."},
	}),
	glossary("logs and data", []definition{
		{"log", "The list of entries on a node's disk."},
		{"AppendEntries", "The leader's message with new entries. It names the entry before them. A follower without that entry rejects it."},
		{"conflict", "Two logs have entries of different terms at the same index."},
		{"truncate", "A follower removes a conflicting entry and all entries after it. Then it stores the leader's."},
		{"undecided", "An entry is in some log, but not committed. Until it is safe, it can be lost."},
		{"lost", "An entry can never be committed, even if a log still has it."},
		{"next, match", "A leader's notes about a follower: the next entry to send, and the last one that the follower has confirmed."},
		{"FSM", "A node's data: raft's finite state machine. Here it holds keys and values."},
		{"apply", "A node carries out a committed entry in its FSM."},
		{"snapshot", "A copy of the FSM on disk. It replaces old entries."},
		{"barrier", "An empty entry. Once it is applied, all earlier ones are too."},
		{"stale read", "A node answers from its own data without asking a quorum. The value may be old."},
		{"linearizable", "Clients see one copy of the data: a read returns every write that was acknowledged before the read began."},
	}),
	glossary("raftscope's words", []definition{
		{"operation", "A row of the tree: a request, an entry, a message or a disk write. It moves from state to state. JSON and exports call it a machine."},
		{"execute", "The leader turns a client's request into an entry. Its data does not change before the entry is applied."},
		{"life", "The time from a start of a node until it stops or crashes."},
		{"invariant", "What must always hold, such as at most one leader in a term."},
		{"fault rule", "A fault that hits future operations, such as every write to a disk. Press x to see them all."},
	}),
}

// definition is a word and its explanation.
type definition struct{ word, text string }

// glossary returns a block whose words all look the same.
func glossary(head string, all []definition) helpBlock {
	b := helpBlock{head: head}
	for _, d := range all {
		b.entries = append(b.entries, helpEntry{d.word, theme.Strong, d.text})
	}
	return b
}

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
