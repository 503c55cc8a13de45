package narrate_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	calmCluster = "cluster leader=n1\nrun until leader ; run until logs equal and idle\n"
	oneCache    = calmCluster + "disk n2 nosync flush=2s ; cut n3 ; write n1 set x 1 wait ; advance 200ms\n"
)

// powerStories have a scenario, and some of what must be said about it.
var powerStories = map[string][]string{
	"a follower is repaired": {
		calmCluster + "disk n2 nosync ; write n1 set x 1 wait ; write n1 set y 2 wait ; advance 200ms\n" +
			"crash n2 power ; restart n2 ; run until logs equal and states equal",
		"n2 stops syncing: its writes stay in a cache for up to 30 s",
		"n2 has entry 3 in its cache and answers",
		"n2, a follower, loses power. It forgets entries 3–4\n",
		"n2 lost entry 4 in a power cut",
		"A power cut has undone that.",
	},
	"one cut loses a write": {
		oneCache + "crash n2 power ; heal ; cut n1 ; restart n2 ; run until leader n2 or leader n3\nwrite leader set y 2 wait ; heal ; advance 1s",
		"it counts a majority (n1 and n2, 2 of 3), but n2 has only cached entry 3",
		"has applied it. It is not safe yet: n2 has only cached it",
		"If n2 loses power, n2 can win without entry 3.",
		"It has not synced entry 3.",
		"\nn2, a follower, loses power. It forgets entry 3; the invariant acknowledged-write is broken",
	},
	"all lose power": {
		calmCluster + "disk all nosync ; write n1 set x 1 wait ; advance 200ms ; crash all power ; restart all ; run until leader ; advance 1s",
		"entry 3 is in n1's cache (1 of 3",
		"It is not safe yet: n1, n2 and n3 have only cached it.",
		"n3 forgets entry 3 in the power cut",
	},
	"a vote is forgotten": {
		"cluster leader=n1\ndisk n2 nosync ; cut n3 ; run until leader n1 ; write n1 set x 1 wait ; crash n2 power\n" +
			"heal ; cut n1 ; restart n2 ; advance 20ms ; timeout n3 ; run until leader n3 ; write n3 set x 2 wait ; heal ; advance 600ms",
		"n2 has its new term 2 in its cache",
		"now that its vote is in its cache",
		"n2 forgets entries 2–3, term 2 and its vote for n1 in the power cut. It is back in term 1",
	},
	"a flush comes first": {
		oneCache + "crash n2 ; restart n2 ; advance 3s ; crash n2 power ; disk n2 heal",
		"crashes. Its cache survives\n",
		"finds entries 1–3 on its disk or in its cache",
		"n2 flushes its cache to disk, with entry 3. Now the log is safe up to entry 3",
		"A flush has made that durable since.",
		"loses power. Its cache is empty",
		"n2 syncs its writes again",
	},
	"a forgotten copy counts": {
		"cluster nodes=5 leader=n1\nrun until leader ; run until logs equal and idle\n" +
			"disk n2 nosync ; hold append n3 ; hold append n4 ; hold append n5 ; write n1 set x 1 ; advance 50ms ; crash n2 power ; clear 1 ; advance 50ms",
		"Entry 3 is on n1's disk and in n2's cache.",
		"it counts a majority (n1, n2 and n3, 3 of 5), but n2 has lost entry 3 in a power cut",
	},
	"a snapshot survives": {
		"cluster leader=n1 TrailingLogs=1\ndisk all nosync ; run until leader ; transfer n2 wait ; run until leader n2\n" +
			"write n2 set x 1 x5 wait ; advance 200ms ; snapshot all wait ; advance 200ms ; crash all power ; disk all heal\n" +
			"restart n1 n2 ; run until leader ; write leader set y 2 wait ; advance 1s ; crash leader ; restart n3 ; run until leader n3",
		"n1 has its snapshot up to entry 8 on its disk",
		"n2 forgets term 3 and its vote for itself in the power cut. It is back in term 1. Its last compaction is undone",
	},
	"a truncation is undone": {
		calmCluster + "cut n1 ; write n1 set x 1 ; run until leader n2 or leader n3 ; advance 100ms\n" +
			"disk n1 nosync ; heal ; run until logs equal and idle ; crash n1 ; advance 1ms ; crash n1 power",
		"from its log without a sync",
		"It has not synced entry 3, term 3 and the removal of its old entry 3.",
		"Its old entry 3 is back, because the removal was not synced",
	},
}

