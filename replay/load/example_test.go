package load_test

import (
	"context"
	"fmt"
	"log"

	"raftscope/replay/load"
	"raftscope/sm/catalog"
)

// Print what each write's client was told, and what became of its entry.
// To get such a file, type "raftscope run --record run.rsc lost-write".
func Example() {
	l, err := load.Open("../../testdata/released/b9ca0549/recordings/lost-write.rsc", load.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(context.Background()); err != nil {
		log.Fatal(err)
	}
	v := l.Timeline().View()
	for _, write := range v.ByKind(catalog.Exec) {
		o := v.Outcome(write)
		fmt.Printf("%s: told %q, fate %s\n", write.Label(), o.Told, o.Fate)
	}
	// Output:
	// set x old: told "ok", fate applied
	// set x new: told "leadership lost while committing log", fate truncated
	// set y 1: told "ok", fate applied
	// set x newer: told "connection lost: the node went down", fate truncated
	// set z 1: told "ok", fate applied
}
