package derive_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var (
	evidenceSeed = flag.Uint64("evidence-seed", 1, "the seed of the first run from whose logs evidence is taken away")
	evidenceRuns = flag.Int("evidence-runs", 20, "how many such runs there are")
)

// trial is a run whose logs lose evidence.
type trial struct {
	*truth
	healthy  bool
	restarts []orderlyRestart
}

type orderlyRestart struct {
	node        string
	stop, start time.Duration
}

// trialOf returns, by turns: random faults, paused leaders, random faults, transfers, and a rolling restart.
func trialOf(t *testing.T, seed uint64) *trial {
	tm := randomTimeouts(seed)
	if slices.Contains(hardSeeds, seed) {
		tm = defaultTimeouts
	}
	if seed%5 == 0 || seed%5 == 2 {
		return &trial{truth: randomTruth(t, seed, tm)}
	}

	rnd := rand.New(rand.NewPCG(seed, 3))
	s, do := randomCluster(t, seed, tm, rnd)
	defer s.Close()
	now := func() time.Duration { return time.Duration(s.Timeline().View().Now()).Truncate(time.Millisecond) }

	tr := &trial{healthy: seed%5 != 1}
	do("advance 6s")
	for _, node := range s.Timeline().View().Roster()[:3] {
		leader := cmp.Or(s.Timeline().View().NewestLeader(), node)
		do("write %s set x 1; advance 50ms", leader)

		switch seed % 5 {
		case 1:
			if node != leader && rnd.IntN(2) == 0 {
				do("crash %s; advance %dms", node, 1+rnd.IntN(3000))
			}
			do("freeze %s fully; advance %dms; thaw %[1]s; advance 3s; restart %[3]s", leader, 1000+rnd.IntN(9000), node)
		case 3:
			do("%s", []string{"transfer", "transfer", "snapshot " + node}[rnd.IntN(3)])
		case 4:
			stop := now()
			if node == leader {
				do("transfer; advance 200ms")
			}
			do("stop %s; advance %dms", node, 1000+rnd.IntN(3000))
			tr.restarts = append(tr.restarts, orderlyRestart{node, stop, now()})
			do("restart %s", node)
		}
		do("advance %dms", 6000+rnd.IntN(4000))
	}

	tr.truth = truthOf(t, s.Timeline().View(), tm)
	for _, r := range tr.restarts { // raft logs no stop, so only the application can tell it from a crash
		tr.logs[r.node] = append([]logLine{
			{at: r.stop, text: "==> Caught signal: terminated\n"},
			{at: r.start, text: "==> Starting Nomad agent...\n"},
		}, tr.logs[r.node]...)
		slices.SortStableFunc(tr.logs[r.node], func(a, b logLine) int { return cmp.Compare(a.at, b.at) })
	}
	return tr
}

var levels = []string{"DEBUG", "INFO", "WARN", "ERROR", ""}

// variants is how many excerpts a trial has. The first four are the whole logs at each level. In the last four, levels change.
const variants = 16

// restartOf returns when a server starts again, chosen at random, or a time after the run.
func (tr *trial) restartOf(node string, rnd *rand.Rand) time.Duration {
	var starts []time.Duration
	for i, v := range tr.moments[1:] {
		if before := tr.moments[i].Node(node).Life; before > 0 && v.Node(node).Life > before {
			starts = append(starts, time.Duration(v.Now()).Truncate(time.Millisecond))
		}
	}
	if starts == nil {
		return time.Duration(tr.run.Now()) + 1
	}
	return starts[rnd.IntN(len(starts))]
}

