package oneserver

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/sm/catalog"
)

// Limits of the checks.
const (
	servesMax   = 500 // for one answer
	versionsMax = 8   // beyond that, what is known about retries is dropped
)

var errCostly = errors.New(string(TooCostly))

// answerChecker is what the answers so far have shown.
type answerChecker struct {
	app    *app.App
	models [app.Releases]*stateModel

	real     *logVersion
	versions []*logVersion // that fit all answers
	floors   []int         // by the number of answers: the newest position that one of them has shown

	grace      time.Duration // that a new handler gets to become ready. It is zero until one has needed time
	neverReady bool          // waiting has not helped
}

func newChecker(a *app.App, dir string, garbage func(int64)) answerChecker {
	c := answerChecker{app: a, real: new(logVersion), floors: []int{0}}
	c.versions = []*logVersion{c.real}
	spares := app.NewSpareFactory(a, dir, app.OfSingleServers)
	for r := range c.models {
		c.models[r] = &stateModel{spares: spares, release: app.Release(r), garbage: garbage, empty: new(modelState), images: map[string]*modelState{}}
	}
	return c
}

// answerCheck is the check of one answer.
type answerCheck struct {
	*answerChecker
	Request
	callFacts
	log    []*raft.Log
	answer app.State

	serves int
	last   struct { // a write's question is usually asked twice in a row
		serverQuery
		serverOutcome
	}
	refused  serverQuery     // the last one at which the handler has refused or hung; may be zero
	broken   error           // why the model has stopped working
	excuse   UncheckedReason // why the answer may be right although nothing fits
	foreign  bool            // a single server does not make the call's command from any state
	lenient  bool            // fields that vary on a single server are ignored
	uncached bool            // outcomes of earlier inquiries are not used
	partly   bool            // all fields of a fitting answer were ignored
}

// answerFit is an explanation of an answer.
type answerFit struct {
	version *logVersion
	at      int
}

func (q *answerCheck) verdict() Verdict {
	again := *q
	v, floor := q.judge()
	if v.Unchecked == NoModel && again.getsReady(q.refused) {
		v, floor = again.judge()
	}
	if v.Unchecked == Varies && q.app.Answer == nil {
		v.Unchecked += ", see App.Answer"
	}
	q.floors = append(q.floors, floor)
	return v
}

// getsReady reports whether a handler only needs time to answer a question. Then all later ones get that time. Waiting
// from the start would slow down each check of a handler that returns "not found" as an error.
func (q *answerCheck) getsReady(ask serverQuery) bool {
	if ask.version == nil || q.neverReady {
		return false
	}
	began, before := time.Now(), q.grace
	q.grace = startMax
	if out := q.run(ask, serverVariation{}); out.err != nil || q.broken != nil {
		q.grace, q.neverReady = before, true
		return false
	}
	q.grace = max(before, min(startMax, 2*time.Since(began)))
	return true
}

// judge returns the verdict, and the newest position that clients know of after this answer.
func (q *answerCheck) judge() (_ Verdict, floor int) {
	floor, stale := q.floors[len(q.floors)-1], q.app.IsStale(q.Data)
	fits := q.fits(stale)
	if len(fits) == 0 && q.excuse == "" {
		q.lenient = true
		fits = q.fits(stale)
	}
	var v Verdict
	switch {
	case len(fits) == 0 || q.broken != nil:
		v = q.misfit()
		floor = max(floor, q.leastPosition())
	case q.partly:
		v.Unchecked = Varies
		fallthrough
	default:
		if q.keep(fits); !stale {
			floor = max(floor, slices.MinFunc(fits, func(a, b answerFit) int { return a.at - b.at }).at)
		}
	}
	return v, floor
}

// leastPosition is what a client knows from an answer that is not explained.
func (q *answerCheck) leastPosition() int {
	switch {
	case len(q.entries) > 0:
		return q.entries[0]
	case q.excuse == Unowned && q.ended > q.began:
		return q.began + 1
	}
	return 0
}

