package dialog

import "raftscope/tui/internal/theme"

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
