package facts_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

var safeSeeds = flag.Int("safe-seeds", 60, "how many random runs TestSafeEntriesSurviveFaults tries")

func TestSafeEntriesSurviveFaults(t *testing.T) {
	for seed := range *safeSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed%16 != 15)
			tier.SlowAfterFirst(t)
			if claims := checkSafeEntries(t, hostileRun(t, seed)); claims == 0 {
				t.Error("no entry was safe before its commit, not even the first no-op")
			}
		})
	}
}

func TestSafeEntriesSurviveInScenarios(t *testing.T) {
	tier.SlowSweep(t)
	for i, path := range golden.Scenarios(t) {
		name := strings.TrimSuffix(filepath.Base(path), ".txt")
		t.Run(name, func(t *testing.T) {
			tier.Sample(t, i)
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			checkSafeEntries(t, scenariotest.Lines(t, string(text)))
		})
	}
}

// hostileRun lets writes and changes of members reach about half of the nodes. Then the other nodes get their chance.
func hostileRun(t *testing.T, seed int) *replay.Timeline {
	if race.Enabled {
		t.Skip("it needs equal runs")
	}
	random := rand.New(rand.NewPCG(uint64(seed), 7))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }

	cluster := fmt.Sprintf("cluster nodes=%s seed=%d %s", pick("3", "4", "4", "5"), seed, pick("", "MaxAppendEntries=1", "PreVoteDisabled=true"))
	t.Log(cluster)
	session, err := engine.Start(enginetest.Cluster(t, cluster), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { session.Close() })
	run := session.Timeline()

	// Earlier faults make some commands fail, which does no harm.
	try := func(line string) {
		for _, c := range enginetest.Commands(t, line) {
			t.Log(c, " # ", session.Do(c))
		}
	}

	try("run until leader ; advance 100ms")
	for range 4 {
		leader := run.View().NewestLeader()
		if leader == "" {
			try("heal ; run until leader timeout=4s")
			continue
		}

		rest := slices.DeleteFunc(slices.Clone(run.View().Roster()), func(node string) bool { return node == leader })
		random.Shuffle(len(rest), func(i, j int) { rest[i], rest[j] = rest[j], rest[i] })
		near := rest[:len(rest)/2]
		far := rest[len(rest)/2:]
		cast := strings.NewReplacer("LEADER", leader, "NEAR", strings.Join(near, " "), "FAR", strings.Join(far, " "), "PEER", near[0], "ANY", pick(rest...))
		play := func(lines ...string) { try(cast.Replace(pick(lines...))) }

		play("heal ; cut LEADER NEAR | FAR", "heal ; cut LEADER NEAR | FAR", "heal ; cut LEADER | NEAR FAR")
		play("fail append PEER after count=1", "fail append ANY count=1", "fail append LEADER after count=1", "fail truncate ANY after count=1",
			"crash append PEER after count=1", "freeze ANY for=2s", "remove ANY", "demote ANY", "demote ANY ; advance 5ms")
		play("write LEADER set x 1", "write LEADER set x 1 x2")
		play("advance 6ms", "advance 8ms", "advance 8ms", "advance 12ms", "advance 30ms")
		play("heal ; cut LEADER | NEAR FAR", "heal ; crash LEADER for=2s", "heal ; freeze LEADER fully for=3s", "crash PEER ; restart PEER")
		play("run until leader " + strings.Join(rest, " or leader ") + " timeout=4s")
		play("restart PEER", "advance 4ms", "advance 100ms")
	}
	try("clear all ; heal ; advance 5s")
	return run
}

// checkSafeEntries looks at each entry at each instant while it is undecided. It returns how many entries were safe then.
func checkSafeEntries(t *testing.T, run *replay.Timeline) (claims int) {
	const entriesMax = 200 // under load, the others are alike

	end := run.View()
	entries := slices.DeleteFunc(slices.Clone(end.ByKind(catalog.Entry)), func(m *replay.Machine) bool { return facts.FirstCopy(end, m) != m })
	for _, entry := range entries[:min(len(entries), entriesMax)] {
		// A variable that a user changes later can elect any node.
		tookEffect := facts.IsCommitted(end.Fate(entry)) && len(run.At(end.Events()).Corruptions()) == 0

		var safe []replay.View
		v := facts.AfterInstant(end, entry.BornEvent())
		for ; v.Events() < end.Events() && v.Fate(entry) == replay.FateUndecided; v = facts.AfterInstant(end, v.Events()) {
			if facts.SafetyOf(v, entry).Risk == facts.Safe {
				safe = append(safe, v)
			}
			if tookEffect && facts.ProspectOf(v, entry) == facts.CannotTakeEffect && !isExcused(end, end, entry) {
				t.Fatalf("entry %s cannot take effect at %v, and ends as committed", entry.Subject(), v.Now())
			}
		}
		if len(safe) == 0 {
			continue
		}
		claims++

		if fate := end.Fate(entry); (replay.Outcome{Fate: fate}).IsGone() && !isExcused(end, v, entry) {
			t.Errorf("entry %s was safe at %v, and ends as %s", entry.Subject(), safe[0].Now(), fate)
		}
		for _, then := range safe {
			// Safety is about elections. A backup that is being restored replaces a safe entry too, so doubt is right then.
			if restore := then.Newest(catalog.UserRestore, ""); facts.IsOpen(restore) && restore.BornEvent() > entry.BornEvent() {
				continue
			}
			if text := doubtAbout(then, entry); text != "" {
				t.Errorf("entry %s is safe at %v, but a text says: %s", entry.Subject(), then.Now(), text)
				break
			}
		}
	}
	return claims
}

// isExcused reports whether a user has replaced files, or a known bug has lost an entry that raft itself had committed.
func isExcused(end, decided replay.View, entry *replay.Machine) bool {
	for _, at := range end.Commands() {
		switch end.Timeline().CommandAt(int(at)).Typed.(type) {
		case grammar.Forge, grammar.Recover, grammar.Restore:
			// A forged snapshot also replaces entries that are written later.
			if int(at) > entry.BornEvent() || end.Fate(entry) == replay.FateReplaced {
				return true
			}
		}
	}
	return facts.IsCommitted(decided.Fate(entry)) && len(knownbugs.Names(knownbugs.Diagnose(end))) > 0
}

var doubt = regexp.MustCompile(`still be lost|or lost|it is lost|still replace|may still take effect`)

// doubtAbout returns a text that says that an entry could be lost, or "".
func doubtAbout(v replay.View, entry *replay.Machine) string {
	texts := []string{fmt.Sprint(narrate.Describe(v, entry, nil))}
	call := v.Writer(entry)
	if call.Known() {
		row := v.OutcomeRow(call.Machine)
		texts = append(texts, row.Legend, fmt.Sprint(narrate.Describe(v, call.Machine, nil)))
	}
	if i := slices.IndexFunc(texts, doubt.MatchString); i >= 0 {
		return texts[i]
	}

	// A caption can also be about other entries, even at the same index.
	if !call.Known() || call.Open() || call.Since() != v.Now() {
		return ""
	}
	_, index, _ := entry.Position()
	from, to := narrate.StepBounds(v.Timeline(), v.Events()-1)
	caption := narrate.TellInstant(v.Timeline(), from, to)
	if strings.Contains(caption, fmt.Sprintf("entry %d was not committed yet, and may still be lost", index)) {
		return caption
	}
	return ""
}