func (q *answerCheck) fits(stale bool) (all []answerFit) {
	for _, v := range q.versions {
		if len(q.entries) > 0 {
			all = append(all, q.fitsOfWrite(v)...)
		} else if at, ok := q.positionOfRead(v, stale); ok {
			all = append(all, answerFit{v, at})
		}
	}
	return all
}

// keep narrows the versions. The real log is enough if it leads to the same state as one of them.
func (q *answerCheck) keep(fits []answerFit) {
	q.versions = q.versions[:0]
	for _, f := range fits {
		if len(fits) > versionsMax || f.version == q.real || q.state(f.version, q.ended) == q.state(q.real, q.ended) {
			q.versions = append(q.versions[:0], q.real)
			return
		}
		q.versions = append(q.versions, f.version)
	}
}

// misfit is the verdict for an answer that fits no version. That is only wrong if the single server can stand in for
// the real one: it gives this very answer from a state that the cluster has had, or nothing sets the two apart.
func (q *answerCheck) misfit() Verdict {
	var wrong *WrongAnswer
	var reproduced bool
	// An answer may have the time in whole seconds. Then only outcomes of this second show what the state explains.
	late := q.second != thisSecond()
	if late {
		q.lenient, q.uncached = false, true
	}
	switch {
	case q.broken != nil || q.excuse == Several || q.excuse == Unowned:
	case len(q.entries) > 0:
		wrong, reproduced = q.wrongWrite()
	default:
		wrong, reproduced = q.wrongRead()
	}
	switch {
	case errors.Is(q.broken, errFull):
		return Verdict{Unchecked: TooLong}
	case errors.Is(q.broken, errCostly):
		return Verdict{Unchecked: TooCostly}
	case q.broken != nil:
		return verdictAfter(q.broken)
	case wrong == nil:
		return Verdict{Unchecked: q.excuse}
	case reproduced:
	case wrong.WantErr != nil:
		return verdictAfter(wrong.WantErr)
	case q.excuse != "", late:
		return Verdict{Unchecked: Varies}
	}
	q.versions = append(q.versions[:0], q.real) // so that one bug is reported once
	return Verdict{Wrong: wrong}
}

func thisSecond() int64 { return time.Now().Unix() }

// serverQuery is a way to ask a single server for the request.
type serverQuery struct {
	version *logVersion
	at      int       // the position of its state
	entry   *raft.Log // that the request has led to, or nil
	lends   bool      // the state machine gets that entry, whatever command the handler makes
}

// agrees reports whether a single server gives the answer.
func (q *answerCheck) agrees(ask serverQuery) bool {
	out := q.serve(ask)
	switch {
	case q.broken != nil || out.err != nil:
		return false
	case out.answer.Equal(q.answer):
		return true
	case !q.lenient:
		return false
	}
	// A second server has another name, other random numbers, another term and index, and is slower.
	other := q.run(ask, serverVariation{skew: out.skew, lag: time.Millisecond})
	if other.answer.Equal(q.answer) {
		return true
	}
	varies := map[string]bool{}
	for c := range app.Diff(out.answer, other.answer) {
		varies[c.Path] = true
	}
	for c := range app.Diff(out.answer, q.answer) {
		isNewKey := c.Old == "" && len(varies) > 0 // a map may have random keys
		if !varies[c.Path] && !isNewKey {
			return false
		}
	}
	q.partly = q.partly || len(varies) >= out.answer.Len()
	return true
}

// serverVariation sets a server apart from the first one. The zero value is the first one.
type serverVariation struct {
	skew uint64 // of the first one
	lag  time.Duration
}

