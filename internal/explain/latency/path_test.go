package latency_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// addsUp checks that the path of each write has no gaps or overlaps, and returns the paths.
func addsUp(t *testing.T, v replay.View) (paths [][]latency.PathStretch) {
	t.Helper()
	for _, exec := range v.ByKind(catalog.Exec) {
		path, at := latency.Path(v, exec), exec.Born()
		for _, s := range path {
			if s.From != at || s.Took < 0 {
				t.Fatalf("%s: %s begins at %v and takes %v, the one before ends at %v", exec.Name(), s.Name(), s.From, s.Took, at)
			}
			at += s.Took
		}
		if _, took := v.Motion(v.Of(exec)); at-exec.Born() != took {
			t.Fatalf("%s took %v, its path %v", exec.Name(), took, at-exec.Born())
		}
		paths = append(paths, path)
	}
	return paths
}

func TestPathsAddUp(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"background", "clients", "lost-write"} {
		tl := scenariotest.Run(t, name)
		for i := range 4 {
			v := tl.At(tl.Events() * (i + 1) / 4)
			sameAsSurvey(t, v, addsUp(t, v))
		}
	}
}

// leaderRun returns a run of testdata/leader.
func leaderRun(t *testing.T, name string) replay.View {
	t.Helper()
	text, err := os.ReadFile("testdata/leader/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return scenariotest.Lines(t, string(text)).View()
}

// matches reports whether a text is like a pattern, in which # is a number that depends on the order of goroutines.
func matches(pattern, text string) bool {
	return regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(pattern), "#", `[\d.]+`) + "$").MatchString(text)
}

// TestLeaderWaits has each place on the leader where a write can wait.
func TestLeaderWaits(t *testing.T) {
	tier.SlowSweep(t)
	const last, main = 0, " for n2's main goroutine, which "
	for i, test := range []struct {
		scenario       string
		write          int
		name, sentence string
		opens          *sm.Kind
	}{
		{"apply-ch", last, "queue for n2's disk", "waited 5# ms" + main + "was writing entry 6 to a slow disk (rule 1)", catalog.Append},
		{"batch-apply-ch", last, "queue for n2's disk, held", "has waited # ms" + main + "is writing entry 6, held by rule 1", catalog.Append},
		{"own-disk", last, "n2's disk", "spent 5# ms on n2's disk, delayed by rule 1", catalog.Append},
		{"own-apply", last, "n2's FSM.Apply, held", "spent # ms in n2's FSM.Apply, held by rule 1", catalog.Entry},
		{"later-write", 1, "commit waits for n2's disk", "waited 5# ms" + main + "was writing the later entry 4 to a slow disk (rule 1)", catalog.Append},
		{"timeout-behind-full-queue", last, "queue for n2's full FSM queue, held",
			"waited 1.00 s" + main + "was blocked by the full FSM queue (fsmMutateCh, 128 batches), " +
				"behind n2's FSM.Apply of entry 4, held by rule 1", catalog.Entry},
		{"compaction", last, "n2's log compaction", "waited 8# ms for n2's compaction of entries 1 to 4 on a slow disk (rule 1)", catalog.Compact},
		{"queue-behind-compaction", last, "queue for n2's log compaction, held",
			"has waited # ms" + main + "is writing entry 6, behind n2's compaction of entries 1 to 4, held by rule 1", catalog.Compact},
		{"shared-disk", last, "n2's snapshot write", "waited 8# ms for n2's disk, which was writing a snapshot up to entry 5, delayed by rule 1", catalog.Snapshot},
		{"queue-behind-snapshot", last, "queue for n2's snapshot write, held",
			"has waited # ms" + main + "is writing entry 6 and waiting for n2's disk, which is writing a snapshot up to entry 5, held by rule 1", catalog.Snapshot},
		{"follower-snapshot", last, "n1's snapshot write", "waited 1# ms for n1's disk, which was writing a snapshot up to entry 5, delayed by rule 1", catalog.Snapshot},
		{"install-behind-snapshot", last, "sending waits for the offline node n3 or n1's restore of a snapshot",
			"waited # s for n1 to catch up by a snapshot, behind n1's main goroutine, which was installing a snapshot and waiting for n1's disk, " +
				"which was writing a snapshot up to entry 5, delayed by rule 1, or for the offline node n3", catalog.Snapshot},
		{"fsm-snapshot", last, "n2's FSM.Snapshot", "waited # ms for n2's FSM, which was in FSM.Snapshot", catalog.Snapshot},
		{"full-behind-fsm-snapshot", last, "queue for n1's full FSM queue",
			"has waited # ms for n1's main goroutine, which is blocked by the full FSM queue (fsmMutateCh, 128 batches), behind n1's FSM.Snapshot", catalog.Snapshot},
		{"meta", last, "queue for n2's disk", "waited 8# ms" + main + "was writing its term or vote to a slow disk (rule 1)", catalog.Meta},
		{"user-restore", last, "queue for n2's restore of a snapshot",
			"waited 8# ms" + main + "was restoring a backup, in FSM.Restore on a slow disk (rule 1)", catalog.Restore},
		{"restore-behind-apply", last, "queue for n2's FSM queue, held",
			"has waited # ms" + main + "is restoring a backup and waiting for n2's FSM, which is applying entry 6, held by rule 1", catalog.Entry},
		{"transfer", last, "executing", "spent # µs executing", catalog.Exec},
		{"config-change", last, "queue for n2's disk", "waited 5# ms" + main + "was writing entry 6 to a slow disk (rule 1)", catalog.Append},
		{"barrier", last, "barrier waits for n2's FSM queue",
			"waited 7# ms for its barrier, which was waiting for n2's FSM, which was applying entry 6, delayed by rule 1", catalog.Entry},
		{"other-keys", last, "waiting for earlier writes that read first, held",
			"has waited # ms for an earlier write (commands that read first run one at a time): " +
				"incr a, which is waiting for n2's write of entry 6, held by rule 1", catalog.Append},
		{"paused", last, "the frozen node n2", "waited 10# ms for the paused process of n2", nil},
		{"frozen", last, "queue for the frozen node n2, held", "has waited # ms" + main + "is writing entry 6, while n2 is frozen", catalog.Append},
	} {
		t.Run(test.scenario, func(t *testing.T) {
			tier.Sample(t, i)
			v := leaderRun(t, test.scenario)
			sameAsSurvey(t, v, addsUp(t, v))
			exec := v.LastExec()
			if test.write != last {
				exec = v.Exec(test.write)
			}
			s := latency.Longest(latency.Path(v, exec.Machine))
			var opens *sm.Kind
			if op := s.Operation(); op != nil {
				opens = op.Kind().Model()
			}
			if !matches(test.name, s.Name()) || !matches(test.sentence, s.Sentence()) || opens != test.opens {
				t.Errorf("got %q: %q, the right kind: %v\nexpected %q: %q", s.Name(), s.Sentence(), opens == test.opens, test.name, test.sentence)
			}
		})
	}
}

