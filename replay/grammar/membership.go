package grammar

// ChangeVerb is a membership change.
type ChangeVerb string

// The verbs, with the method of raft that they call.
const (
	AddVoter    ChangeVerb = "add voter"    // Raft.AddVoter, for a new member or a new address
	AddNonvoter ChangeVerb = "add nonvoter" // Raft.AddNonvoter, for a new member or a new address
	Promote     ChangeVerb = "promote"      // Raft.AddVoter, for a non-voter
	Demote      ChangeVerb = "demote"       // Raft.DemoteVoter
	Remove      ChangeVerb = "remove"       // Raft.RemoveServer
)

// Change asks the leader for a membership change. The clock only advances if Wait is set.
type Change struct {
	Pos
	Verb   ChangeVerb
	Node   string // the member
	New    bool   // AddVoter, AddNonvoter: first start an empty node with that name
	Anyway bool   // also if the members stay the same. Raft then logs the same configuration again.
	Wait   bool   // run until the leader has answered
}

// Transfer asks the leader to hand over its leadership. The clock only advances if Wait is set.
type Transfer struct {
	Pos
	Node string // the new leader; empty: the voter with the most complete log
	Wait bool   // run until the leader has answered
}

// Elect forces a leadership transfer. It sends the node a TimeoutNow message, without waiting
// for it to catch up. The clock only advances if Wait is set.
type Elect struct {
	Pos
	Node string
	Wait bool // run until the election is over
}

// String returns the command as text.
func (c Change) String() string {
	return string(c.Verb) + " " + c.Node + optional(c.New, newWord) + optional(c.Anyway, anywayWord) + optional(c.Wait, waitWord)
}

// String returns the command as text.
func (c Transfer) String() string {
	return "transfer" + nonempty("", c.Node) + optional(c.Wait, waitWord)
}

// String returns the command as text.
func (c Elect) String() string { return "elect " + c.Node + optional(c.Wait, waitWord) }

const anywayWord = "anyway"

// anyway reads that word, but does not offer it, because ClusterState.Resolve adds it where it is needed.
func (r *Reader) anyway() bool { return r.Peek().Is(anywayWord) && r.Word(anywayWord, "") }
