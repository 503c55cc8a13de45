package join

import (
	"cmp"
	"fmt"
	"strings"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/payload"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// retracedFSM is the state machine of a life. The zero value is idle.
type retracedFSM struct {
	call     []pendingApply // the entries of the call in progress
	answered int            // how many of them can get no more answers

	stored recentMap[calls.Position, uint32] // the hashes of the entries in its log
}

// pendingApply is an entry that a state machine has got.
type pendingApply struct {
	hashedEntry
	machine *sm.Machine // may be nil
	end     func()
}

// hashedEntry identifies an entry with its contents. Only tests have the hash.
type hashedEntry struct {
	calls.Position
	hash uint32
}

// firstAnswer is the first one for an entry.
type firstAnswer struct {
	node, text string
	hash       uint32
}

// expect notes the contents of an entry in the log.
func (f *retracedFSM) expect(e calls.Entry) {
	if e.Hash != 0 {
		f.stored.put(e.Position, e.Hash)
	}
}

// isChanged reports whether an entry had other contents when raft stored it.
func (f *retracedFSM) isChanged(e calls.Entry) bool {
	hash, known := f.stored.get(e.Position)
	return known && e.Hash != 0 && e.Hash != hash
}

func (l *retracedLife) apply(c calls.Apply) {
	l.fsm.reset()
	for _, e := range c.Entries[:min(len(c.Entries), calls.EntriesMax)] {
		m, end := l.probe.AppliesLog(l.run.log(e), l.fsm.isChanged(e))
		l.fsm.call = append(l.fsm.call, pendingApply{hashedEntry{e.Position, e.Hash}, m, end})
	}
}

func (l *retracedLife) endApply() {
	for _, a := range l.fsm.call {
		a.end()
	}
	for _, a := range l.fsm.call {
		l.succeed(a.Index)
	}
	l.fsm.reset()
}

func (f *retracedFSM) reset() {
	f.call = f.call[:0]
	f.answered = 0
}

// next returns the entry that an answer is for. Answers come in the order of the entries, but only commands have one.
func (f *retracedFSM) next(index uint64) (_ pendingApply, ok bool) {
	for _, a := range f.call[f.answered:] {
		f.answered++
		if a.Index == index {
			return a, a.machine != nil
		}
	}
	return pendingApply{}, false
}

// addResult adds an answer to its apply, and on the leader to its write.
func (l *retracedLife) addResult(c calls.Return) {
	a, ok := l.fsm.next(c.Index)
	if !ok || c.Hash == 0 {
		return
	}

	if c.Text != "" {
		a.machine.AttrText(catalog.AttrAnswer, c.Text)
		if w := l.clients.inFlight[c.Index]; w != nil {
			w.exec.AttrText(catalog.AttrAnswer, c.Text)
		}
	}
	a.machine.AttrText(catalog.AttrAnswerHash, hashText(c.Hash))

	// A reader of a long run has forgotten the first answer when a node replays the entry. So the events repeat it.
	first, known := l.run.answers.get(a.hashedEntry)
	l.run.lastAnswered = max(l.run.lastAnswered, c.Index)
	mayBeForgotten := !known && l.run.lastAnswered-c.Index >= recentMin
	if mayBeForgotten || strings.HasPrefix(c.Text, payload.Partial) {
		a.machine.Attr(catalog.AttrUncompared, 1)
	}
	switch {
	case !known:
		l.run.answers.put(a.hashedEntry, firstAnswer{l.stretch.Node, c.Text, c.Hash})
	case first.hash != c.Hash:
		a.machine.AttrText(catalog.AttrFirstAnswer, cmp.Or(first.text, catalog.NilAnswer))
		a.machine.AttrText(catalog.AttrFirstNode, first.node)
	}
}

// hashText returns "" for no hash.
func hashText(hash uint32) string {
	if hash == 0 {
		return ""
	}
	return fmt.Sprintf("%08x", hash)
}

// recentMin is how many entries a node can be behind, and still be compared with the others.
const recentMin = 100_000

// recentMap is a map that keeps at least its newest recentMin keys, and at most twice as many. The zero value is empty.
type recentMap[K comparable, V any] struct{ newer, older map[K]V }

func (r *recentMap[K, V]) put(key K, value V) {
	if r.newer == nil || len(r.newer) >= recentMin {
		r.older = r.newer
		r.newer = map[K]V{}
	}
	r.newer[key] = value
}

func (r *recentMap[K, V]) get(key K) (V, bool) {
	value, ok := r.newer[key]
	if !ok {
		value, ok = r.older[key]
	}
	return value, ok
}
