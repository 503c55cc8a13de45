package sm_test

import (
	"fmt"
	"log"
	"time"

	"raftscope/sm"
)

// The states of a backup, in the order of its spec.
const (
	copying sm.State = iota
	copied
)

var backup = sm.MustBuild(sm.KindSpec{
	Name: "backup",
	Doc:  "A copy of the database.",
	States: []sm.StateSpec{
		{Name: "copying", Doc: "The files are being copied.", Flags: sm.Initial, Next: []string{"COPIED"}},
		{Name: "COPIED", Doc: "The copy is complete.", Flags: sm.Final},
	},
})

// Track an operation of your own kind.
func Example() {
	tracker := sm.NewTracker(sm.Options{Clock: wallClock{time.Now()}, Sink: printer{}})
	n1 := tracker.Buffer("n1", 1) // the node's first life
	nightly := n1.Born(backup, copying, 0, "", "nightly")
	nightly.Move(copied)
	if _, err := tracker.Flush(); err != nil {
		log.Fatal(err)
	}
	// Output:
	// born copying
	// move COPIED
}

// printer is a sink that prints each new state.
type printer struct{}

func (printer) Take(events []sm.Event) error {
	for _, e := range events {
		if e.Type == sm.Born || e.Type == sm.Moved {
			fmt.Println(e.Type, backup.StateName(e.State))
		}
	}
	return nil
}

// wallClock gives events the real time since its start.
type wallClock struct{ start time.Time }

func (c wallClock) Now() (sm.Time, int64) {
	d := time.Since(c.start)
	return sm.Time(d), int64(d)
}
