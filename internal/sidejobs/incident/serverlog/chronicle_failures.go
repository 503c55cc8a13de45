package serverlog

import (
	"slices"
	"time"
)

// failureRun counts the requests to a server that fail, with no logged answer between them.
type failureRun struct {
	first, last time.Time
	atOnce      citation // the last failure that is no timeout. A request to a server that runs can time out too
	callers     []string
	waiting     []*chronicleServer // the callers that have not found a leader since

	requests int
	counted  interval // of those requests. The run also has a leader's warnings of a silence, which are none
	errors   []errorCount
	silence  time.Duration // the longest one that a leader has logged

	campaigns      int // of the server, up to the last failure
	laterCampaigns int

	planned  bool // each failure falls into an orderly stop or restart of the server
	restarts bool // the server starts in it
	answered bool
	outdated bool // lines show contact again, although none has an answer
}

type interval struct{ from, to time.Time }

type errorCount struct {
	gist  string
	lines int
}

// errorsMax is how many different errors of a run are counted.
const errorsMax = 16

// briefFailure is how long requests can fail without getting into the headline. Each start and each stop has some.
const briefFailure = 2 * time.Second

func (r *failureRun) length() time.Duration { return r.last.Sub(r.first) }

func (r *failureRun) matters() bool { return !r.planned && r.length() >= briefFailure }

func (r *failureRun) add(caller *chronicleServer, e *Event) {
	r.last = later(r.last, e.Until)
	r.callers = addNew(r.callers, caller.Name)
	r.waiting = addNew(r.waiting, caller)
	r.campaigns += r.laterCampaigns
	r.laterCampaigns = 0

	if e.Kind == NoContact {
		r.silence = max(r.silence, e.Silence)
		return
	}

	if e.Until.After(r.atOnce.at) && !lostInNetwork(e) {
		r.atOnce = citation{e.Until, e.Line}
	}

	if r.requests == 0 {
		r.counted.from = e.At
	}
	r.counted.to = later(r.counted.to, e.Until)
	r.requests += e.Count

	gist := rootErrorOf(e)
	if i := slices.IndexFunc(r.errors, func(n errorCount) bool { return n.gist == gist }); i >= 0 {
		r.errors[i].lines += e.Count
	} else if len(r.errors) < errorsMax {
		r.errors = append(r.errors, errorCount{gist, e.Count})
	}
}

func (r *failureRun) addCampaign(at time.Time) {
	if at.After(r.last) {
		r.laterCampaigns++
	} else {
		r.campaigns++
	}
}

func (r *failureRun) failures() *FailedRequests {
	f := &FailedRequests{
		Callers: slices.Sorted(slices.Values(r.callers)), Requests: r.requests, Campaigns: r.campaigns, Answered: r.answered,
		counted: r.counted, silence: r.silence, differ: len(r.errors) > 1, open: !r.answered && !r.outdated, matters: r.matters(),
	}
	if r.errors != nil {
		f.Error = slices.MaxFunc(r.errors, func(a, b errorCount) int { return a.lines - b.lines }).gist
	}
	return f
}
