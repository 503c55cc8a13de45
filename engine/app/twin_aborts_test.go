package app_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

// tally counts commands, and is correct until a test sets a hook. App.State only shows n.
type tally struct {
	n, memory int
	busy      bool

	apply    func() any
	snapshot func() error
	persist  func(sink raft.SnapshotSink, data []byte) error
	release  func()
	restore  func(io.ReadCloser) error
}

func tallyApp(change func(*tally)) app.App {
	return app.App{State: func(f raft.FSM) any { return f.(*tally).n }, New: func(_, _ string) (raft.FSM, error) {
		c := &tally{apply: func() any { return nil }, snapshot: func() error { return nil }, persist: write, release: func() {}}
		c.restore = c.decode
		change(c)
		return c, nil
	}}
}

func write(sink raft.SnapshotSink, data []byte) error {
	_, err := sink.Write(data)
	return err
}

func (c *tally) decode(r io.ReadCloser) error { return json.NewDecoder(r).Decode(&[]*int{&c.n}) }

func (c *tally) Apply(*raft.Log) any           { c.n++; return c.apply() }
func (c *tally) Restore(r io.ReadCloser) error { return c.restore(r) }

func (c *tally) Snapshot() (raft.FSMSnapshot, error) {
	data, err := json.Marshal([]int{c.n})
	return tallySnapshot{c, data}, cmp.Or(err, c.snapshot())
}

type tallySnapshot struct {
	*tally
	data []byte
}

func (s tallySnapshot) Persist(sink raft.SnapshotSink) error { return s.persist(sink, s.data) }
func (s tallySnapshot) Release()                             { s.release() }

// expectMatch feeds a tally. An empty pattern means that it must pass.
func expectMatch(t *testing.T, name, pattern string, change func(*tally)) {
	t.Helper()
	if got := feed(t, tallyApp(change), 12); !regexp.MustCompile(cmp.Or(pattern, "^$")).MatchString(got) {
		t.Errorf("%s: got %q, want %q", name, got, pattern)
	}
}

func TestHabitsOfPersist(t *testing.T) {
	type sink = raft.SnapshotSink
	calls := 0
	for name, test := range map[string]struct {
		want    string
		persist func(sink, []byte) error
	}{
		"leaves it open":   {"", write},
		"closes twice":     {"", func(s sink, b []byte) error { defer s.Close(); return cmp.Or(write(s, b), s.Close()) }},
		"cancels too late": {"", func(s sink, b []byte) error { defer s.Cancel(); return cmp.Or(write(s, b), s.Close()) }},
		"writes too late":  {"", func(s sink, b []byte) error { return cmp.Or(write(s, b), s.Close(), write(s, b)) }},
		"relies on Close":  {"", func(s sink, b []byte) error { s.Write(b); return nil }},
		"parses the ID": {"", func(s sink, b []byte) error {
			if !regexp.MustCompile(`^2-[1-9]\d*-\d+$`).MatchString(s.ID()) {
				panic(s.ID())
			}
			return write(s, b)
		}},
		"stops on purpose": {"", func(s sink, b []byte) error {
			if err := write(s, b); err != nil {
				panic(err)
			}
			return nil
		}},
		"fails at times": {"", func(s sink, b []byte) error { calls++; return cmp.Or([]error{nil, io.EOF}[calls%2], write(s, b)) }},
		"fails always":   {"^snapshot-restores: Persist fails: EOF", func(sink, []byte) error { return io.EOF }},
		"cancels":        {"cancels the snapshot, but returns no error", func(s sink, _ []byte) error { return s.Cancel() }},
		"defers Close":   {"no error if the sink's Close fails", func(s sink, b []byte) error { defer s.Close(); return write(s, b) }},
		"returns Cancel": {"no error if the sink's first Write fails", func(s sink, b []byte) error {
			if write(s, b) != nil {
				return s.Cancel()
			}
			return nil
		}},
		"checks only the header": {"no error if the sink's Write fails midway", func(s sink, b []byte) error {
			if err := write(s, b[:1]); err != nil || write(s, b[1:]) == nil {
				return err
			}
			return s.Cancel()
		}},
	} {
		expectMatch(t, name, test.want, func(c *tally) { c.persist = test.persist })
	}
}

func TestAnAbortedSnapshotDoesNoHarm(t *testing.T) {
	refuses := func(c *tally) {
		c.snapshot = func() error {
			if c.busy {
				return errors.New("busy")
			}
			c.busy = true
			return nil
		}
	}
	expectMatch(t, "ends in Release", "", func(c *tally) { refuses(c); c.release = func() { c.busy = false } })
	expectMatch(t, "ends in Persist", "the next snapshot fails: busy, after raft releases a snapshot without calling Persist", func(c *tally) {
		refuses(c)
		c.persist = func(s raft.SnapshotSink, b []byte) error { c.busy = false; return write(s, b) }
	})
	expectMatch(t, "damages the state", "value is 3 normally, but 1 .* first Write fails", func(c *tally) {
		c.persist = func(s raft.SnapshotSink, b []byte) (err error) {
			if err = write(s, b); err != nil {
				c.n = 0
			}
			return err
		}
	})
}

func TestASlowAppGetsFewerTests(t *testing.T) {
	applies := 0
	expectMatch(t, "slow", "", func(c *tally) { c.apply = func() any { applies++; time.Sleep(time.Second); return nil } })
	if applies > 14 {
		t.Errorf("12 commands took %d calls of Apply", applies)
	}
}

func TestHabitsOfRestore(t *testing.T) {
	expectMatch(t, "unwraps and closes", "", func(c *tally) {
		c.restore = func(r io.ReadCloser) error {
			defer r.Close()
			return c.decode(r.(raft.ReadCloserWrapper).WrappedReadCloser())
		}
	})
	expectMatch(t, "reads once", "^snapshot-restores: Restore fails .* if Read returns only a few bytes", func(c *tally) {
		c.restore = func(r io.ReadCloser) error {
			b := make([]byte, 99)
			n, _ := r.Read(b)
			return c.decode(io.NopCloser(strings.NewReader(string(b[:n]))))
		}
	})
}

func TestARestoredSpareKeepsUp(t *testing.T) {
	expectMatch(t, "in answers", "^snapshot-restores: Apply returns 2 without a restore, but 1 at 1 entry after Restore into", func(c *tally) {
		c.apply = func() any { c.memory++; return c.memory }
	})
	expectMatch(t, "much later", "^snapshot-restores: value is 11 without a restore, but 10 ", func(c *tally) {
		c.apply = func() any { c.memory++; c.n += c.memory / 10; return nil }
	})
	expectMatch(t, "stale cache", "^restore-replaces: Apply returns .* after Restore over older data", func(c *tally) {
		c.apply = func() any { c.memory = cmp.Or(c.memory, c.n-1) + 1; return c.memory }
	})
	expectMatch(t, "chance is for the nodes to find", "", func(c *tally) { c.apply = func() any { return rand.Int() } })

	a := tallyApp(func(c *tally) { c.apply = func() any { c.memory++; return [2]int{c.n, c.memory} } })
	a.Answer = func(answer any) any { return answer.([2]int)[0] }
	expect(t, "App.Answer", feed(t, a, 12), "")
}
