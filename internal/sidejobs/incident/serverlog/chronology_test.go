package serverlog

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// formed is a sketch of three servers, of which a leads from 2 s on.
const formed = "0 a launches; 0 b launches; 0 c launches; 0.1 a starts; 0.1 b starts; 0.1 c starts; 0.1 a unseals; 0.1 b unseals; 0.1 c unseals; " +
	"0.2 a follows; 0.2 b follows; 0.2 c follows; 1.9 a misses; 1.9 a campaigns 2; 2 a wins 2 2; 2 a leads; 2 a adds b; 2 a adds c; 2 a pipes b; 2 a pipes c"

// refused is a leader's failures to reach a peer, one a second.
func refused(leader, peer string, from, to int) (lines string) {
	for at := from; at < to; at++ {
		lines += fmt.Sprintf("; %d.1 %s appends %s dial tcp: connection refused", at, leader, peer)
	}
	return lines
}

// restart is an orderly restart of a server at some second, with the errors that always come with it.
func restart(server string, at int) string {
	return strings.NewReplacer("NAME", server, "T0", fmt.Sprint(at), "T3", fmt.Sprint(at+3)).Replace(
		`; T0 NAME stops; T0.1 NAME ERROR failed to accept connection: error="Raft RPC layer closed"; T0.2 NAME seals; ` +
			`T3 NAME launches; T3.5 NAME starts; T3.5 NAME unseals; T3.5 NAME follows`)
}

// statesAt returns the states in the row of a second, by the names of their servers.
func statesAt(s *Story, second float64) string {
	at := time.Date(2025, 3, 9, 10, 0, 0, 0, time.UTC).Add(time.Duration(second * float64(time.Second)))
	row := s.Chronology.Rows[slices.IndexFunc(s.Chronology.Rows, func(p Period) bool { return p.To.After(at) })]

	var states []string
	for _, state := range row.States {
		states = append(states, string(state))
	}
	return strings.Join(states, ", ") + sayIf(row.Outage, ": outage")
}

func topicsOfProblems(s *Story) (all []Topic) {
	for _, f := range s.Findings {
		if f.Severity == Problem {
			all = addNew(all, f.Topic)
		}
	}
	return all
}

