package rules_test

import (
	"context"
	"fmt"
	"log"

	"raftscope/replay/load"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Check the events of a run in which a node votes twice.
func Example() {
	l, err := load.Open("../../testdata/violations/one-vote.rsc", load.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(context.Background()); err != nil {
		log.Fatal(err)
	}
	w := rules.NewWatcher()
	w.AddKinds(catalog.Specs())
	for events := range l.Timeline().View().Batches() {
		for i := range events {
			w.Take(&events[i])
		}
	}
	w.EndInstant()
	for _, violation := range w.Violations() {
		fmt.Println(violation)
	}
	// Output:
	// one-vote: n3 voted for n1 in term 2, and then for n2 in the same term (events 24, 36; n3)
}
