package health

import (
	"math"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// BackgroundClients knows when each client in the background of a run was running, and at what rate. Only its command has the rate,
// and only the notes after it say that the cluster accepted it.
type BackgroundClients struct {
	all   []backgroundClient
	read  int             // events
	typed grammar.Command // the newest command that starts or stops clients
	until sm.Time         // by when its notes have come
}

type backgroundClient struct {
	grammar.Client
	n        int
	from, to int // positions of its notes
}

// stillRuns is the end of a client that has not ended.
const stillRuns = math.MaxInt

// notesWithin is how long after a command its notes come, on the wall clock.
const notesWithin = sm.Time(time.Second)

// ClientDemand is what some clients ask of the cluster.
type ClientDemand struct {
	perSecond int // calls of those that do not wait
	callers   int // of those that do. Their rate is a result.
}

// Exists reports whether any client runs.
func (d ClientDemand) Exists() bool { return d != ClientDemand{} }

// String returns the demand like "200/s" or "8 callers".
func (d ClientDemand) String() string {
	rate, callers := human.Thousands(d.perSecond)+"/s", human.Count(d.callers, "caller")
	switch {
	case d.callers == 0:
		return rate
	case d.perSecond == 0:
		return callers
	}
	return rate + " + " + callers
}

// Demand returns that of all clients that run at a moment.
func (cs *BackgroundClients) Demand(v replay.View) (d ClientDemand) {
	cs.ReadUpTo(v)
	for _, c := range cs.all {
		switch {
		case v.Events() <= c.from || c.to < v.Events():
		case c.Concurrency > 0:
			d.callers += c.Concurrency
		default:
			d.perSecond += c.Rate
		}
	}
	return d
}

// CallerTimeout returns how long the callers of a client wait for an answer. It is 0 if there is no limit, or if the client has no
// callers and so does not wait. Call ReadUpTo first.
func (cs *BackgroundClients) CallerTimeout(n int) sm.Time {
	i, found := slices.BinarySearchFunc(cs.all, n, func(c backgroundClient, n int) int { return c.n - n })
	if !found || cs.all[i].Concurrency == 0 {
		return 0
	}
	return sm.Time(cs.all[i].Timeout)
}

// ReadUpTo reads the new events. While no note can come, it only reads commands.
func (cs *BackgroundClients) ReadUpTo(v replay.View) {
	commands := v.Commands()
	for ; cs.read < v.Events(); cs.read++ {
		if cs.typed == nil && !slices.ContainsFunc(cs.all, backgroundClient.endsByItself) {
			next, _ := slices.BinarySearch(commands, uint32(cs.read))
			if next == len(commands) {
				cs.read = v.Events()
				return
			}
			cs.read = int(commands[next])
		}
		switch e := v.Timeline().Event(cs.read); {
		case e.Type == sm.Command:
			cs.typed = nil
			switch c := v.Timeline().CommandAt(cs.read).Typed; c.(type) {
			case grammar.Client, grammar.ClientStop:
				cs.typed, cs.until = c, e.At+notesWithin
			}
		case e.Type == sm.Note:
			cs.note(e.Text)
		case e.At > cs.until:
			cs.typed = nil
		}
	}
}

func (c backgroundClient) endsByItself() bool { return c.to == stillRuns && c.Calls > 0 }

// note takes the note that is being read.
func (cs *BackgroundClients) note(text string) {
	note, ok := catalog.ParseClient(text)
	if cmd, starts := cs.typed.(grammar.Client); ok && starts && note.Starts {
		cs.all = append(cs.all, backgroundClient{cmd, note.N, cs.read, stillRuns})
		return
	}
	done, isDone := catalog.ParseClientDone(text)
	for i, c := range cs.all {
		if ok && note == (catalog.Client{N: c.n}) || isDone && done.N == c.n {
			cs.all[i].to = cs.read
		}
	}
}
