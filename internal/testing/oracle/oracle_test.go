package oracle

import (
	"go/build"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestImportsNothingOfRaftscope(t *testing.T) {
	pkg, err := build.ImportDir(".", 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range pkg.Imports {
		if strings.Contains(path, "raftscope") {
			t.Errorf("the oracle imports %s, so it could share a mistake with the product", path)
		}
	}
}

const lostView = `      1           3       x=1 stored  removed
 n1   t1 config  ~t2 x=1  ◆ disk write held
 n2   t1 config   t2 x=1  ✓ 3.00 ms   ○ still has it
 × set x 1 is lost. ─────── client  error: leadership lost
 Only n2 stored it. n1's disk write was held. n2 was cut
 off. n2 stepped down. n3 became leader.
                            state    0 ms
›n2  set x 1                failed
     ├ AppendEntries to n3  failed
 meanwhile
     n2 cut off from n3     active
────────────────────────────────────────────────────────────
`

const lostOutcome = `header
timeline
 set x 1 failed and was lost, after "hold append n1" and "cut n2 | n3".
────────────────────────────────────────────────────────────
 ◆ hold append n1
 ◆ cut n2 | n3
`

const fineView = `      x=1 so far
 n1   ● writing
 n2   ✓ applied 9.00 ms
 ✓ set x 1 is committed. ─────── client  ok
   It took 9.00 ms.
                            state    0 ms
›n2  set x 1                done
 n1  └ disk write           held
─ ✓ sent ───────────────────────────────────────────────────
`

var success = Control{{{applied, answerOK, 9 * time.Millisecond}}}

func command(line string) Event { return Event{Type: "command", Text: line} }

// trialWith returns a trial in which n2 has stored a write, and n1's disk write is held.
func trialWith(view, outcome string, then ...Event) *Trial {
	t := &Trial{Looks: []Look{{Screen: view, Subject: "exec#1", Selected: "exec#1"}}, Outcome: outcome, Clean: success, Faults: []Fault{{Line: "hold append n1"}}}
	t.IsSlow = func(took, usual time.Duration) bool { return took > usual }
	t.Looks[0].Headline = ReadView(view).lead
	t.add(
		Event{Type: "born", Node: "n2", Kind: "exec", Machine: "exec#1", Label: "set x 1"},
		Event{Type: "born", Node: "n2", Kind: "entry", Machine: "entry#2", Subject: "2/3", Label: "set x=1", To: "created"},
		Event{Type: "moved", Node: "n2", Kind: "entry", Machine: "entry#2", To: "stored", At: 3 * time.Millisecond},
		command("hold append n1"),
		Event{Type: "born", Node: "n1", Kind: "entry", Machine: "entry#3", Subject: "2/3", Label: "set x=1", To: "created"},
		Event{Type: "born", Node: "n1", Kind: "append", Machine: "append#4", Subject: "3..3"},
		Event{Machine: "append#4", Key: "fault", Value: "held by rule 1"},
		Event{Machine: "append#4", Key: "held-by", Value: "rule 1"},
	)
	return t.add(then...)
}

func fineTrial() *Trial {
	return trialWith(fineView, "\n\n set x 1 took 9.00 ms.",
		Event{Type: "moved", Node: "n2", Kind: "entry", Machine: "entry#2", To: "APPLIED", At: 9 * time.Millisecond},
		Event{Type: "moved", Kind: "exec", Machine: "exec#1", To: "DONE", At: 9 * time.Millisecond},
	)
}

// lostTrial needs both of its faults.
func lostTrial() *Trial {
	t := trialWith(lostView, lostOutcome,
		command("cut n2 | n3"),
		Event{Type: "moved", Node: "n2", Kind: "node", From: "leader", To: "follower", At: time.Second},
		Event{Type: "failed", Kind: "exec", Machine: "exec#1", To: "FAILED", Reason: "leadership lost", At: time.Second},
		Event{Type: "moved", Node: "n3", Kind: "node", From: "candidate", To: "leader", At: 2 * time.Second},
		Event{Type: "born", Node: "n3", Kind: "entry", Machine: "entry#5", Subject: "3/3", To: "committed", At: 2 * time.Second},
	)
	t.Faults = []Fault{{"hold append n1", success}, {"cut n2 | n3", success}}
	return t
}

// truncatedTrial has two failed truncations on n2, and the cursor on their row.
func truncatedTrial() *Trial {
	t := lostTrial().replace("›", " ", " meanwhile", "›    └ removes entry 3      failed 2x\n meanwhile")
	t.Looks[0].Selected = "truncate#6"
	return t.add(
		Event{Type: "born", Node: "n2", Kind: "truncate", Machine: "truncate#6", Subject: "3..4"},
		Event{Type: "born", Node: "n2", Kind: "truncate", Machine: "truncate#7", Subject: "3..4"},
	)
}

// spoiledTrial has wrong data on n3 and n4, and says so.
func spoiledTrial() *Trial {
	t := fineTrial().replace("ms.", "ms. n3 and n4 have wrong data.")
	for _, node := range []string{"n3", "n4"} {
		t.add(
			Event{Type: "born", Node: node, Kind: "entry", Machine: node, Subject: "2/3", Label: "set x=1"},
			Event{Machine: node, Key: "fault", Value: "corrupted"},
			Event{Type: "moved", Node: node, Kind: "entry", Machine: node, To: "APPLIED"},
		)
	}
	return t
}

// cachedTrial has the only copy in n2's cache.
func cachedTrial() *Trial {
	t := fineTrial().replace("✓ applied 9.00 ms", "° cached 3.00 ms  °t2 x=1", " n1  └", "     ├ entry 3 cached       applied\n n1  └")
	t.Events = slices.Insert(t.Events, 0, Event{Type: "note", Text: "n2 stops syncing"})
	return t.add()
}

// forgottenTrial has lost that copy.
func forgottenTrial() *Trial {
	t := cachedTrial().add(Event{Type: "command", Text: "crash n2 power", At: 20 * time.Millisecond})
	t.Faults = []Fault{{Line: "crash n2 power"}}
	return t.replace(
		"° cached 3.00 ms  °t2 x=1", "× power cut 20.0 ms", "cached       applied", "             lost",
		"is committed", "is lost", "It took 9.00 ms.", "n2 stopped syncing. n2 lost power.",
	)
}

func (t *Trial) add(events ...Event) *Trial {
	t.Events = append(t.Events, events...)
	t.Looks[0].Events = len(t.Events)
	return t
}

// replace changes both screens.
func (t *Trial) replace(oldNew ...string) *Trial {
	r := strings.NewReplacer(oldNew...)
	t.Looks[0].Screen = r.Replace(t.Looks[0].Screen)
	t.Looks[0].Headline = ReadView(t.Looks[0].Screen).lead
	t.Outcome = r.Replace(t.Outcome)
	return t
}

// withReason adds a reason. All sentences on the screens of these trials count as the headline.
func (t *Trial) withReason(reason string) *Trial {
	t.Looks[0].Reasons = []string{reason}
	return t
}

func TestTrueScreensPass(t *testing.T) {
	for trial, isMaterial := range map[*Trial]bool{
		fineTrial(): false, lostTrial(): true, spoiledTrial(): true, truncatedTrial(): true,
		cachedTrial(): false, forgottenTrial(): true,
	} {
		if score := Judge(trial); len(score.Findings) > 0 || score.Material != isMaterial {
			t.Errorf("got %+v for\n%s", score, trial.Looks[0].Screen)
		}
	}
}

// A row may lack its state, and a cell may name what is in the way. Neither passes without its events.
func TestOptionalWordsNeedProof(t *testing.T) {
	forged := []*Trial{lostTrial().replace("n2 cut off from n3     active", "n2 cut off from n3")}
	for _, words := range []string{
		"leader backs off", "behind a request", "leader is stuck", "unreadable entry", "changed variable", "batch too large",
		"FSM queue full", "needs a snapshot",
	} {
		forged = append(forged, lostTrial().replace("◆ disk write held", "✗ "+words))
	}

	for _, trial := range forged {
		if len(Judge(trial).Findings) == 0 {
			t.Errorf("the oracle accepts:\n%s", trial.Looks[0].Screen)
		}
	}
}

// Each check rejects a true screen after one change.
func TestChecks(t *testing.T) {
	const resend = "     ├ AppendEntries to n3  failed\n"
	replaced := lostTrial()
	replaced.Looks[0].Subject = "election#9"
	rewound := lostTrial().add(command("note plan: cut n2 | n3 ; crash n1 ; restart n1"))
	rewound.IsRewound = true

	rejected := map[string]*Trial{
		"no cursor":                         lostTrial().replace("›", " "),
		"empty heading":                     lostTrial().replace("n2 cut off from n3     active", ""),
		"raw syntax in prose":               lostTrial().replace("n1's disk write", "append#4"),
		"wrong holders on the board":        lostTrial().replace("~", " "),
		"failed write is not the subject":   replaced,
		"reason after the cluster's report": lostTrial().replace("Only n2", "Stuck: n2 is behind. Only n2"),
		"sentence for each node":            lostTrial().replace("n2 stepped down.", "n1 was frozen. n3 was frozen."),
		"wrong side is cut off":             lostTrial().replace("n2 was cut", "n1 was cut"),
		"wrong fate":                        lostTrial().replace("is lost", "was applied"),
		"no verdict":                        lostTrial().replace("is lost", "has failed"),
		"broken promise":                    lostTrial().replace("is lost", "will take effect"),
		"wrong answer":                      fineTrial().replace("client  ok", "client  no response yet"),
		"wrong time":                        fineTrial().replace("9.00", "9.50"),
		"wrong copies":                      lostTrial().replace("Only n2", "Only n1 and n2"),
		"wrong data not said":               spoiledTrial().replace(" and n4", ""),
		"reason in the wrong order":         lostTrial().replace("n2 stepped down. n3 became leader.", "n3 became leader. n2 stepped down."),
		"cause not in prose":                lostTrial().replace("was held", "was…", "was cut", "was…"),
		"cause nowhere on the screen":       lostTrial().replace("held", "", "cut", ""),
		"fault of a pair not in prose":      lostTrial().replace("was held", "was…"),
		"crash of a plan not in prose":      rewound,
		"rewind needs more than a cut":      rewound,
		"harmless fault blamed":             fineTrial().replace("ms.", "ms, because n1 was held."),
		"resends fill the tree":             lostTrial().replace(resend, resend+resend+"     └ AppendEntries to n3 refused failed\n"),
		"held operation has no row":         fineTrial().replace(" n1  └", "     └"),
		"truncation has no row":             truncatedTrial().replace("failed 2x", "failed"),
		"cursor is not on the selection":    truncatedTrial().replace("›    └", "     └", " n2  set", "›n2  set"),
		"row of an unknown fault":           lostTrial().replace("off from n3", "off from n1"),
		"wrong state of a fault":            lostTrial().add(command("heal")),

		"reason has an unknown form": lostTrial().withReason("Entry 3 still ended up on n2."),
		"reason has no proof":        lostTrial().withReason("n3 was frozen."),
		"fault after the harm":       lostTrial().add(Event{Type: "command", Text: "freeze n3", At: time.Minute}).withReason("n3 was frozen."),

		"no table":                      fineTrial().replace("so far", ""),
		"wrong time in the table":       lostTrial().replace("3.00", "2.90"),
		"table lacks a milestone":       fineTrial().replace("applied 9.00", "stored 3.00"),
		"table has words without proof": lostTrial().replace("◆ disk write held", "✗ never arrived: cut link"),
		"table does not say why":        lostTrial().replace("◆ disk write held", "○"),

		"wrong durability in the table":     cachedTrial().replace("° cached 3.00", "✓ applied 9.00"),
		"safe without a durable majority":   cachedTrial().replace("✓ sent", "✓ safe"),
		"wrong cached entries on the board": cachedTrial().replace("°t2", " t2"),
		"wrong cached copies in the tree":   cachedTrial().replace("applied", "applied ✓"),
		"wrong lost copies in the tree":     forgottenTrial().replace("  lost", "  applied"),
		"lost copy not in prose":            forgottenTrial().replace("n2 stopped syncing.", ""),
		"nosync blamed without a loss":      cachedTrial().replace("ms.", "ms. n2 stopped syncing."),

		"outcome: wrong fate":                lostTrial().replace("was lost", "was never stored"),
		"outcome: cause not named":           lostTrial().replace(`, after "hold append n1" and "cut n2 | n3"`, ""),
		"outcome: fault of a pair not named": lostTrial().replace(` and "cut n2 | n3"`, ""),
		"outcome: harmless fault blamed":     fineTrial().replace("ms.", `ms, after "hold append n1".`),
		"outcome: wrong data not said":       spoiledTrial().replace(" and n4", ""),
	}

	for _, c := range slices.Concat(screenChecks, writeChecks, reasonChecks, tableChecks, rowChecks, powerChecks, outcomeChecks) {
		t.Run(c.name, func(t *testing.T) {
			trial, ok := rejected[c.name]
			if !ok {
				t.Fatal("the check has no case")
			}
			if found := Judge(trial).Findings; !slices.ContainsFunc(found, func(f Finding) bool { return f.Check == c.name }) {
				t.Errorf("the findings are %v", found)
			}
		})
	}
}

func TestOnlyTheOutcomeMayOmitAFaultAfterTheError(t *testing.T) {
	for at, want := range map[time.Duration]int{time.Second: 2, time.Second + 1: 1} {
		trial := lostTrial().add(Event{Type: "command", Text: "freeze n3", At: at})
		trial.Faults = []Fault{{"hold append n1", success}, {"freeze n3", success}}

		found := slices.DeleteFunc(Judge(trial).Findings, func(f Finding) bool { return f.Detail != "freeze n3" })
		if len(found) != want {
			t.Errorf("with a fault at %v, the findings are %v, want %d", at, found, want)
		}
	}
}

func TestNeverNeedsALostWrite(t *testing.T) {
	for words, isTrue := range map[string]bool{"not sent": true, "never sent": false} {
		trial := fineTrial().replace(" n1   ●", " n3   ○ "+words+"\n n1   ●")
		if found := JudgeTables(&trial.Run); (len(found) == 0) != isTrue {
			t.Errorf("%s: the findings are %v", words, found)
		}
	}
}

func TestOnlyAShiftInTimingIsExempt(t *testing.T) {
	for _, test := range []struct {
		fault, node, kind string // the last two describe an operation that follows the fault
		isHit, isExempt   bool
	}{
		{"delay disk n3 by=1us", "n3", "meta", true, true},
		{"delay disk n3 by=20ms", "n3", "meta", true, false},
		{"delay disk n3 by=20ms", "n1", "meta", false, true},
		{"delay fsm n3 by=20ms", "n3", "entry", true, true},
		{"delay fsm n2 by=20ms", "n2", "entry", true, false},
		{"timeout n3", "n3", "prevote-rpc", false, true},
		{"timeout n3", "n3", "vote-rpc", false, false},
		{"crash n3", "n1", "meta", false, false},
	} {
		trial := lostTrial().add(command(test.fault), Event{Type: "born", Node: test.node, Kind: test.kind, Machine: "op#9"})
		trial.Faults[0].Line = test.fault
		if test.isHit {
			trial.add(Event{Machine: "op#9", Key: "fault", Value: "delayed by rule 2"})
		}

		score := Judge(trial)
		if slices.Contains(score.Shifts, test.fault) != test.isExempt || (len(score.Findings) == 0) != test.isExempt {
			t.Errorf("%+v: got %+v", test, score)
		}
	}
}

func TestCachedCopyDoesNotCountAsStored(t *testing.T) {
	for words, wantsCache := range map[string]bool{"1 node has stored it": false, "1 node has cached it": true} {
		for _, isCached := range []bool{false, true} {
			trial := lostTrial().replace("Only n2 stored it", words)
			if isCached {
				trial.Events = slices.Insert(trial.Events, 0, Event{Type: "note", Text: "n2 stops syncing"})
				trial.Looks[0].Events++
			}

			isWrong := slices.ContainsFunc(Judge(trial).Findings, func(f Finding) bool { return f.Check == "wrong copies" })
			if isWrong != (isCached != wantsCache) {
				t.Errorf("%q of a copy that is cached (%t): the oracle objects (%t)", words, isCached, isWrong)
			}
		}
	}
}