func TestIncidents(t *testing.T) {
	const bWins = "; 21 b misses a; 21 b campaigns 3; 22 b wins 3 2; 22 b leads; 22 b adds a; 22 b adds c; 22 b pipes c"
	for name, c := range map[string]struct {
		lines    string
		states   map[float64]string
		problems []Topic
		says     string // on the first screen
	}{
		"the leader's log ends early": {"; 20 b snapshots", map[float64]string{10: "silent, silent, silent"}, nil, "who leads at the end is unknown"},
		"healthy":                     {"; 20 b snapshots; 21 a SAYS [INFO]  core: usage is measured", map[float64]string{10: "leads, silent, silent"}, nil, "The logs show no outage. The last leader is a."},
		"joins that fail at first": {
			`; 0.5 b SAYS [ERROR] core: failed to retry join raft cluster: err="waiting for unseal keys"; 5 a pipes b`, nil, nil, "no outage"},
		"a rolling restart": {
			restart("b", 10) + refused("a", "b", 10, 14) + "; 15 a pipes b" + restart("a", 20) + bWins + refused("b", "a", 22, 24) + "; 24 b pipes a",
			map[float64]string{11: "leads, stopped, silent", 13.2: "leads, sealed, silent", 17: "leads, silent, silent", 21.5: "stopped, up, silent"},
			nil, "no leader for up to 1.8 s after a start or an orderly stop, and no other outage."},
		"a follower is killed, and returns": {
			refused("a", "b", 10, 20) + "; 20 b launches; 20.5 b starts; 20.5 b unseals; 24 a pipes b",
			map[float64]string{5: "leads, silent, silent", 15: "leads, unreachable, silent", 22: "leads, silent, silent"}, nil, "b starts sealed, and had logged no stop"},
		"a follower is killed": {refused("a", "b", 10, 20), map[float64]string{15: "leads, unreachable, silent"},
			[]Topic{TopicUnreachable}, "10 requests from a to b fail: connection refused. No answer is logged"},
		"a follower is stopped": {"; 10 b stops; 10 b seals" + refused("a", "b", 10, 20), map[float64]string{15: "leads, stopped, silent"},
			[]Topic{TopicStopped}, "When its log ends, b is stopped."},
		"all are stopped": {"; 10 b stops; 11 c stops" + refused("a", "c", 11, 13) + "; 12 a waits c 1s; 12 a quits; 13 a stops", nil,
			nil, "The logs end with an orderly shutdown."},
		"the leader is killed": {"; 21 c misses a; 21 c campaigns 3; 22 c follows b" + bWins + refused("b", "a", 22, 30),
			map[float64]string{10: "silent, silent, silent", 21.5: "silent, up, up: outage", 25: "unreachable, leads, silent"},
			[]Topic{TopicLostLeader, TopicUnreachable}, "There is no leader for between 1 s and 20 s."},
		"the leader is paused": {bWins + "; 23 b waits a 1s; 30 a quits; 30 a follows; 30.1 b pipes a",
			map[float64]string{25: "silent, leads, silent"}, []Topic{TopicLostLeader}, "a only stepped down after b (term 3) had won"},
		"two are left sealed": {
			"; 10 b stops; 11 b launches" + refused("a", "b", 10, 20) + "; 20 c stops; 20.5 c launches; 21 a waits c 1s; 21 a quits; 25 a misses; 25 a campaigns 3; " +
				"25 a asks b tls: internal error; 25 a asks c tls: internal error",
			map[float64]string{15: "leads, sealed, silent", 23: "silent, sealed, sealed"},
			[]Topic{TopicSealed, TopicLostLeader, TopicUnreachable, TopicRequests},
			"b and c had not answered|no line shows a leader until the logs end 4 s later.|When their logs end, b and c are sealed."},
		"a follower is cut off": {"; 10 a waits b 1s; 11 b misses a; 11 b campaigns 3; 12 b retries; 12 b campaigns 3; 12 b asks a timeout; 13 a appends b timeout; 14 a pipes b",
			map[float64]string{11.5: "leads, cut off, silent"}, nil, "The logs show no outage."},
		"one follower times out": {"; 11 b misses a; 11 b campaigns 3; 15 a pipes b", map[float64]string{12: "leads, silent, silent"}, nil, "The logs show no outage."},
		"a follower is wiped": {
			restart("b", 10) + `; 14 b WARN failed to get previous log: previous-index=9 last-index=1 error="log not found"; 15 a pipes b`, nil,
			[]Topic{TopicLostData}, "b has lost its data: its raft log ends at entry 1"},
		"a follower only lags": {restart("b", 10) + "; 14 b lacks; 15 a pipes b", nil, nil, "no outage"},
		"a follower moves": {
			`; 10 b stops; 12 b launches; 12 b starts; 12 b INFO entering follower state: follower="Node at b:2 [Follower]"` + refused("a", "b", 10, 30),
			map[float64]string{20: "leads, silent, silent"}, []Topic{TopicMoved, TopicUnreachable}, "b calls itself b:2, and its configuration has b:1.|to 10:00:29.100, requests from a to b fail"},
		"all are killed": {"; 10 a snapshots; 900 a launches; 900 b launches; 901 b starts",
			map[float64]string{5: "leads, silent, silent", 500: "silent, silent, silent"}, []Topic{TopicSealed}, "a is no longer known to lead"},
		"all are killed, and a follower returns": {"; 40 b launches; 40 b starts; 45 b misses; 45 b campaigns 3; 45 b asks a refused",
			map[float64]string{30: "silent, silent, silent"}, []Topic{TopicRequests}, "there has been no leader for up to 43 s."},
		"a snapshot arrives in the end": {
			strings.Repeat(`; 10 a ERROR failed to send snapshot to: peer="{Voter b b:1}" error="dial tcp: connection refused"`, 3) +
				"; 20 b INFO Installed remote snapshot; 21 a pipes b", nil, nil, "b has installed a snapshot|b installed one at 10:00:20.000"},
		"an entry is compacted": {`; 10 b WARN failed to get log entry: index=7 error="log not found"; 10 a snapshots`, nil, nil, "no outage|as after a compaction"},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			s := sketch(t, formed+c.lines)
			for second, want := range c.states {
				if got := statesAt(s, second); got != want {
					t.Errorf("at %v s, got %s, expected %s", second, got, want)
				}
			}
			if got := topicsOfProblems(s); !slices.Equal(got, c.problems) {
				t.Errorf("got the problems %v, expected %v", got, c.problems)
			}
			for part := range strings.SplitSeq(c.says, "|") {
				if !strings.Contains(strings.Join(strings.Fields(textOf(t, s)), " "), part) {
					t.Errorf("expected %q", part)
				}
			}
			if t.Failed() {
				t.Log("\n" + textOf(t, s))
			}
		})
	}
}

