package history

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A label only has the beginning of a long key or value, but the command that made the call has all of it:
//
//	command: write n1 set x aaaa…az retry
//	exec#40  set x aaaa…...(70 B)          follows that command at once
//	exec#52  set x aaaa…...(70 B)          is linked to exec#40, as its retry

// fullRequest is what a command asks of the cluster, with whole texts.
type fullRequest struct {
	label string // of its calls
	key   string // see Call.Key
	valueChange
	problem string
}

// requestFinder finds the requests of the calls whose labels lack something. The zero value is ready.
type requestFinder struct {
	mayRetry map[sm.ID]*fullRequest // by the newest call

	// One command can make thousands of calls.
	newest   *fullRequest
	newestAt int // position of its command
}

// complete gives calls their whole texts, if the run has them. It must get all calls of a run, in the order of their starts.
func (r *requestFinder) complete(v replay.View, calls []Call) {
	for i := range calls {
		c := &calls[i]
		if !c.clipped {
			continue
		}

		q := r.of(v, c)
		if q == nil || q.label != c.Command {
			continue
		}
		c.take(q)
		if c.Effect != Took {
			r.remember(c.ID, q)
		}
	}
}

func (r *requestFinder) remember(call sm.ID, q *fullRequest) {
	if r.mayRetry == nil {
		r.mayRetry = map[sm.ID]*fullRequest{}
	}
	r.mayRetry[call] = q
}

// of returns the request that a call belongs to, or nil.
func (r *requestFinder) of(v replay.View, c *Call) *fullRequest {
	if c.Client != "" {
		return nil
	}

	m := v.Machine(c.ID)
	if _, isRetry := m.Attr(catalog.AttrAttempt); isRetry {
		before := attemptBefore(v, m)
		q := r.mayRetry[before]
		delete(r.mayRetry, before)
		return q
	}

	commands := v.Commands()
	n, _ := slices.BinarySearch(commands, uint32(c.from))
	if n == 0 {
		return nil
	}
	if at := int(commands[n-1]); r.newest == nil || at != r.newestAt {
		r.newest, r.newestAt = requestOf(v.Timeline().CommandAt(at).Typed, c), at
	}
	return r.newest
}

// attemptBefore returns the call that m repeats, or 0.
func attemptBefore(v replay.View, m replay.MachineView) sm.ID {
	for _, at := range m.Events() {
		if e := v.Timeline().Event(int(at)); e.Type == sm.Linked && e.Key == catalog.RetriedAs && e.Machine == m.ID() {
			return e.Other
		}
	}
	return 0
}

// requestOf returns the request of the command that has made a call. It returns nil for any other, and if its texts are redacted.
func requestOf(cmd grammar.Command, c *Call) *fullRequest {
	var verb, key string
	var args []string
	switch cmd := cmd.(type) {
	case grammar.Write:
		verb, key, args = string(cmd.Op), cmd.Key, cmd.Args
	case grammar.Read:
		verb, key = cmd.Op, cmd.Key
	}
	known, ok := ops[verb]
	if !ok || len(args) < known.least || len(args) > known.most || !isLabelOf(c.Command, verb, append([]string{key}, args...)) {
		return nil
	}

	// The texts of a timeline keep a whole frame in memory.
	q := &fullRequest{label: strings.Clone(c.Command), key: strings.Clone(c.Key)}
	if len(key) > headMax {
		q.key = strconv.Quote(key)
	}
	var texts []string
	for _, arg := range args {
		texts = append(texts, strings.Clone(arg))
	}
	if q.op = known.op; !q.setArgs(texts) {
		q.problem = "the number of a call is out of range"
	}
	return q
}

// isLabelOf reports whether the engine gives this label to a call with a verb, a key and arguments.
func isLabelOf(label, verb string, texts []string) bool {
	parsed := catalog.ParseRequest(label)
	if parsed.Verb != verb {
		return false
	}

	rest := parsed.Args
	for _, text := range texts {
		got, after, ok := scan(rest)
		if !ok || got != shownOf(text) {
			return false
		}
		rest = after
	}
	return rest == ""
}

// take replaces what the call's label has said.
func (c *Call) take(q *fullRequest) {
	c.request, c.clipped = q, false
	c.Key, c.valueChange = q.key, q.valueChange
	c.problem = q.problem
	if c.Effect == Took && c.Result != "" && !c.saw.known {
		c.problem = c.resultProblem()
	}
}
