package serverlog

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// secondOf returns the time of a sketch's line.
func secondOf(at time.Time) float64 {
	return at.Sub(time.Date(2025, 3, 9, 10, 0, 0, 0, time.UTC)).Seconds()
}

func changesOf(s *Story, kind ChangeKind) []Change {
	return slices.DeleteFunc(slices.Clone(s.Chronology.Events), func(c Change) bool { return c.Kind != kind })
}

// slowed multiplies the times of a sketch, as longer timeouts do.
func slowed(lines string, factor float64) string {
	var all []string
	for line := range strings.SplitSeq(lines, "; ") {
		first, rest, _ := strings.Cut(line, " ")
		at, _ := strconv.ParseFloat(first, 64)
		all = append(all, fmt.Sprintf("%.3f %s", at*factor, rest))
	}
	return strings.Join(all, "; ")
}

func TestRunsOfFailures(t *testing.T) {
	const campaigns = "; 11 b misses a; 11 b campaigns 3; 13 b retries; 13 b campaigns 3; 30 b retries; 30 b campaigns 3"
	for name, c := range map[string]struct{ lines, want string }{
		"no answer":               {refused("a", "b", 10, 15), "a>b 10-14 ×5"},
		"an answer between two":   {refused("a", "b", 10, 15) + "; 16 a pipes b" + refused("a", "b", 17, 19), "a>b 10-14 ×5 answered, a>b 17-18 ×2"},
		"a silence between two":   {refused("a", "b", 10, 15) + refused("a", "b", 50, 52), "a>b 10-51 ×7"},
		"an hour between two":     {refused("a", "b", 10, 15) + refused("a", "b", 3600, 3602), "a>b 10-14 ×5, a>b 3600-3601 ×2"},
		"a start is no answer":    {refused("a", "b", 10, 20) + "; 15 b launches; 15 b starts", "a>b 10-19 ×10"},
		"the server campaigns":    {refused("a", "b", 10, 15) + campaigns, "a>b 10-14 ×5 campaigns campaigns"},
		"one growing silence":     {"; 10 a waits b 2s; 14 a waits b 6s", "a>b 10-14 ×0"},
		"two silences":            {"; 10 a waits b 2s; 14 a waits b 2s", "a>b 10-10 ×0, a>b 14-14 ×0"},
		"a timeout comes late":    {refused("a", "b", 10, 15) + "; 16 a pipes b; 19 a appends b i/o timeout", "a>b 10-14 ×5 answered"},
		"the next leader goes on": {refused("a", "b", 10, 15) + "; 15 c campaigns 3; 15 a follows; 15.1 c leads" + refused("c", "b", 16, 18), "ac>b 10-17 ×7"},
	} {
		var runs []string
		for _, run := range changesOf(sketch(t, formed+c.lines), ChangeUnreachable) {
			f := run.Failures
			text := fmt.Sprintf("%s>%s %.0f-%.0f ×%d", strings.Join(f.Callers, ""), run.Server, secondOf(run.At), secondOf(run.Until), f.Requests)
			runs = append(runs, text+sayIf(f.Answered, " answered")+strings.Repeat(" campaigns", f.Campaigns))
		}
		if got := strings.Join(runs, ", "); got != c.want {
			t.Errorf("%s: got %q, expected %q", name, got, c.want)
		}
	}
}

// Two of three servers fail for good. However slowly the third one campaigns, that is one outage, and one run for each.
func TestTimeoutsChangeNoChronology(t *testing.T) {
	tier.OneShard(t)
	for seed := range tier.Size(40) {
		random := rand.New(rand.NewPCG(1, uint64(seed)))
		factor := []float64{0.2, 1, 5, 20, 100}[seed%5]
		err := []string{"connection refused", "i/o timeout"}[random.IntN(2)]
		rounds := 2 + random.IntN(8)

		lines := formed + "; 100 a waits b 50ms; 100 a waits c 50ms; 100 a quits; 100 a follows"
		at := 100.0
		timeout := "misses"
		for range rounds {
			at += 1 + random.Float64()
			lines += fmt.Sprintf("; %.2f a %s; %.2[1]f a campaigns 3; %.2[1]f a asks b %[3]s; %.2[1]f a asks c %[3]s", at, timeout, err)
			timeout = "retries"
		}

		s := sketch(t, slowed(lines, factor))
		ch := s.Chronology
		runs := changesOf(s, ChangeUnreachable)
		isOneOutage := ch.Outages == 1 && ch.Worst.Ongoing && secondOf(ch.Worst.From) == 100*factor
		isCounted := len(runs) == 2 && runs[0].Failures.Requests == rounds && runs[1].Failures.Requests == rounds
		if !isOneOutage || !isCounted || !strings.Contains(statesAt(s, (at-0.5)*factor), "unreachable, unreachable") {
			t.Fatalf("seed %d:\n%s", seed, s.Overview(TextOptions{Width: 120, All: true}))
		}
	}
}