// Without INFO, a log has the banner and lacks the unseal.
func TestQuietVaultIsNotSealed(t *testing.T) {
	s := sketch(t, "0 a launches; 5 a idles; 9 a launches")
	if slices.Contains(topicsOfProblems(s), TopicSealed) {
		t.Errorf("got\n%s", textOf(t, s))
	}
}

// The short text counts each warning and error that it does not list, and --all lists them.
func TestSettledErrorsAreCounted(t *testing.T) {
	s := sketch(t, formed+restart("b", 10)+refused("a", "b", 10, 14)+"; 15 a pipes b")
	if got, want := s.FindingsText(TextOptions{Width: 100}), "- Later lines settle 6 warnings and errors. --all lists them.\n\n"; got != want {
		t.Errorf("got %q, expected %q", got, want)
	}
	if all := s.FindingsText(TextOptions{Width: 100, All: true}); !strings.Contains(all, "Raft RPC layer closed") {
		t.Errorf("got\n%s", all)
	}
}

// The longest outage is in the middle of thousands of short ones.
func TestChronologyOfALongLog(t *testing.T) {
	w := newWriter(0)
	w.routine("", 0)
	troubles["lease"](w, 700)
	troubles["no leader"](w, 100)
	troubles["lease"](w, 700)
	s := readInChapters(t, tight, saved(t, layouts["one file"](w)...))

	ch := s.Chronology
	if len(ch.Events) > momentsMax || ch.Omitted == 0 || ch.Outages < 1400 {
		t.Errorf("got %d events, %d others and %d outages", len(ch.Events), ch.Omitted, ch.Outages)
	}
	if !slices.ContainsFunc(ch.Rows, func(p Period) bool { return p.Outage && p.From.Equal(ch.Worst.From) }) || ch.Worst.Duration() < time.Minute {
		t.Errorf("the worst outage is %+v, and has no row or is too short", ch.Worst)
	}
	if lines := strings.Count(s.Overview(TextOptions{Width: 80}), "\n"); lines > 34 {
		t.Errorf("the overview has %d lines", lines)
	}
}

// Whatever the order of the lines, the rows follow each other, and each begins at a line that it cites.
func TestRowsOfRandomLines(t *testing.T) {
	tier.Slow(t)
	verbs := sortedKeys(shorthand)
	for seed := range tier.Size(600) {
		random := rand.New(rand.NewPCG(0, uint64(seed)))
		lines, at := formed, 2.0
		for range 1 + random.IntN(60) {
			at += []float64{0, 0.05, 1, 5, 40}[random.IntN(5)]
			order := random.Perm(3)
			lines += fmt.Sprintf("; %.2f %c %s %c %c", at, 'a'+order[0], verbs[random.IntN(len(verbs))], 'a'+order[1], 'a'+order[2])
		}

		s, err := readFiles(t, Options{}, filesOfSketch(lines)...)
		if err != nil {
			t.Fatal(err)
		}
		s.Overview(TextOptions{Width: 80})
		for i, p := range s.Chronology.Rows {
			isCited := slices.ContainsFunc(s.Chronology.Events, func(c Change) bool { return c.At.Equal(p.From) && c.Line.Number > 0 })
			if !isCited || p.To.Before(p.From) || i > 0 && !p.From.Equal(s.Chronology.Rows[i-1].To) {
				t.Fatalf("seed %d: row %d is %+v\n%s", seed, i, p, s.ChronologyText(100, true))
			}
		}
	}
}
