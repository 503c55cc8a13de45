package scenario

import (
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/engine/app/nodedir"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

// The stories in which a node crashes at a disk operation. In all of them, n3 leads first.
const (
	settled  = "run until leader n3\nwrite n3 set x 0 wait\nrun until commit all >= 3\nrun until idle\n"
	diverged = settled + "cut n3 | n1 n2\nwrite n3 set a 1\nwrite n3 set b 2\nrun until state n3 follower\nrun until leader\nwrite leader set x 1 wait\n"
	lagging  = settled + "cut n1 | n2 n3\nwrite n3 set a 1 x9 wait\nsnapshot n3\nrun until compact@n3 DONE\nwrite n3 set b 2 wait\n"
	stopped  = settled + "stop n1\nrun until state n1 STOPPED\n"
)

// diskOperations lists how to make a node begin each kind of disk operation.
var diskOperations = []struct {
	name, options, story string
	trigger              string // the commands that lead to the operation
	kind, state, node    string
}{
	{"leader appends", "", settled, "write n3 set y 1", "append", "writing", "n3"},
	{"follower appends", "", settled + "cut n1 | n3\nwrite n3 set y 1 x3 wait\n", "heal", "append", "writing", "n1"},
	{"configuration", "", settled, "remove n1", "append", "writing", "n3"},
	{"truncation", "", diverged, "heal", "truncate", "deleting", "n3"},
	{"background truncation", "disk-mode=pipelined", diverged, "heal", "truncate", "deleting", "n3"},
	{"compaction", "TrailingLogs=1", settled, "snapshot n1", "compact", "deleting", "n1"},
	{"term", "", settled, "transfer n1", "meta", "writing", "n2"},
	{"term of a candidate", "", settled, "transfer n1", "meta", "writing", "n1"},
	{"snapshot", "", settled, "snapshot n1", "snapshot", "writing", "n1"},
	{"installed snapshot", "TrailingLogs=1", lagging, "heal", "snapshot", "writing", "n1"},
	{"restore", "TrailingLogs=1", lagging, "heal", "restore", "writing", "n1"},
	{"append without raft", "disk-mode=pipelined", stopped, "disk-queue n1 append 3", "append", "writing", "n1"},
	{"truncation without raft", "disk-mode=pipelined", stopped, "disk-queue n1 truncate from=3", "truncate", "deleting", "n1"},
}

// A node that crashed at a disk operation shows what its files hold, and the sentences are complete.
func TestCrashAtDiskOperation(t *testing.T) {
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	for i, op := range diskOperations {
		begun := op.trigger + "\nrun until count " + op.kind + " " + op.node + " " + op.state + " >= 1\n"
		for j, when := range []string{"before", "after"} {
			for by, crash := range map[string]string{
				"rule":    "crash " + op.kind + " " + op.node + " " + when + " count=1\n" + op.trigger,
				"command": begun + "crash " + op.kind + "@" + op.node + " " + when,
			} {
				t.Run(op.name+"/"+when+"/"+by, func(t *testing.T) {
					tier.Sample(t, i+2*j)
					t.Parallel()
					s := play(t, parseText(t, "cluster seed=2 "+op.options+"\n"+op.story+crash+"\nrun until state "+op.node+" CRASHED\nadvance 10ms"))
					if op.kind != "restore" { // a leader's snapshot is only shown once it is restored
						sameFiles(t, s, op.node)
					}
					for _, line := range []string{"restart " + op.node, "advance 2s"} {
						if err := s.Do(enginetest.Commands(t, line)[0]); err != nil {
							t.Fatal(err)
						}
					}
					checkSentences(t, s.Timeline())
					if n := s.Timeline().View().CountBroken(""); n > 0 {
						t.Errorf("%d rules are broken", n)
					}
					want := "crashes right " + when + " its disk is done with"
					if got := crashSentence(s.Timeline()); !strings.Contains(got, want) {
						t.Errorf("the sentence is %q, want %q in it", got, want)
					}
				})
			}
		}
	}
}

// Raft panics if it gets an error for its term, even if the disk has written it.
func TestPanicAfterStoredTerm(t *testing.T) {
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	s := play(t, parseText(t, "cluster seed=2\n"+settled+"fail current-term n2 after\ntransfer n1\nrun until state n2 CRASHED\nadvance 10ms"))
	sameFiles(t, s, "n2")
}

// A write that only the disk of a crashed node has can still be committed.
func TestFateAfterCrashAtAppend(t *testing.T) {
	for when, conditions := range map[string][]string{
		"before": {"fate exec@2 never-stored", "last n1 = 3"},
		"after":  {"fate exec@2 undecided", "last n1 = 4"},
	} {
		s := play(t, parseText(t, "cluster nodes=1\nrun until leader\nwrite n1 set x 0 wait\ncrash append n1 "+when+"\nwrite n1 set y 1\nrun until state n1 CRASHED"))
		enginetest.Expect(t, s.Timeline(), conditions...)
	}
}

func TestEmptyClause(t *testing.T) {
	for text, want := range map[string]bool{
		"n2 crashes; n2's write of entry 3: ; the client is told": true,
		"n2's write of entry 3: ":                                 true,
		"; it is held":                                            true,
		"n2, , crashes":                                           true,
		"n2 crashes (because: )":                                  true,
		"n2 has applied entry 4 (set s3=c1-15,)":                  false,
		"n2, a follower, crashes: entry 3 is lost (EIO); n1 wins": false,
	} {
		if got := emptyClause.MatchString(text); got != want {
			t.Errorf("%q has an empty clause: %t, want %t", text, got, want)
		}
	}
}

// sameFiles compares the log, the last entry, the snapshot and the term of a node that is down with
// its files.
func sameFiles(t *testing.T, s *engine.Session, node string) {
	t.Helper()
	dir, view := filepath.Join(s.Status().Dir, node), s.Timeline().View()
	for _, d := range differences(enginetest.StoredLogs(t, filepath.Join(dir, nodedir.Database)), view.Log(node)) {
		t.Error(d)
	}
	db, err := nodedir.Unsynced.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	shown := view.Node(node)
	if last, term, err := nodedir.LastEntry(db, dir); err != nil || shown.Last != last || shown.LastTerm != term {
		t.Errorf("the last entry is shown as %d/%d, the files have %d/%d (%v)", shown.LastTerm, shown.Last, term, last, err)
	}
	if index, _, err := nodedir.NewestSnapshot(dir); err != nil || shown.Snapshot != index {
		t.Errorf("the snapshot is shown up to entry %d, the files have one up to %d (%v)", shown.Snapshot, index, err)
	}
	if term, err := nodedir.Term(db, nodedir.KeyTerm); err != nil || shown.Term != term {
		t.Errorf("the term is shown as %d, the database has %d (%v)", shown.Term, term, err)
	}
}

// crashSentence returns the first sentence that describes a crash.
func crashSentence(tl *replay.Timeline) string {
	for from, to := 0, 0; from < tl.Events(); from = to {
		_, to = narrate.StepBounds(tl, from)
		for part := range narrate.InstantParts(tl, from, to) {
			if text := narrate.TellInstant(tl, part.From, part.To); strings.Contains(text, ", crashes") {
				return text
			}
		}
	}
	return ""
}