// variant drops levels, servers, beginnings and ends: the same for all servers, or for each its own.
func (tr *trial) variant(seed uint64, n int) (x *excerpt, description string) {
	rnd := rand.New(rand.NewPCG(seed, uint64(n)))
	length := time.Duration(tr.run.Now())
	cut := func() time.Duration { return time.Duration(rnd.Int64N(2) * rnd.Int64N(int64(length)*2/3)) }
	sometimes := func() bool { return n >= 4 && rnd.IntN(2) == 0 }

	level, from, to := n%4, time.Duration(0), length
	if sometimes() {
		from, to = cut(), length-cut()
	}
	ownLevels, ownSpans, fewer := sometimes(), sometimes(), sometimes()

	x = &excerpt{truth: tr.truth, pasted: map[string][]logLine{}}
	for _, node := range tr.run.Roster() {
		if ownLevels {
			level = rnd.IntN(4)
		}
		if ownSpans {
			from, to = cut(), length-cut()
		}

		restart, nextLevel := length+1, level
		if n >= variants-4 {
			restart = tr.restartOf(node, rnd)
			nextLevel = (level + 1 + rnd.IntN(3)) % 4
		}

		lines := slices.DeleteFunc(slices.Clone(tr.logs[node]), func(l logLine) bool {
			lowest := level
			if l.at >= restart {
				lowest = nextLevel
			}
			return l.at < from || l.at > to || slices.Index(levels, l.level) < lowest
		})
		hasRaft := slices.ContainsFunc(lines, func(l logLine) bool { return l.level != "" })
		if hasRaft && !(fewer && sometimes()) {
			x.pasted[node] = lines
			x.end = max(x.end, lines[len(lines)-1].at)
			description += fmt.Sprintf(" %s %s %.0f-%.0f", node, levels[level], from.Seconds(), to.Seconds())
			if restart <= length {
				description += fmt.Sprintf(", %s from %.0f", levels[nextLevel], restart.Seconds())
			}
		}
	}
	return x, description
}

// looksHealthy reports whether an excerpt may have no problem. If it has lines from the time of a restart, it needs that server's
// stop and start. Without those, the lines are the same as for a server that has failed.
func (tr *trial) looksHealthy(x *excerpt) bool {
	for _, r := range tr.restarts {
		announced, noticed := 0, false
		for node, lines := range x.pasted {
			for _, l := range lines {
				noticed = noticed || l.at >= r.stop && l.at <= r.start+x.twoLeases()
				if node == r.node && l.level == "" {
					announced++
				}
			}
		}
		if noticed && announced < 2 {
			return false
		}
	}
	return tr.healthy
}

func serves(name string) func(replay.View) bool {
	return func(v replay.View) bool { return leads(name)(v) && !v.Node(name).Paused && !v.Node(name).Stopping }
}

func nobodyServes(v replay.View) bool {
	return !slices.ContainsFunc(v.Roster(), func(name string) bool { return serves(name)(v) })
}

func isStopped(name string) func(replay.View) bool {
	return func(v replay.View) bool { return !v.Node(name).Up || v.Node(name).Stopping }
}

// isHardToReach tests whether a server does not run, or has a link that is cut. A row does not say who calls it.
func isHardToReach(name string) func(replay.View) bool {
	return func(v replay.View) bool {
		isCut := func(peer string) bool { return v.IsCut(peer, name) || v.IsCut(name, peer) }
		return isStopped(name)(v) || v.Node(name).Frozen || slices.ContainsFunc(v.Roster(), isCut)
	}
}

// isLeftOut tests whether a server is missing from somebody's newest configuration. A row only says that this was proposed.
func isLeftOut(name string) func(replay.View) bool {
	return func(v replay.View) bool {
		return slices.ContainsFunc(v.Roster(), func(node string) bool {
			newest, _ := v.Members(node)
			return newest != nil && newest.Of(name) == replay.Outside
		})
	}
}

