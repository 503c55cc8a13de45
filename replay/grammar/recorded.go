package grammar

import "raftscope/sm/catalog"

// RecordedCommand is a command as the events of a run have it.
type RecordedCommand struct {
	Typed   Command // see Lenient; may be nil. Do not change its slices.
	Class   VerbClass
	Refused bool // the events show that the cluster did not run it
}

// Done returns the typed command, or nil if it was refused.
func (c RecordedCommand) Done() Command {
	if c.Refused {
		return nil
	}
	return c.Typed
}

// Plan returns the plan that a command notes. ok is false for all other commands.
func (c RecordedCommand) Plan() (plan catalog.Plan, ok bool) {
	note, _ := c.Typed.(Note)
	return catalog.ParsePlan(note.Text)
}
