package recorder_test

import (
	"bufio"
	"bytes"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/replay/frames"
	"raftscope/sm"
)

var long = flag.Bool("long", false, "kill 20 writers, not 4")

// writerEnv turns the test binary into a process that writes a recording until it
// is killed.
const writerEnv = "RAFTSCOPE_TEST_WRITER"

// writerEvents returns the events of that process.
func writerEvents() []sm.Event { return recordertest.Workload(200_000) }

// writer records events at a changing speed. It prints which events it has taken.
func writer(path string) {
	f, err := recorder.Create(path, recorder.FileOptions{})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	said := make(chan string, 1<<16)
	go func() {
		for s := range said {
			io.WriteString(os.Stdout, s)
		}
	}()
	r := rand.New(rand.NewPCG(uint64(os.Getpid()), 1))
	for events := writerEvents(); len(events) > 0; {
		n := min(1+r.IntN(200), len(events))
		if err := f.Take(events[:n]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		said <- fmt.Sprintf("took %d\n", events[n-1].Seq)
		events = events[n:]
		if r.IntN(10) == 0 {
			time.Sleep(time.Duration(r.IntN(30)) * time.Millisecond)
		}
	}
	select {}
}

// TestKilledWriter kills a writing process at random moments. The file must be
// readable and correct, and may only lack the last frame.
func TestKilledWriter(t *testing.T) {
	tier.FullOnly(t)
	kills := 4
	if *long {
		kills = 20
	}
	events := writerEvents()
	for i := range kills {
		path := filepath.Join(t.TempDir(), "a.rsc")
		said := killWriter(t, path, time.Duration(rand.IntN(900))*time.Millisecond)
		due := dueEvents(said)
		f, err := frames.OpenFile(path)
		if err != nil {
			if due == 0 && strings.Contains(said, "took") == false {
				continue // killed before it created the file
			}
			t.Fatalf("kill %d: %v", i, err)
		}
		next := 0
		err = f.EachFrame(1, func(frame frames.Frame) error {
			for _, got := range frame.Events {
				if got != events[next] {
					return fmt.Errorf("event %d is %+v, expected %+v", next+1, got, events[next])
				}
				next++
			}
			return nil
		})
		if err != nil {
			t.Fatalf("kill %d: %v", i, err)
		}
		for _, d := range f.Damage() {
			if !d.Cut {
				t.Errorf("kill %d: %v", i, &d)
			}
		}
		if uint64(next) < due || f.Complete() {
			t.Errorf("kill %d: %d events, expected %d at least; complete %v", i, next, due, f.Complete())
		}
		f.Close()
	}
}

// killWriter starts a writer and kills it after a while. It returns the output.
func killWriter(t *testing.T, path string, after time.Duration) (said string) {
	t.Helper()
	c := exec.Command(os.Args[0])
	c.Env = append(os.Environ(), writerEnv+"="+path)
	c.Stderr = os.Stderr
	out, err := c.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	var first, rest bytes.Buffer
	r := bufio.NewReader(out)
	line, err := r.ReadString('\n') // it has started
	first.WriteString(line)
	if err != nil {
		t.Fatalf("the writer says nothing: %v", err)
	}
	read := make(chan struct{})
	go func() { rest.ReadFrom(r); close(read) }()
	time.Sleep(after)
	c.Process.Kill()
	<-read
	c.Wait()
	return first.String() + rest.String()
}

// dueEvents returns how many events the file of a writer must have: all that it took, except for one frame.
func dueEvents(said string) (due uint64) {
	for line := range strings.Lines(said) {
		var seq uint64
		if _, err := fmt.Sscanf(line, "took %d", &seq); err == nil && seq > recorder.FrameEvents {
			due = max(due, seq-recorder.FrameEvents)
		}
	}
	return due
}