// serve asks a single server. Answers without an entry are kept, since many calls read the same state.
func (q *answerCheck) serve(ask serverQuery) serverOutcome {
	im := q.state(ask.version, ask.at)
	if im == nil {
		return serverOutcome{}
	}
	out, ok := im.outcomes[string(q.Data)]
	switch {
	case ok && ask.entry == nil && !q.uncached && out.grace == q.grace:
		return out
	case q.last.serverQuery == ask:
		return q.last.serverOutcome
	}
	out = q.run(ask, serverVariation{})
	if q.last.serverQuery, q.last.serverOutcome = ask, out; ask.entry == nil && q.broken == nil && len(out.commands) == 0 {
		if im.outcomes == nil {
			im.outcomes = map[string]serverOutcome{}
		}
		im.outcomes[string(q.Data)] = out
		q.models[q.Release].bytes += len(q.Data) + out.answer.Size() + 200
	}
	return out
}

// state returns nil if the model does not work.
func (q *answerCheck) state(v *logVersion, at int) (im *modelState) {
	if q.broken == nil {
		im, q.broken = v.state(q.models[q.Release], q.log, at)
	}
	return im
}

// newServer returns nil if the model does not work. The caller discards its spare.
func (q *answerCheck) newServer(ask serverQuery) *singleServer {
	m, im := q.models[q.Release], q.state(ask.version, ask.at)
	if q.serves++; q.serves > servesMax {
		q.broken = cmp.Or(q.broken, errCostly)
	}
	if q.broken != nil {
		return nil
	}
	s := &singleServer{app: q.app, place: cmp.Or(ask.entry, q.placeAfter(ask.at)), lends: ask.lends, grace: q.grace}
	s.load = func() (*app.Spare, error) { return m.load(im) }
	if s.spare, q.broken = s.load(); q.broken != nil {
		return nil
	}
	m.garbage(serverBytes)
	return s
}

func (q *answerCheck) run(ask serverQuery, vary serverVariation) (out serverOutcome) {
	s := q.newServer(ask)
	if s == nil {
		return serverOutcome{}
	}
	defer s.spare.Discard()
	s.lag = vary.lag
	request, first, term := q.Request, s.place.Index, max(s.place.Term, 2)
	if vary != (serverVariation{}) {
		request.Seed, term = nil, term+1
		if vary.skew > 0 { // then the first server had the wrong index. This one has a barrier more
			first -= min(vary.skew+1, first)
		} else if ask.entry == nil { // a read may tell raft's index without waiting for that barrier
			first++
		}
	}
	out, q.broken = s.serve(request, first, term)
	if out.refuses() || errors.Is(q.broken, errHangs) {
		q.refused = ask
	}
	if ask.entry == nil && len(out.commands) > 0 && q.broken == nil {
		out.writes = q.hasChanged(s)
	}
	return out
}

// hasChanged reports whether the request has changed a server's state. Reads may go through the log, too.
func (q *answerCheck) hasChanged(s *singleServer) bool {
	fresh, err := s.load()
	if q.broken = err; err != nil {
		return false
	}
	defer fresh.Discard()
	before, errBefore := q.app.StateOf(fresh.FSM)
	after, errAfter := q.app.StateOf(s.spare.FSM)
	q.broken = cmp.Or(errBefore, errAfter)
	return changes(before, after, s.place.Index+s.taken-1)
}

// placeAfter returns an empty entry that could follow a position.
func (q *answerCheck) placeAfter(at int) *raft.Log {
	const firstIndex, firstTerm = 3, 2 // after the configuration and the first no-op
	place := &raft.Log{Index: firstIndex, Term: firstTerm, Type: raft.LogCommand, AppendedAt: time.Now()}
	if at > 0 {
		place.Index, place.Term = max(firstIndex, q.log[at-1].Index+1), max(firstTerm, q.log[at-1].Term)
	}
	return place
}

// entryBefore names the entry that leads to a position.
func (q *answerCheck) entryBefore(at int) catalog.Position {
	if at == 0 {
		return catalog.Position{}
	}
	return catalog.Position{Term: q.log[at-1].Term, Index: q.log[at-1].Index}
}
