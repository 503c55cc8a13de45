package cluster

import (
	"encoding/json"
	"slices"
)

// Package encoding/json keeps its encoders in a sync.Pool, which two collections empty. Raft takes one for each snapshot, and
// a new one draws a random number for its map. So the state of that pool is part of a run.
//
// Up to release 0.5.0, the controller used the pool after each command, and at moments that real time decided. To repeat those
// runs, a World uses it before each command, and at the moments that its caller asks for.

// Refills says when a World keeps an encoder in the pool during commands. It holds numbers of events in ascending order.
// Refilling begins at the first, ends at the second, begins again at the third, and so on.
type Refills []int

// Toggle returns refills that have the opposite effect from one number of events up to another.
func (r Refills) Toggle(from, to int) Refills {
	toggled := slices.Clone(r)
	for _, edge := range []int{from, to} {
		i, found := slices.BinarySearch(toggled, edge)
		if found {
			toggled = slices.Delete(toggled, i, i+1)
		} else {
			toggled = slices.Insert(toggled, i, edge)
		}
	}
	return toggled
}

func (r Refills) cover(events int) bool {
	passed, _ := slices.BinarySearch(r, events+1)
	return passed%2 == 1
}

// SetRefills replaces the refills, of which a new World has none. Call it between commands.
func (w *World) SetRefills(r Refills) { w.refills = r }

// refillJSONPool leaves an encoder in the pool. The first call also creates the type caches of json and reflect, which draws
// too. Only a struct with an unusual type needs all of them.
func refillJSONPool() {
	type unusual [][]struct{}
	json.Marshal(struct{ Field []unusual }{}) // it cannot fail
}