var (
	bookkeeping = []string{"note: n", "forged", "Durable:", "because power cut", "crashes: power"}
	promises    = []string{"no longer be lost", "cannot be lost", "safe forever", "No node can win an election without", "will take effect"}

	entryOnDisk = []*regexp.Regexp{
		regexp.MustCompile(`(?P<index>\d+)(?: of term \d+)? (?:is|are) on (?P<node>n\d)'s disk`),
		regexp.MustCompile(`(?P<node>n\d) (?:confirms to n\d that it )?has entr\w+ (?:\d+–)?(?P<index>\d+)[^.;]* on its disk`),
	}
	writeToDisk = regexp.MustCompile(`(n\d) (?:has|votes|is writing|starts writing|appends|writes)[^.;]*? (?:on|to) (?:its )?disk`)
)

func TestCachesAreToldTruly(t *testing.T) {
	for name, story := range powerStories {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, name != "all lose power" && name != "a snapshot survives") // the longest
			tier.SlowAfterFirst(t)
			all := checkedRun(t, scenariotest.Breaking(t, story[0]))
			for _, want := range story[1:] {
				if !strings.Contains(all, want) {
					t.Errorf("nothing says %q", want)
				}
			}
		})
	}
}

func TestRandomPowerCutsAreToldTruly(t *testing.T) {
	tier.FullOnly(t)
	troubles := []string{"cut n%d ; advance 2500ms ; heal\n", "snapshot n%d ; advance 300ms\n", "crash n%d ; advance 1s ; restart n%[1]d\n"}
	for seed := range 16 {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		story := fmt.Sprintf("cluster seed=%d TrailingLogs=2\nrun until leader\n", seed+1)
		story += "disk n1 nosync flush=3s ; disk n2 nosync flush=5s ; client rate=4/s\n"
		for range 3 {
			story += fmt.Sprintf(troubles[r.IntN(len(troubles))], 1+r.IntN(3))
			story += fmt.Sprintf("advance %dms ; crash n%d power ; restart n%[2]d ; advance 300ms\n", 1+r.IntN(900), 1+r.IntN(2))
		}
		t.Run(strconv.Itoa(seed), func(t *testing.T) { checkedRun(t, scenariotest.Breaking(t, story)) })
	}
}

func saysAny(text string, phrases []string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(text, phrase) })
}

// checkedRun returns all that is said about a run. It also compares each power cut with what the cache was said to hold.
func checkedRun(t *testing.T, run *replay.Timeline) string {
	for _, cut := range run.View().PowerCuts() {
		foreseen, _ := facts.PowerCutNow(run.At(cut.Command), cut.Node)
		foreseen.Had.End.Term = cut.Had.End.Term
		if foreseen.Had != cut.Had {
			t.Errorf("the cache of %s was said to have %+v, but raft.db had %+v", cut.Node, foreseen.Had, cut.Had)
		}
	}

	var all strings.Builder
	for from := 0; from < run.Events(); from = run.EndOfInstant(from) {
		for part := range narrate.InstantParts(run, from, run.EndOfInstant(from)) {
			all.WriteString(checkedWords(t, run, part))
		}
	}
	return all.String()
}

