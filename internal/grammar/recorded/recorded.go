package recorded

import (
	"sync"
	"sync/atomic"

	"raftscope/internal/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Timeline is a *replay.Timeline.
type Timeline interface {
	Event(i int) sm.Event
	InternalCommands() *Store
}

// Store is what a timeline keeps for this package. The zero value is ready for use.
type Store struct {
	// state holds a *state. If the field named that type, every importer of package replay would
	// compile the generic methods inside sync.Map again.
	state atomic.Value
	end   atomic.Int64
}

// state is what a Store knows about the commands of its run.
type state struct {
	options atomic.Pointer[grammar.Cluster]
	reloads atomic.Pointer[[]reloaded]
	limits  atomic.Pointer[[]limit]
	parsed  sync.Map     // Command by text
	bytes   atomic.Int64 // of the texts in parsed
	refused sync.Map     // the keys are positions of events

	corruptions atomic.Pointer[[]Corruption]
}

// stateOf returns the state of a timeline's store. The first call creates it.
func stateOf(t Timeline) *state {
	held := &t.InternalCommands().state
	if s, ok := held.Load().(*state); ok {
		return s
	}
	held.CompareAndSwap(nil, new(state))
	return held.Load().(*state)
}

// listed returns one of the lists of a state.
func listed[T any](list *atomic.Pointer[[]T]) []T {
	if all := list.Load(); all != nil {
		return *all
	}
	return nil
}

// cachedBytesMax limits the texts whose commands are kept. A command takes many times the memory of its text.
const cachedBytesMax = 1 << 20

// Command is a recorded command.
type Command struct {
	Typed   grammar.Command // see grammar.Lenient; may be nil. Do not change its slices.
	Class   grammar.Class
	Refused bool // the events show that the cluster did not run it
}

// Done returns the typed command, or nil if it was refused.
func (c Command) Done() grammar.Command {
	if c.Refused {
		return nil
	}
	return c.Typed
}

// Plan returns the plan that a command notes. ok is false for all other commands.
func (c Command) Plan() (plan catalog.Plan, ok bool) {
	note, _ := c.Typed.(grammar.Note)
	return catalog.ParsePlan(note.Text)
}

// At returns the command of an event. It is the zero Command for other events.
func At(t Timeline, event int) Command {
	e := t.Event(event)
	if e.Type != sm.Command {
		return Command{}
	}
	c := Parse(t, e.Text)
	_, c.Refused = stateOf(t).refused.Load(event)
	return c
}

// IsGiven reports whether an event is a command that the cluster was given. See grammar.IsExpiry for the others.
func IsGiven(t Timeline, event int) bool {
	e := t.Event(event)
	return e.Type == sm.Command && !grammar.IsExpiry(e.Text)
}

// Parse is At for the text of a command, which does not tell whether it was refused. Each text is parsed once.
func Parse(t Timeline, text string) Command {
	s := stateOf(t)
	if c, ok := s.parsed.Load(text); ok {
		return c.(Command)
	}
	c := Command{Typed: grammar.Lenient(text), Class: grammar.ClassOf(text)}
	if repairs(t, c.Typed) {
		c.Class = grammar.RepairClass
	}
	if s.bytes.Add(int64(len(text))) <= cachedBytesMax {
		s.parsed.Store(text, c)
	}
	return c
}

var defaults = sync.OnceValue(func() *grammar.Cluster { return new(grammar.DefaultCluster()) })

// Cluster returns the options that a run began with. Do not change them. Real servers and traces record none: then ok is
// false, and the options are the defaults.
func Cluster(t Timeline) (options *grammar.Cluster, ok bool) {
	if c := stateOf(t).options.Load(); c != nil {
		return c, true
	}
	return defaults(), false
}

// SetCluster sets what Cluster returns. Only package replay calls it.
func SetCluster(t Timeline, options *grammar.Cluster) { stateOf(t).options.Store(options) }

// SetRefused sets Command.Refused for an event. Only package replay calls it.
func SetRefused(t Timeline, event int, refused bool) {
	if refused {
		stateOf(t).refused.Store(event, nil)
	} else {
		stateOf(t).refused.Delete(event)
	}
}

// End returns when a run ended. It is 0 while the run continues, and if that is not known. The timeline's newest view has this time.
func End(t Timeline) sm.Time { return sm.Time(t.InternalCommands().end.Load()) }

// SetEnd sets what End returns. The timeline must have all events up to that time.
func SetEnd(t Timeline, at sm.Time) { t.InternalCommands().end.Store(int64(at)) }
