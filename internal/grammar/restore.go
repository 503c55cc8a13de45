package grammar

import "raftscope/replay/cond/words"

// Restore asks the leader to set the cluster's data back to a snapshot, with Raft.Restore. The clock
// only advances if Wait is set.
type Restore struct {
	Pos
	From string // the node whose newest snapshot is the backup; it may be down
	Wait bool   // run until the leader has answered
}

// String returns the command as text.
func (c Restore) String() string { return waiting("restore "+fromPrefix+c.From, c.Wait) }

// restore reads from=NODE [wait].
func (r *Reader) restore() Command {
	c, w := Restore{Pos: r.At}, r.Take()
	v, ok := option{name: fromPrefix}.value(w)
	if !ok {
		r.Offer(w, words.Choice{Text: fromPrefix, Doc: "NODE: its newest snapshot is the backup"})
		r.Fail(w, fromPrefix+"NODE, the node whose newest snapshot is the backup")
	}
	if !r.script.scope.HasNode(v) {
		r.Offer(v, words.Choices("its newest snapshot is the backup", r.script.scope.Nodes)...)
		r.Fail(v, "the node whose newest snapshot is the backup")
	}
	c.From, c.Wait = v.Text, r.wait()
	return c
}