// judgeChronology returns for how long the rows say who leads, or that nobody does.
func (x *excerpt) judgeChronology(ch *serverlog.Chronology, verdict verdictFunc) (known time.Duration) {
	for _, row := range ch.Rows {
		from, to := row.From.Sub(began), row.To.Sub(began)
		if row.Leader != "" || row.NoLeader {
			known += to - from
		}

		for at := from; at < to; at += x.sampling() {
			if row.NoLeader {
				verdict("row: no leader", x.ever(at-x.detection(), at+x.anticipation(), nobodyServes), at.String())
			}
			for i, state := range row.States {
				name := nodeName.FindString(ch.Servers[i])
				test := map[serverlog.State]func(replay.View) bool{
					serverlog.StateLeads:       leads(name),
					serverlog.StateUp:          func(v replay.View) bool { return v.Node(name).Up },
					serverlog.StateCutOff:      func(v replay.View) bool { return v.Node(name).Up },
					serverlog.StateStarting:    func(v replay.View) bool { return !v.Node(name).Up },
					serverlog.StateDown:        isStopped(name),
					serverlog.StateUnreachable: isHardToReach(name),
					serverlog.StateRemoved:     isLeftOut(name),
				}[state]
				if state == serverlog.StateStopped { // it begins with the signal, and a leader transfers first
					verdict("row: stopped", x.ever(at-x.detection(), at+x.twoLeases(), isStopped(name)), fmt.Sprint(name, " at ", at))
				}
				if test != nil {
					verdict("row: "+string(state), x.ever(at-x.detection(), at+rounding, test), fmt.Sprint(name, " at ", at))
				}
			}
		}
	}

	for i := 0; i < len(ch.Rows); i++ {
		if first := ch.Rows[i]; first.Outage {
			for i+1 < len(ch.Rows) && ch.Rows[i+1].Outage {
				i++
			}
			from, to := first.From.Sub(began), ch.Rows[i].To.Sub(began)
			verdict("outage", x.ever(from-x.twoLeases(), to+x.twoLeases(), nobodyServes), fmt.Sprint(from, " to ", to))
		}
	}
	return known
}

// judgeAgreement checks that no row has a leader between the campaigns of a finding that there is none.
func judgeAgreement(story *serverlog.Story, verdict verdictFunc) {
	for _, f := range story.Findings {
		if f.Topic != serverlog.TopicNoLeader {
			continue
		}

		last := f.At
		for _, e := range f.Events {
			if e.Role == serverlog.Candidate && e.Leader == "" && !e.ProvesLeader() && !e.IsFailure() {
				last = e.At
			}
		}
		hasLeader := func(p serverlog.Period) bool { return p.Leader != "" && p.From.Before(last) && p.To.After(f.At) }
		verdict("agreement", !slices.ContainsFunc(story.Chronology.Rows, hasLeader), f.Headline)
	}
}

// judgeCockpit returns for how long the cockpit shows a leader.
func (x *excerpt) judgeCockpit(derived *replay.Timeline, verdict verdictFunc) (led time.Duration) {
	start, _ := time.Parse(time.RFC3339Nano, derived.View().Nth(catalog.LoggedStory, 1).Text(catalog.AttrStart))
	verdict("cockpit: start", !start.Before(began), start.String())
	for at := max(start.Sub(began), 0) + x.sampling(); at < x.end; at += x.sampling() {
		shown := derived.AtTime(sm.Time(began.Add(at).Sub(start)))
		for name := range x.pasted {
			state := shown.LoggedServer(name).Role
			role := catalog.LoggedServer.StateName(state)
			test := func(v replay.View) bool { return v.Node(name).Up && v.Node(name).Role == role }
			switch state {
			case catalog.ServerUnknown:
				continue
			case catalog.ServerLeader:
				test = leads(name)
				led += x.sampling()
			case catalog.ServerStopped:
				if lines := x.pasted[name]; at > lines[len(lines)-1].at { // a log that ends with a stop is taken at its word
					continue
				}
				test = isStopped(name)
			}
			verdict("cockpit: "+role, x.ever(at-x.detection(), at+rounding, test), fmt.Sprint(name, " at ", at))
		}
	}
	return led
}

func judgeHealth(story *serverlog.Story, verdict verdictFunc) {
	verdict("healthy: outages", story.Chronology.Outages == 0, fmt.Sprint(story.Chronology.Worst))
	for _, f := range story.Findings {
		verdict("healthy: findings", f.Severity != serverlog.Problem, f.Headline)
	}
}

// hardSeeds have each given a false claim, with the default timeouts.
var hardSeeds = []uint64{
	1069, 2012, 2016, 2025, 2042, 2047, 2062, 2077, 2082, 2096,
	3010, 3016, 3020, 3021, 3026, 3027, 3030, 3040, 3041, 3042, 3045,
	4006, 4007, 4015, 4017, 4021, 4022, 4025, 4030, 5000, 5002, 5005, 5010, 5012, 5015, 5020, 5021, 5022,
	6017, 6035, 6071, 6085, 6089, 91000, 91027, 91035, 91041, 91075, 91090, 91092,
	500012, 500025, 500055, 600046, 600052, 600080,
	610011, 610026, 610076, 610082, 610120, 610133, 610151, 610165, 610167, 610170, 610192,
	620051, 620092, 620116, 620122, 620140, 620145, 630006, 630010, 630068, 630087, 630090, 630121,
	700022, 700060, 700062, 700175, 800062, 800070, 810030, 810112,
}