// sameAsSurvey checks that a Survey, which takes shortcuts, has the same time for each cause as the paths of finished writes.
func sameAsSurvey(t *testing.T, v replay.View, paths [][]latency.PathStretch) {
	t.Helper()
	for _, w := range surveyOf(v, len(paths)).Slowest {
		left := map[latency.Cause]sm.Time{}
		exec := v.Machine(w.ID).Machine
		path := paths[slices.Index(v.ByKind(catalog.Exec), exec)]
		if v.RetriedAs(exec).Known() {
			path = latency.CallPath(v, exec)
		}
		for _, s := range path {
			left[s.Cause] += s.Took
		}
		for _, wait := range w.Waits {
			left[wait.Cause] -= wait.Took
		}
		for c, took := range left {
			if took != 0 {
				t.Fatalf("%s: its path has %v more for %s than the survey", w.Name, took, c.Name())
			}
		}
	}
}

// TestSlowNamesCauses checks what slow prints for writes that wait for each other.
func TestSlowNamesCauses(t *testing.T) {
	tier.Slow(t)
	for name, lines := range map[string][]string{
		"commit-waits-for-disk": {`Writes waited for n1's (or n3's )?disk \(\d\d %\)`, `^commit waits for n1's disk +▆+ +\d+$`, `!waiting to commit`},
		"fsm-queue": {`^n2's FSM queue +·+ +2[78]\d$`, `^n2's FSM.Apply +▂+ +20$`,
			`^exec#\d+ waited 5\d\d ms for n2's FSM, which was applying entries 4 to 32\. See entry#\d+\.$`},
		"key-queue":    {`Writes waited for earlier writes on the key \(9\d %\)`, `^exec#\d+ waited \d+ ms for 99 earlier writes on the key\.$`},
		"group-commit": {`^exec#\d+ spent \d\d\d ms on n1's disk, most of it waiting for n\d's main goroutine, which was writing several batches\.`},
		"persist":      {`\A4 writes: all ok\. 3 calls of set warm 1 and set a 1 took .* to \d\d?\.\d+ ms`, `!snapshot write`},
		"single-voter": {`Writes waited for n1's disk \((9\d|100) %\)`, `^commit waits for n1's disk`, `!majority`},
	} {
		t.Run(name, func(t *testing.T) {
			v := leaderRun(t, name)
			paths := addsUp(t, v)
			sameAsSurvey(t, v, paths)
			slowSays(t, v, lines...)
			if longest := slices.MaxFunc(paths, func(a, b []latency.PathStretch) int { return len(a) - len(b) }); len(longest) > 18 {
				t.Errorf("a path has %d stretches", len(longest))
			}
		})
	}
}

// Without being asked, slow only adds the details that explain its worst period.
func TestSlowExplainsTheWorstPeriod(t *testing.T) {
	tier.Slow(t)
	const start, load = "cluster leader=n2\nrun until leader; ", "client rate=100 set=1 calls=100; advance 1s"
	for fault, want := range map[string]string{
		"":                          "an average write",
		"delay append n2 by=30ms; ": "each disk",
		"delay fsm n2 by=30ms; ":    "each FSM",
	} {
		text := surveyOf(scenariotest.Lines(t, start+fault+load).View(), 3).Text(health.ScreenOptions{Width: 80})
		for _, title := range []string{"an average write", "each disk", "each FSM"} {
			if strings.Contains(text, "\n"+title) != (title == want) {
				t.Errorf("%sexpected only %q:\n%s", fault, want, text)
			}
		}
	}
}

func TestNeverAnswered(t *testing.T) {
	// Raft picks between its queue and the shutdown at random, so it takes few of the 50.
	v := scenariotest.Lines(t, "cluster nodes=1\nrun until leader; write n1 set a 1 wait; hold fsm n1; client rate=100 set=1 calls=50; advance 1s\n"+
		"stop n1; advance 1s; clear 1; advance 5s").View()
	slowSays(t, v, `\A\d\d writes will never get a response: raft shut down with them in its queues at \d\.\d+ s\.`,
		`^51 writes: \d+ ok, \d\d never answered\.$`, `!unknown`)
	if !slices.ContainsFunc(surveyOf(v, 51).Slowest, func(w latency.ListedWrite) bool { return strings.HasSuffix(w.Label, " (never answered)") }) {
		t.Error("no label says that a write is never answered")
	}
}
