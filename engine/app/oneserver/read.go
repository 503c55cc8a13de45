package oneserver

// lookBackMax is how many states are tried to explain a wrong read.
const lookBackMax = 100

// positionOfRead returns a position that explains a call without entries. Unless the call may be stale, it is the first one.
func (q *answerCheck) positionOfRead(v *logVersion, stale bool) (at int, ok bool) {
	first := q.floors[q.known]
	if stale {
		first = min(first, q.saw)
	}
	for at := first; at <= q.ended && q.broken == nil && q.excuse == ""; at++ {
		if q.readsAt(v, at) {
			return at, true
		}
	}
	for at := first - 1; stale && at >= 0 && q.broken == nil && q.excuse == ""; at-- {
		if q.readsAt(v, at) {
			return at, true
		}
	}
	return 0, false
}

// readsAt reports whether the request gets the answer at a position, without a write.
func (q *answerCheck) readsAt(v *logVersion, at int) bool {
	ask := serverQuery{version: v, at: at}
	switch {
	case !q.serve(ask).writes:
		return q.agrees(ask)
	case q.ended > q.began: // any of these entries may have carried the request
		q.excuse = Unowned
	}
	return false
}

// wrongRead describes a call without entries that fits no position. reproduced says that the real log explains it.
func (q *answerCheck) wrongRead() (_ *WrongAnswer, reproduced bool) {
	v, floor := q.versions[0], q.floors[q.known]
	want := q.serve(serverQuery{version: v, at: q.ended})
	wrong := &WrongAnswer{Got: q.answer, Want: want.answer, WantErr: want.err}
	for at := q.ended; at >= max(0, floor-lookBackMax) && q.broken == nil; at-- {
		switch {
		case !q.readsAt(q.real, at):
			continue
		case at >= floor:
			wrong.Distorted = q.entryBefore(v.firstChange())
		default:
			wrong.Missed = q.entryBefore(at + 1)
		}
		return wrong, true
	}
	if q.excuse == Unowned {
		return nil, false
	}
	if q.excuse == "" && want.err == nil && q.remembers(serverQuery{version: v, at: q.ended}, want) {
		q.excuse = Remembers
		return nil, false
	}
	wrong.Unapplied = want.writes && want.err == nil
	return wrong, wrong.Unapplied
}

// remembers reports whether a handler makes new answers from its own memory, such as IDs from a block that it has reserved.
// It does if it answers a repeated request differently and without a command, but a new handler on the same state does not.
// A cache repeats its answers, so it is no excuse.
func (q *answerCheck) remembers(ask serverQuery, first serverOutcome) bool {
	s := q.newServer(ask)
	if s == nil {
		return false
	}
	defer s.spare.Discard()
	s.twice = true
	second, err := s.serve(q.Request, s.place.Index, s.place.Term)
	if err != nil || second.err != nil || len(second.commands) > 0 || second.answer.Equal(first.answer) {
		return false
	}
	s.twice = false
	fresh, err := s.serve(q.Request, s.place.Index, s.place.Term)
	return err == nil && (len(fresh.commands) > 0 || fresh.answer.Equal(first.answer))
}