// hardTimedSeeds have done so with their random timeouts.
var hardTimedSeeds = []uint64{
	1200010, 1200016, 1200180, 1300072, 1300100, 1300102, 1300106, 1300115, 1300142,
	1400036, 1400156, 1400165, 1400180, 1400237, 1400285,
}

// evidenceSeeds adds the hard seeds in the full tier, unless a flag asks for others.
func evidenceSeeds() (seeds []uint64) {
	for i := range uint64(tier.Size(*evidenceRuns)) {
		seeds = append(seeds, *evidenceSeed+i)
	}
	if tier.Full() && *evidenceSeed == 1 {
		seeds = slices.Concat(seeds, hardSeeds, hardTimedSeeds)
	}
	return seeds
}

// TestLessEvidenceGivesWeakerClaims takes levels, servers, beginnings and ends away from the logs of runs with random timeouts.
// A claim may become unknown, but never false, and a healthy run never gets a problem. As a control, the whole logs must show every win,
// and tell who leads for 60 % of the time.
//
// The timeouts range from a fifth to ten times raft's defaults. A claim must have been true within the time that raft needs to notice
// a fault, which is 4 s by default. The test also reads the logs as if each server that went down had panicked. Go prints no timestamp
// with a panic, so the reader must infer when it happened.
//
// If a new seed finds a false claim, remove that inference, and add the seed to hardTimedSeeds.
func TestLessEvidenceGivesWeakerClaims(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}

	dir, judged, failed := t.TempDir(), map[string]int{}, map[uint64]bool{}
	var whole, known, shown time.Duration
	seeds := evidenceSeeds()
	for _, seed := range seeds {
		tr := trialOf(t, seed)
		for n := range variants {
			x, description := tr.variant(seed, n)
			if len(x.pasted) == 0 {
				continue
			}

			wrong := map[string]bool{}
			verdict := func(sort string, holds bool, text string) {
				judged[sort]++
				if !holds && !wrong[sort] {
					wrong[sort] = true
					t.Errorf("run %d/%d (%v; %s): wrong %s: %s", seed, n, tr.timeouts, strings.TrimSpace(description), sort, text)
				}
			}

			story := x.read(t, dir)
			inRows := x.judgeChronology(story.Chronology, verdict)
			inCockpit := x.judgeCockpit(timeline(t, story), verdict)
			judgeAgreement(story, verdict)
			x.judgeFailures(story.Chronology, verdict)
			if tr.restarts == nil { // judge only knows raft's own lines
				x.judge(story, verdict)
			}
			if tr.looksHealthy(x) {
				judgeHealth(story, verdict)
			}

			if n < 2 {
				x.judgeWholeLogs(story.Chronology, verdict)
				whole += x.end
				known += inRows
				shown += inCockpit
			}
			if n < 4 && !tr.healthy {
				crashed := x.withPanics()
				crashed.judgeCrashes(crashed.read(t, dir).Chronology, verdict)
			}
			if len(wrong) > 0 {
				failed[seed] = true
				story.WriteText(t.Output(), serverlog.TextOptions{Width: 200, All: true})
			}
		}
	}

	t.Logf("%d of %d seeds fail. Whole logs tell who leads for %d%% of the time, and the cockpit has a leader for %d%%. Claims: %v",
		len(failed), len(seeds), 100*known/whole, 100*shown/whole, judged)
	if known < whole*60/100 || shown < whole*40/100 {
		t.Error("expected at least 60% and 40%")
	}
	for _, sort := range []string{"row: leads", "row: no leader", "row: up", "row: unreachable", "row: stopped", "outage", "agreement", "cockpit: " + catalog.Leader, "healthy: findings",
		"failures: count", "crash: interval", "whole: win"} {
		if judged[sort] == 0 {
			t.Errorf("no claim is judged as %q", sort)
		}
	}
}
