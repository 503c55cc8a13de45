package cluster

import (
	"encoding/json"

	"raftscope/sm"
)

// The controller is the code that drives a World: what runs between commands, and the functions in its Options. Real time
// decides when and how often that runs, so it must leave no trace that the run can see.
//
// It is not enough that the generators are set aside meanwhile. The root runs with them set aside too, and what it draws there
// decides which of the runtime's caches fill up, and so how often raft draws later.

// poll calls Options.Poll, which must not be nil.
func (w *World) poll() (err error) {
	w.chance.Isolate(func() { err = w.opt.Poll() })
	return err
}

// atLimit calls Options.AtLimit.
func (w *World) atLimit() (err error) {
	w.chance.Isolate(func() { err = w.opt.AtLimit(*w.limit) })
	return err
}

// passOn gives events to Options.Out, which must not be nil.
func (w *World) passOn(events []sm.Event) (err error) {
	w.chance.Isolate(func() { err = w.opt.Out.Take(events) })
	return err
}

// askLender calls Options.Lender, which must not be nil.
func (w *World) askLender(request []byte) (answer []byte, err error) {
	w.chance.Isolate(func() { answer, err = w.opt.Lender(request) })
	return answer, err
}

// refillJSONPool leaves an encoder in the pool of encoding/json. The first call also fills the type caches of json and reflect.
// Only a struct with an unusual type needs all of them.
//
// Raft encodes JSON for each snapshot, and draws random numbers if it finds a cache or the pool empty. So their state is part of
// a run, and must not depend on what the controller has encoded. Without this call, runs with snapshots also draw other numbers
// than their share tokens expect.
func refillJSONPool() {
	type unusual [][]struct{}
	json.Marshal(struct{ Field []unusual }{}) // it cannot fail
}
