package recorder_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	"raftscope/recorder"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Write a tracker's events to a file, and read them back.
func Example() {
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "run.rsc")

	file, err := recorder.Create(path, recorder.FileOptions{})
	if err != nil {
		log.Fatal(err)
	}
	if err := file.WriteKinds(catalog.Specs()); err != nil {
		log.Fatal(err)
	}
	tracker := sm.NewTracker(sm.Options{Clock: wallClock{time.Now()}, Sink: file})
	tracker.Buffer("n1", 1).Born(catalog.Exec, catalog.ExecStart, 0, "1", "set x 1")
	if _, err := tracker.Flush(); err != nil {
		log.Fatal(err)
	}
	if err := file.Close(); err != nil {
		log.Fatal(err)
	}

	l, err := load.Open(path, load.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(context.Background()); err != nil {
		log.Fatal(err)
	}
	for _, write := range l.Timeline().View().ByKind(catalog.Exec) {
		fmt.Println(write.Label())
	}
	// Output: set x 1
}

// wallClock gives events the real time since its start.
type wallClock struct{ start time.Time }

func (c wallClock) Now() (sm.Time, int64) {
	d := time.Since(c.start)
	return sm.Time(d), int64(d)
}
