package grammar

// Snapshot makes a node take a snapshot with Raft.Snapshot, even if none is due. The clock only
// advances if Wait is set.
type Snapshot struct {
	Pos
	Node string // LeaderNode or a node
	Wait bool   // run until raft has answered
}

// String returns the command as text.
func (c Snapshot) String() string {
	return "snapshot " + c.Node + optional(c.Wait, waitWord)
}