func TestUndatedDeathIsAnInterval(t *testing.T) {
	const dies = formed + "; - a SAYS panic: bad page"
	for name, c := range map[string]struct {
		lines string
		by    float64 // 0 if no line tells
	}{
		"it refuses a connection": {"; 100 b misses a; 100 b campaigns 3; 101 b asks a connection refused; 102 b wins 3 2", 101},
		"it starts again":         {"; 100 a launches; 101 a starts", 100},
		"a request times out":     {"; 100 b misses a; 100 b campaigns 3; 101 b asks a i/o timeout", 0},
	} {
		s := sketch(t, dies+c.lines)
		death := changesOf(s, ChangeDeath)[0]
		worst := s.Chronology.Worst

		isInterval := death.Undated && secondOf(death.At) == 2 && max(secondOf(death.Until), 0) == c.by
		beginsEarly := worst != nil && secondOf(worst.From) < 100
		if !isInterval || beginsEarly || statesAt(s, 50) != "silent, silent, silent" {
			t.Errorf("%s:\n%s", name, textOf(t, s))
		}
	}
}

func TestBufferedLineIsNoStart(t *testing.T) {
	const fails = "; 10 b stops; 10 b seals; - b SAYS Error initializing storage of type raft: permission denied"
	const buffered = "; 20 b SAYS [INFO]  proxy environment: http_proxy="
	for lines, want := range map[string]State{
		fails + buffered:                      StateDown,
		fails + buffered + "; 30 b launches":  StateSealed,
		"; 10 b stops; 10 b seals" + buffered: StateSealed,
	} {
		s := sketch(t, formed+lines)
		saysSealed := slices.Contains(topicsOfProblems(s), TopicSealed)
		if s.Chronology.lastRow().States[1] != want || saysSealed != (want == StateSealed) {
			t.Errorf("expected that b is %s:\n%s", want, textOf(t, s))
		}
	}
}

func TestPlannedLeave(t *testing.T) {
	const leaves = `; 10 a INFO updating configuration: command=RemoveServer server-id=a ` +
		`servers="[{Suffrage:Voter ID:b Address:b:1} {Suffrage:Voter ID:c Address:c:1}]"` +
		"; 10 a INFO removed ourself, transitioning to follower; 10 a follows" +
		"; 11 a WARN not part of stable configuration, aborting election; 15 a stops"
	for won, outages := range map[int]int{12: 0, 26: 1} {
		s := sketch(t, formed+leaves+repeated(won, won+1, "b misses a", "b campaigns 3", "b wins 3 2", "b leads", "b pipes c")+"; 30 b snapshots")
		if topicsOfProblems(s) != nil || s.Chronology.Outages != outages || !strings.Contains(s.Page().Headline+s.Page().More, fmt.Sprint(won-10, " s")) {
			t.Errorf("expected no problem and %d outages:\n%s", outages, textOf(t, s))
		}
	}
}

// A connection that breaks after an incident must not hide the incident.
func TestFailuresComeBeforeTheirAftermath(t *testing.T) {
	for end, isProblem := range map[int]bool{15: false, 60: true} {
		s := sketch(t, formed+repeated(10, end, "a appends b i/o timeout")+repeated(end, end+1, "a pipes b")+
			`; 61 b ERROR failed to flush response: error="broken pipe"`)
		if s.headline().kind != headFailures || (s.Findings[0].Topic == TopicUnreachable) != isProblem {
			t.Errorf("got\n%s", textOf(t, s))
		}
	}
}

func TestNewAddressIsNoPartition(t *testing.T) {
	for address, want := range map[string]bool{"b:1": true, "b:2": false} {
		s := sketch(t, formed+`; 8 b launches; 8 b starts; 8 b INFO entering follower state: follower="Node at `+address+` [Follower]"; 10 b misses`+
			repeated(10, 20, "b asks a i/o timeout", "b asks c i/o timeout", "a appends b i/o timeout"))
		if slices.Contains(topicsOfProblems(s), TopicPartition) != want {
			t.Errorf("at %s, got\n%s", address, textOf(t, s))
		}
	}
}

// Without INFO, a leader can have removed the servers that campaign.
func TestAMajorityNeedsKnownVoters(t *testing.T) {
	lines := "1 a misses c; 1 b misses c" + repeated(2, 9, "a retries") + strings.ReplaceAll(repeated(2, 9, "b retries"), " b", ".05 b")
	alone := sketch(t, lines).Chronology
	both := sketchWith(t, configured("a", "b", "c"), lines).Chronology
	if alone.lastRow().NoLeader || !both.lastRow().NoLeader {
		t.Errorf("got %+v alone, and %+v with the configuration", alone.lastRow(), both.lastRow())
	}
}