// checkedWords returns the narration of some events, and what is said about each machine after them.
func checkedWords(t *testing.T, run *replay.Timeline, part narrate.InstantPart) string {
	v := run.At(part.To)
	told := narrate.TellInstant(run, part.From, part.To)
	isPowerCut := len(v.PowerCuts()) > len(run.At(part.From).PowerCuts())
	if isPowerCut && strings.Contains(told, " finds ") {
		t.Errorf("a power cut is told like a start: %s", told)
	}

	texts := []string{told}
	for i := part.From; i < part.To; i++ {
		texts = append(texts, narrate.Line(run, i), narrate.Brief(v, i))
	}
	for _, node := range v.Nodes() {
		for _, kind := range []*sm.Kind{catalog.Node, catalog.Exec, catalog.Apply, catalog.Entry, catalog.Append, catalog.Truncate, catalog.Meta, catalog.Vote} {
			if m := run.At(part.From).Newest(kind, node); m.Known() { // a power cut makes newer entries
				texts = append(texts, checkedHeadline(t, v, v.Of(m.Machine)))
			}
		}
	}

	texts = slices.DeleteFunc(texts, func(text string) bool { return text == "" })
	for _, text := range texts {
		if saysAny(text, []string{"s disk", "on disk", "to disk"}) && takesCacheForDisk(v, text) || saysAny(text, bookkeeping) {
			t.Fatalf("after event %d: %s", part.To, text)
		}
	}
	return strings.Join(texts, "\n") + "\n"
}

func checkedHeadline(t *testing.T, v replay.View, m replay.MachineView) string {
	h, why := narrate.Describe(v, m.Machine, nil)
	text := narrate.JoinSentences(h.Text, h.More, why)
	stake, _ := facts.StakeOf(v, m)
	if stake.Entry == nil {
		return text
	}

	risk := facts.SafetyOf(v, stake.Entry).Risk
	meaning := narrate.MeaningAt(v, m, m.State())
	if risk != facts.Safe && saysAny(text+meaning, promises) || risk == facts.Safe && strings.Contains(text, "not safe") {
		t.Fatalf("after event %d, %s has the risk %v: %s %s", v.Events(), m.Name(), risk, text, meaning)
	}
	return text
}

func takesCacheForDisk(v replay.View, text string) bool {
	for _, claim := range entryOnDisk {
		for _, match := range claim.FindAllStringSubmatch(text, -1) {
			index, _ := strconv.ParseUint(match[claim.SubexpIndex("index")], 10, 64)
			if facts.IsCached(v, match[claim.SubexpIndex("node")], index) {
				return true
			}
		}
	}
	return slices.ContainsFunc(writeToDisk.FindAllStringSubmatch(text, -1), func(match []string) bool {
		return v.Cache(match[1]).NoSync && !strings.Contains(match[0], "snapshot")
	})
}

func TestFlushIsAnnounced(t *testing.T) {
	const cached = calmCluster + "disk n2 nosync flush=2s ; write n1 set x 1 wait ; advance 200ms\n"
	next := narrate.Forecast(scenariotest.Lines(t, cached).View(), 1)[0]
	v := scenariotest.Lines(t, cached+"step").View()
	if next.Text != "n2 flushes its cache to disk." || next.At != v.Now() || facts.IsAnyCacheDirty(v) {
		t.Errorf("announced %+v, but the step ends at %v with %+v", next, v.Now(), v.Cache("n2"))
	}
}

func TestOutdatedAnswerIsAnnounced(t *testing.T) {
	const answered = calmCluster + "disk n2 nosync ; stop n3 ; write n1 set x 1 ; run until entry n2:2/3 stored\n"
	for crash, want := range map[string]string{
		"crash n2":       "n1 learns that n2 has entry 3.",
		"crash n2 power": "n2's response reaches n1, but n2 has since forgotten entry 3.",
	} {
		if got := fmt.Sprint(narrate.Forecast(scenariotest.Lines(t, answered+crash).View(), 3)); !strings.Contains(got, want) {
			t.Errorf("after %s: got %s, want %q", crash, got, want)
		}
	}
}
