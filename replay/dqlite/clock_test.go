package dqlite

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"
)

// host is a server with a clock and a trace of its own.
type host struct {
	id    int
	ahead time.Duration
	ppm   time.Duration
	trace strings.Builder
}

func (h *host) shows(at time.Duration) time.Duration { return at + h.ahead + at*h.ppm/1e6 }

func (h *host) print(at time.Duration, format string, args ...any) {
	h.trace.WriteString(tracerLine(h.shows(at), fmt.Sprintf(format, args...)))
}

// replicate sends entry i at i seconds. Each way takes 100 µs, and the disk 5 ms.
func (h *host) replicate(first, last int, to ...*host) {
	const way, disk = 100 * time.Microsecond, 5 * time.Millisecond
	for i := first; i <= last; i++ {
		at := time.Duration(i) * time.Second
		h.print(at, "sm_obs entry pid: 7 sm_id: %d CREATED |", i)
		for _, f := range to {
			h.print(at, "sendAppendEntries send 1 entries starting at %d to server %d (last index %d)", i-1, f.id, i)
			f.print(at+way, "recvAppendEntries self:%d from:%d@a leader_commit:0 n_entries:1 prev_log_index:%d prev_log_term:1, term:%[2]d", f.id, h.id, i-1)
			f.print(at+way, "sm_obs append-follower pid: 7 sm_id: %d START |", i)
			f.print(at+way, "sm_attr append-follower-attr pid: 7 sm_id: %d new_entries_nr 1 |", i)
			f.print(at+way+disk, "appendFollowerCb I/O completed on follower: status 0")
		}
		for _, f := range to {
			h.print(at+2*way+disk, "recvAppendEntriesResult self:%d from:%d@a last_log_index:%d rejected:0 term:%[1]d", h.id, f.id, i)
		}
	}
}

func joinHosts(t *testing.T, hosts ...*host) (clocks Clocks, warnings string) {
	t.Helper()
	traces := func() (all []io.Reader) {
		for _, h := range hosts {
			all = append(all, strings.NewReader(h.trace.String()))
		}
		return all
	}
	clocks, err := CompareClocks(traces()...)
	r := clocks.NewReader(traces()...)
	for err == nil {
		_, err = r.Next()
	}
	if err != io.EOF {
		t.Fatal(err)
	}
	return clocks, strings.Join(r.Warnings([]string{"a", "b", "c"}), "\n")
}

// The base is a follower, the clocks drift, and the leader changes.
func TestClocksDrift(t *testing.T) {
	a, b, c := &host{id: 1}, &host{id: 2, ahead: time.Hour, ppm: 80}, &host{id: 3, ahead: -3 * time.Second, ppm: -50}
	b.replicate(1, 100, a, c)
	c.replicate(101, 200, a, b)
	clocks, _ := joinHosts(t, a, b, c)
	for i, h := range []*host{a, b, c} {
		for at := time.Second; at < 200*time.Second; at += 700 * time.Millisecond {
			if off := time.Duration(clocks[i].correct(noon.Add(h.shows(at)).UnixNano()) - noon.Add(at).UnixNano()); off.Abs() > 20*time.Microsecond {
				t.Fatalf("at %v, server %d is off by %v", at, h.id, off)
			}
		}
	}
}

func TestClockWarnings(t *testing.T) {
	for want, run := range map[string]func(a, b *host){
		"": func(a, b *host) { a.replicate(1, 3, b) },
		"b has a clock that is 3.00 s ± 101 µs behind that of a. Its times were corrected": func(a, b *host) {
			b.ahead = -3 * time.Second
			a.replicate(1, 3, b)
		},
		"b and a disagree on the times of their messages. They are of different runs, or a clock was set": func(a, b *host) {
			a.replicate(1, 3, b)
			b.ahead = time.Second
			a.replicate(4, 6, b)
		},
		"b is placed by its own clock, which could not be compared with that of a": func(a, b *host) {
			a.replicate(2, 2, b, b) // either copy may have arrived first
		},
	} {
		a, b := &host{id: 1}, &host{id: 2}
		run(a, b)
		if _, got := joinHosts(t, a, b); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSurveyIsBounded(t *testing.T) {
	s := exchangeSurvey{exchanges: make(map[exchangeKey]*appendExchange)}
	for i := range uint64(3 * exchangesMax) {
		s.exchange(2, i)
	}
	if n := len(s.exchanges); n > exchangesMax || n < exchangesMax/3 {
		t.Errorf("the sample has %d exchanges", n)
	}
}
