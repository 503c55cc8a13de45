package cond_test

import (
	"context"
	"fmt"
	"log"

	"raftscope/replay/cond"
	"raftscope/replay/load"
)

// Parse a condition, and ask whether it holds at the start and at the end of a run.
func Example() {
	c, err := cond.Parse(1, "commit n2 >= 3 and logs equal", cond.Scope{})
	if err != nil {
		log.Fatal(err)
	}
	l, err := load.Open("../../testdata/released/b9ca0549/recordings/lost-write.rsc", load.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(context.Background()); err != nil {
		log.Fatal(err)
	}
	fmt.Println(c)
	fmt.Println("at the start:", l.Timeline().AtTime(0).Holds(c))
	fmt.Println("at the end:", l.Timeline().View().Holds(c))
	// Output:
	// commit n2 >= 3 and logs equal
	// at the start: false
	// at the end: true
}
