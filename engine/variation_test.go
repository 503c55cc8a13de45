package engine

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// vary runs some commands, whatever comes of them, and repeats them with other options.
func vary(t *testing.T, options, text string) (v *Variation, repeated *Journal) {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector, runs are not equal")
	}
	all, err := grammar.ParseLine(1, text)
	if err != nil {
		t.Fatal(err)
	}
	old, err := Start(all[0].(grammar.Cluster), SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer old.Close()
	for _, c := range all[1:] {
		if err := fatalError(old.Do(c)); err != nil {
			t.Fatal(err)
		}
	}
	j := journalAtEnd(t, old)
	c, err := j.Cluster.With(options)
	if err != nil {
		t.Fatal(err)
	}
	v = j.With(c)
	s, err := v.Run(t.Context(), SessionOptions{})
	if err != nil || v.Ended != nil || v.Progress() != 1 {
		t.Fatalf("%v, %v, at %v", err, v.Ended, v.Progress())
	}
	defer s.Close()
	return v, journalAtEnd(t, s)
}

func journalAtEnd(t *testing.T, s *Session) *Journal {
	t.Helper()
	j, err := JournalOf(s.Timeline().View().Later(s.Now()))
	if err != nil {
		t.Fatal(err)
	}
	return j
}

// startOf returns when the first command with a prefix began, or -1.
func startOf(j *Journal, prefix string) sm.Time {
	if i := slices.IndexFunc(j.Lines, func(l JournalLine) bool { return strings.HasPrefix(l.Command.String(), prefix) }); i >= 0 {
		return j.Lines[i].Start.At
	}
	return -1
}

const quickElection = "HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=50ms"

func TestVariationKeepsTimes(t *testing.T) {
	tier.Slow(t)
	const text = "cluster leader=n1; run until leader; client rate=50 set=1; step 7; break kind:append; advance 1s; delete 1; advance 90ms; crash n2; advance 200ms"
	for options, late := range map[string]bool{quickElection: false, "HeartbeatTimeout=3s ElectionTimeout=3s": true} {
		v, got := vary(t, options, text)
		shift := startOf(got, "client") - startOf(v.journal, "client")
		if len(v.Misfits) > 0 || shift < 0 || shift > 0 != late {
			t.Errorf("%s: the load is late by %d, with the misfits %v", options, shift, v.Misfits)
		}
		if startOf(got, "crash") != startOf(v.journal, "crash")+shift || got.end.At != v.journal.end.At+shift || startOf(got, "break") >= 0 {
			t.Errorf("%s: got %v for %v", options, got.Lines, v.journal.Lines)
		}
		if _, err := got.Rerun(t.Context(), SessionOptions{}); err != nil {
			t.Errorf("%s: the new run does not repeat: %v", options, err)
		}
	}
}

func TestVariationKeepsAFaultWithItsCondition(t *testing.T) {
	v, got := vary(t, quickElection, "cluster leader=n1; run until leader; crash n1; advance 100ms")
	if at := startOf(got, "crash"); at >= startOf(v.journal, "crash") || got.end.At != at+100e6 {
		t.Errorf("got %v for %v", got.Lines, v.journal.Lines)
	}
}

func TestVariationMisfits(t *testing.T) {
	tier.Slow(t)
	const leads = "cluster leader=n2; run until leader; run until idle; "
	for _, tt := range []struct{ options, text, want string }{
		{"leader=n1", "crash n2; advance 1ms; restart n2", `"crash n2" was about the leader, but here n1 leads.`},
		{"leader=n1", "cut n1 | n2 n3", `"cut n1 | n2 n3" was not about the leader, but here n1 leads.`},
		{"leader=n1", "crash n3; write leader set n2 1", ""},
		{"leader=n1", "run until leader n2 timeout=1s", `"run until leader n2 timeout=1s" timed out after 1s`},
		{"nodes=2", "crash n3", `"crash n3" is left out: `},
		{"nodes=4 leader=n1", "cut n1 | n2 n3", "here n1 leads. It also leaves n4 connected to both sides."},
		{"nodes=4", "add voter n4", `"add voter n4 new" is refused: n4 is already a voter`},
		{"nodes=5", "write leader set a 1; step; hold append#43", "append#43 is not the same operation here, or does not exist."},
		{"TrailingLogs=5", "reload TrailingLogs=9", "replaces TrailingLogs=5."},
		{"inflight=3", "restart n1; run until leader n1 timeout=1s", ""}, // both have failed before
	} {
		v, got := vary(t, tt.options, "cluster seed=7"+strings.TrimPrefix(leads, "cluster")+tt.text+"; advance 5ms; note end")
		if tt.want == "" && len(v.Misfits) > 0 || tt.want != "" && (len(v.Misfits) != 1 || !strings.Contains(v.Misfits[0].String(), tt.want)) {
			t.Errorf("%s with %s: got %v, want %q", tt.text, tt.options, v.Misfits, tt.want)
		}
		if startOf(got, "note end") < 0 || strings.Contains(tt.want, "is refused") != (len(v.Refused) > 0) {
			t.Errorf("%s with %s: ran %v, and %v are refused", tt.text, tt.options, got.Lines, v.Refused)
		}
	}
}

func TestVariationStops(t *testing.T) {
	tier.Slow(t)
	v, _ := vary(t, "inflight=3", "cluster; run until leader")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if s, err := v.journal.With(v.cluster).Run(ctx, SessionOptions{}); s != nil || !errors.Is(err, context.Canceled) {
		t.Errorf("canceled: %v", err)
	}
	v.journal.Cluster.Seed++
	if _, err := v.journal.With(v.cluster).Run(t.Context(), SessionOptions{}); !errors.Is(err, ErrDiverged) {
		t.Errorf("a journal that gives another run: %v", err)
	}
}

func TestRefusalsComeWithAndWithoutAdvice(t *testing.T) {
	s, err := Start(grammar.DefaultCluster(), SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	for _, c := range []struct{ line, reason, advice string }{
		{"write leader set x 1", "there is no leader", ". To wait for one, type: run until leader"},
		{"release all", "nothing is held", ". To thaw a frozen node, type: thaw NODE"},
		{"forge n1 empty", "n1 is running", ". Stop or crash it first"},
		{"thaw n1", "n1 is not frozen", ""},
	} {
		err := s.doLine(c.line)
		if err == nil || err.Error() != c.reason+c.advice {
			t.Fatalf("%s: got %v, want %q", c.line, err, c.reason+c.advice)
		}
		if got := withoutAdvice(err).Error(); got != c.reason {
			t.Errorf("%s: the reason is %q, want %q", c.line, got, c.reason)
		}
	}
}
