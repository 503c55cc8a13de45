package derive_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// verdictFunc gets each claim of a story, by its sort.
type verdictFunc func(sort string, holds bool, text string)

// judgeChanges compares the events of a chronology with the run. They are lines, so they hold in any excerpt.
func (x *excerpt) judgeChanges(story *serverlog.Story, verdict verdictFunc) {
	if story.Chronology == nil {
		return
	}

	for _, change := range story.Chronology.Events {
		at := x.pasted[change.Line.File][change.Line.Number-1].at
		name := nodeName.FindString(change.Server)
		switch change.Kind {
		case serverlog.ChangeLeader:
			verdict("change: leader", x.ever(0, at, leads(name)), change.Text)
		case serverlog.ChangeStepDown:
			hasEnded := x.ever(at, at+x.lingering(), func(v replay.View) bool { return !leads(name)(v) })
			verdict("change: step-down", x.ever(0, at, leads(name)) && hasEnded, change.Text)
		case serverlog.ChangeStart:
			verdict("change: start", x.count(name, at, at, "initial configuration") == 1, change.Text)
		case serverlog.ChangeWipe, serverlog.ChangeMove, serverlog.ChangeStop, serverlog.ChangeSeal, serverlog.ChangeUnseal:
			verdict("change: impossible", false, change.Text)
		}
	}
}

// whole returns all lines of the default level.
func (all *truth) whole() *excerpt {
	x := &excerpt{truth: all, pasted: map[string][]logLine{}, end: time.Duration(all.run.Now())}
	for node, lines := range all.logs {
		if len(lines) > 0 {
			x.pasted[node] = slices.DeleteFunc(slices.Clone(lines), func(l logLine) bool { return l.level == "DEBUG" })
		}
	}
	return x
}

// judgeRows compares each second of each row with the run. A line about a failure can come a timeout late.
func (x *excerpt) judgeRows(ch *serverlog.Chronology, verdict verdictFunc) {
	for _, row := range ch.Rows {
		from, to := row.From.Sub(began), row.To.Sub(began)
		for at := from; at < to; at += time.Second {
			lately := func(test func(replay.View) bool) bool { return x.ever(at-x.lingering(), at+rounding, test) }
			for i, state := range row.States {
				name := ch.Servers[i]
				text := fmt.Sprintf("%s is %s at %s", name, state, at)
				switch state {
				case serverlog.StateLeads:
					verdict("leads", lately(leads(name)), text)
				case serverlog.StateUp, serverlog.StateCutOff:
					verdict(string(state), lately(func(v replay.View) bool { return v.Node(name).Up }), text)
				}
			}
		}

		if row.Outage {
			text := fmt.Sprintf("no leader from %s to %s", from, to)
			verdict("outage", x.ever(from-x.lingering(), to+x.lingering(), func(v replay.View) bool { return v.Count(catalog.Node, catalog.Leader) != 1 }), text)
		}
	}

	// The other way round: a time without a leader shows.
	for at := 5 * time.Second; at < ch.Rows[len(ch.Rows)-1].To.Sub(began); at += time.Second {
		if !x.ever(at-x.lingering(), at, func(v replay.View) bool { return v.Count(catalog.Node, catalog.Leader) > 0 }) {
			i := slices.IndexFunc(ch.Rows, func(p serverlog.Period) bool { return p.To.Sub(began) > at })
			verdict("no leader", ch.Rows[i].Leader == "", fmt.Sprint("nobody leads at ", at))
		}
	}
}

// TestChronologiesTellTheTruth reads the whole logs of random runs. As a control, it judges each chronology by the next run too.
func TestChronologiesTellTheTruth(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}

	judged := map[string]int{}
	var previous *serverlog.Chronology
	for i := range uint64(max(tier.Size(*excerptRuns), 4)) {
		seed := *excerptSeed + i
		x := randomTruth(t, seed, defaultTimeouts).whole()
		story := x.read(t, t.TempDir())

		failed := false
		x.judgeRows(story.Chronology, func(sort string, holds bool, text string) {
			judged[sort]++
			if !holds {
				failed = true
				t.Errorf("run %d: wrong %s: %s", seed, sort, text)
			}
		})
		if failed {
			t.Log("\n" + story.ChronologyText(120, true))
		}

		if previous != nil {
			rejected := false
			x.judgeRows(previous, func(_ string, holds bool, _ string) { rejected = rejected || !holds })
			if !rejected {
				t.Errorf("run %d passes with the chronology of the run before it", seed)
			}
		}
		previous = story.Chronology
	}

	for _, sort := range []string{"leads", "up", "cut off", "outage", "no leader"} {
		if judged[sort] == 0 {
			t.Errorf("no row is judged as %q", sort)
		}
	}
	t.Log(judged)
}
