package sim

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
	"time"
)

// seedEnv chooses the first seed of Test.
const seedEnv = "RAFTSCOPE_SEED"

// Test runs a in many short-lived clusters with random commands and faults, for length of virtual time.
//
// At the first bug, it calls t.Fatal with the rule, the entry, the field and a shrunk scenario. It saves
// the scenario and a recording in a new temporary directory, or in t.ArtifactDir with go test -artifacts.
// It also fails if it cannot see the state, can check no answer of a handler, or finds no field for a path of App.Ignore.
// Known bugs of raft itself never fail the test.
//
// Every run tries the same clusters. To try others, set RAFTSCOPE_SEED to a number or to "random".
// With -race, runs do not repeat exactly, so the scenario may stay longer.
//
// It runs up to GOMAXPROCS clusters at once, and reports the same failure with any number of them.
// It repeats a failed cluster alone before it reports it. If that passes, as with a fixed port or path,
// it says so, and continues with one cluster at a time. Parallel tests must not share a port or a path.
//
// Each cluster's process runs the calling test again, up to this call. So the test must have the same
// name each time, and make its calls of Test in the same order.
func Test(t *testing.T, a App, length time.Duration) {
	t.Helper()
	if err := test(t, a, length); err != nil {
		t.Fatal(err)
	}
}

// test is Test, and returns why it fails.
func test(t *testing.T, a App, length time.Duration) error {
	t.Helper()
	registered, err := enter(t, a)
	if registered == nil {
		return err
	}
	if length <= 0 {
		return fmt.Errorf("sim.Test: got the length %s, expected virtual time like 10*time.Minute", length)
	}
	seed, err := firstSeed(os.Getenv(seedEnv))
	if err != nil {
		return err
	}
	ctx, cancel := beforeTimeout(t)
	defer cancel()
	searching.Add(1)
	defer searching.Add(-1)
	s := &failureSearch{app: registered, first: seed, jobs: jobsFor(registered)}
	say := func(text string) { logNow(t, text) }
	switch err := s.runConfirmed(ctx, length, say); {
	case s.failure != nil:
		s.failure.announce(t)
		s.failure.shrink(ctx)
		return errors.New(s.failure.report(t))
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("the test is about to time out, after %s. Raise go test -timeout, or shorten the search", s)
	case err != nil:
		return err
	case s.unchecked() != nil:
		return s.unchecked()
	}
	t.Logf("no bug in %s", s)
	t.Log("not checked: state in globals and closures, the clock of C code, and whether your own files are synced")
	return nil
}

// firstSeed reads the value of seedEnv.
func firstSeed(text string) (uint64, error) {
	switch text {
	case "":
		return 1, nil
	case "random":
		return uint64(rand.Uint32()), nil
	}
	seed, err := strconv.ParseUint(text, 10, 63)
	if err != nil {
		return 0, fmt.Errorf(`%s: got %q, expected a number or "random"`, seedEnv, text)
	}
	return seed, nil
}

// beforeTimeout returns a context that ends while there is still time to report what was found.
func beforeTimeout(t *testing.T) (context.Context, context.CancelFunc) {
	if deadline, ok := t.Deadline(); ok {
		return context.WithDeadline(t.Context(), deadline.Add(-min(10*time.Second, time.Until(deadline)/5)))
	}
	return context.WithCancel(t.Context())
}
