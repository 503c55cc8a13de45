package latency

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ClientAnswer is a replay.CallStatus in the terms of the JSON, which tells errors apart by what their client knows.
type ClientAnswer uint8

// The answers.
const (
	OK       ClientAnswer = iota // the write was applied
	Failed                       // the client got a definite error: a refusal, or the FSM's own
	Unknown                      // the client got an error or no answer. The write may still be applied.
	Unseen                       // the recording of a real server stops before the answer
	InFlight                     // the write has no final answer yet
	answers
)

// String returns ok, failed, unknown, not recorded or pending.
func (a ClientAnswer) String() string {
	return [...]string{"ok", "failed", "unknown", "not recorded", "pending"}[a]
}

// answer returns the answer to an attempt that has finished.
func answer(v replay.View, exec *replay.Machine) ClientAnswer {
	switch v.Status(exec) {
	case replay.CallOK:
		return OK
	case replay.CallUnseen:
		return Unseen
	case replay.CallNever:
		return Unknown
	}

	if o := v.Outcome(exec); o.Told == "" || o.Stored == catalog.StoredUnknown {
		return Unknown
	}
	return Failed
}

// writeSum is the sum over some writes.
type writeSum struct {
	counts [answers]int

	// Of the writes that were answered ok.
	steps    []stretchTotal
	waits    causeWaits
	inferred int
}

// stretchTotal is the total of the stretches that are the same, except for their times and chains.
type stretchTotal struct {
	stretchKey
	took sm.Time
}

type stretchKey struct {
	stage WriteStage
	own   bool
	cause Cause
	node  string // of the part
}

// add adds a write with its retries, and returns its answer. The tracer has its Waits until the next call.
func (s *writeSum) add(t *pathTracer, exec *replay.Machine) ClientAnswer {
	path, last := t.call(exec)
	a := callAnswer(t.v, last)
	t.waits = appendWaits(t.waits[:0], exec, path)
	s.counts[a]++
	if a != OK {
		return a
	}
	if t.v.Timeline().Joined() && t.v.Of(exec).Inferred() {
		s.inferred++
	}
	for i := range path {
		x := &path[i]
		s.addStep(stretchKey{x.Stage, x.Own, x.Cause, x.Node}, x.Took)
	}
	s.waits.addAll(t.waits)
	return a
}

func (s *writeSum) addStep(key stretchKey, took sm.Time) {
	k := slices.IndexFunc(s.steps, func(s stretchTotal) bool { return s.stage == key.stage && s.stretchKey == key })
	if k < 0 {
		k, s.steps = len(s.steps), append(s.steps, stretchTotal{stretchKey: key})
	}
	s.steps[k].took += took
}

func (s writeSum) clone() writeSum {
	s.steps, s.waits = slices.Clone(s.steps), slices.Clone(s.waits)
	return s
}

// average returns the path of an average write, in the order of the stages. It adds up exactly to their average time, to the
// nanosecond. same says which stretches become one. If their nodes differ, that has none.
func (s *writeSum) average(same func(a, b stretchKey) bool) (path []PathStretch, took sm.Time) {
	var steps []stretchTotal
	for _, x := range s.steps {
		i := slices.IndexFunc(steps, func(y stretchTotal) bool { return x.stage == y.stage && same(x.stretchKey, y.stretchKey) })
		if i < 0 {
			steps = append(steps, x)
			continue
		}
		y := &steps[i]
		y.took += x.took
		if x.node != y.node {
			y.node = ""
		}
		if x.cause.Node != y.cause.Node {
			y.cause.Node = ""
		}
		if x.cause.among != y.cause.among {
			y.cause = y.cause.alone()
		}
	}
	slices.SortStableFunc(steps, func(a, b stretchTotal) int { return cmp.Compare(a.stage, b.stage) })
	total := sm.Time(0)
	for _, x := range steps {
		total += x.took
		share := total/sm.Time(s.counts[OK]) - took
		took += share
		path = append(path, PathStretch{Stage: x.stage, Node: x.node, Took: share, Cause: x.cause, Own: x.own})
	}
	return path, took
}

// parts returns the parts of an average write.
func (s *writeSum) parts() (parts []WritePart, took sm.Time) {
	path, took := s.average(func(_, _ stretchKey) bool { return true })
	for _, x := range path {
		parts = append(parts, x.WritePart)
	}
	return parts, took
}

// path returns the path of an average write.
func (s *writeSum) path() []PathStretch {
	path, _ := s.average(func(a, b stretchKey) bool { return a.own == b.own && a.cause.Resource == b.cause.Resource })
	return path
}
