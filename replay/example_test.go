package replay_test

import (
	"context"
	"fmt"
	"log"
	"time"

	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/sm"
)

// Ask the same questions about two moments of a run.
func Example() {
	l, err := load.Open("../testdata/released/b9ca0549/recordings/lost-write.rsc", load.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(context.Background()); err != nil {
		log.Fatal(err)
	}
	end := l.Timeline().View()
	early := l.Timeline().AtTime(sm.Time(1500 * time.Millisecond))
	for _, v := range []replay.View{early, end} {
		leader := v.Leader()
		fmt.Printf("%s leads in term %d, and has %d entries\n", leader, v.Node(leader).Term, len(v.Log(leader)))
	}
	// Output:
	// n3 leads in term 2, and has 3 entries
	// n3 leads in term 4, and has 7 entries
}
