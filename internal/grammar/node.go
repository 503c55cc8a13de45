package grammar

// Node is the state of a node that decides which commands are possible. The engine gets it from
// the node, and the cockpit from the events.
type Node struct {
	Name     string
	Up       bool // raft is running
	Queue    bool // raft is not running, but a disk-queue is open
	Stopping bool // it is shutting down, or its queue is closing
	Frozen   bool
	Held     string // a held disk operation, unless it is held by a freeze
	Snapshot bool   // it is taking a snapshot for a command
	Full     bool   // its disk is full
	Lost     bool   // some entry is unreadable

	// According to the leader's newest configuration.
	Leads     bool
	Suffrage  string // voter, nonvoter, or empty if it is not a member
	OnlyVoter bool
	Moved     bool   // it has another address by now
	Members   string // all members, for error messages
}

// VoterWord is the Suffrage of a voter.
const VoterWord = "voter"

// NodeOf returns the one node whose own state decides whether a command is possible, or "". See Node.Refuses.
func NodeOf(c Command) string {
	switch c := c.(type) {
	case Stop:
		return c.Node
	case Crash:
		return c.Node
	case Restart:
		return c.Node
	case Freeze:
		return c.Node
	case Thaw:
		return c.Node
	case Disk:
		return c.Node
	case Address:
		return c.Node
	case Snapshot:
		return c.Node
	case Elect:
		return c.Node
	}
	return ""
}
