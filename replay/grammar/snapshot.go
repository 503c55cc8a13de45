package grammar

import "raftscope/replay/cond/words"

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

// Restore asks the leader to set the cluster's data back to a snapshot, with Raft.Restore. The clock
// only advances if Wait is set.
type Restore struct {
	Pos
	From string // the node whose newest snapshot is the backup; it may be down
	Wait bool   // run until the leader has answered
}

// String returns the command as text.
func (c Restore) String() string {
	return "restore " + fromPrefix + c.From + optional(c.Wait, waitWord)
}

// restore reads from=NODE [wait].
func (r *Reader) restore() Command {
	v, ok := r.prefixed(fromPrefix, "NODE", "NODE: its newest snapshot is the backup")
	if !ok {
		r.Fail(r.Peek(), fromPrefix+"NODE, the node whose newest snapshot is the backup")
	}
	if !r.script.scope.HasNode(v) {
		r.Offer(v, words.Choices("its newest snapshot is the backup", r.script.scope.Nodes)...)
		r.Fail(v, "the node whose newest snapshot is the backup")
	}
	return Restore{r.At, v.Text, r.wait()}
}
