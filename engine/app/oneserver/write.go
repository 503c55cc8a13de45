package oneserver

import (
	"bytes"
	"slices"
)

// oldStatesMax is how many states are tried to explain a command that a single server does not make.
const oldStatesMax = 8

// fitsOfWrite returns the ways in which a call with entries can have taken effect. If one leaves v as it is, that is all.
func (q *answerCheck) fitsOfWrite(v *logVersion) (all []answerFit) {
	for _, at := range slices.Backward(q.entries) {
		changed, ask, _ := q.takeEffect(v, at)
		switch {
		case q.excuse == Several:
			return nil
		case !q.agrees(ask):
		case changed == v:
			return []answerFit{{v, at}}
		default:
			all = append(all, answerFit{changed, at})
		}
	}
	return all
}

// takeEffect returns the version in which the call takes effect at the entry before a position, and the question for its
// answer. saw is the position from which the handler has made that entry, or else -1.
func (q *answerCheck) takeEffect(v *logVersion, at int) (_ *logVersion, _ serverQuery, saw int) {
	for _, other := range q.entries {
		if other != at && q.isRetry(other, at) {
			v = v.with(other)
		}
	}
	entry := q.log[at-1]
	ask := serverQuery{version: v, at: at - 1, entry: entry, lends: true}
	out := q.serve(ask)
	switch {
	case len(out.commands) > 1:
		q.excuse = Several
		return v, ask, -1
	case slices.Contains(out.commands, commandOf(entry)):
		return v, ask, -1
	}
	if saw = q.oldState(at, len(out.commands) == 0); saw < 0 {
		// The command has something that the state does not explain, such as an ID or a time. So the real one counts.
		q.foreign = true
		return v, ask, -1
	}
	ask.lends = false
	return v.with(at, out.commands...), ask, saw
}

// isRetry reports whether two entries of the call are attempts at the same thing. Otherwise, the handler has seen the result
// of one before it made the other, as in a compare-and-swap loop, and both have their effect.
func (q *answerCheck) isRetry(one, other int) bool {
	return q.unsure || bytes.Equal(q.log[one-1].Data, q.log[other-1].Data)
}

// oldState returns an earlier position from which the handler makes the entry before at, or else -1. If the single server
// refuses the request, any command counts.
func (q *answerCheck) oldState(at int, refuses bool) int {
	entry := q.log[at-1]
	for old := min(q.saw, at-1); old < min(at-1, q.saw+oldStatesMax); old++ {
		out := q.serve(serverQuery{version: q.real, at: old, entry: entry, lends: true})
		if slices.Contains(out.commands, commandOf(entry)) || refuses && len(out.commands) > 0 {
			return old
		}
	}
	return -1
}

// wrongWrite describes a call with entries that fits none of them. reproduced says that the real log explains it.
func (q *answerCheck) wrongWrite() (_ *WrongAnswer, reproduced bool) {
	v, last := q.versions[0], q.entries[len(q.entries)-1]
	_, ask, saw := q.takeEffect(v, last)
	want := q.serve(ask)
	wrong := &WrongAnswer{Got: q.answer, Want: want.answer, WantErr: want.err}
	switch {
	case len(ask.version.instead) > len(v.instead):
		wrong.Repeats = len(q.entries)
	case saw >= 0:
		wrong.Missed = q.entryBefore(saw + 1)
	default:
		wrong.Distorted = q.entryBefore(v.firstChange())
	}
	if q.foreign {
		q.excuse = Varies
	}
	return wrong, saw >= 0 || q.agrees(serverQuery{version: q.real, at: last - 1, entry: q.log[last-1], lends: true})
}
