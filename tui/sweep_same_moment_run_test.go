package tui

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/oracle"
)

// wayRun is a seeded run with load and two faults. Each fault meets a typed write, and ends after a few seconds.
type wayRun struct {
	cluster string
	moments []wayMoment
	file    string // a recording of all of it, without an index
}

// wayEnd follows the last moment, so that this one has a future too.
const wayEnd = "advance 500ms"

// wayMoment is a moment that is read in every way.
type wayMoment struct {
	lines  []string // that lead here from the moment before. The first one waits, so that a time names each moment
	at     time.Duration
	writes []uint64 // to open, by their ordinals
	file   string   // a recording that ends here
	isLast bool
}

// wayForms returns each form of fault that the matrix has, the harmful ones first.
func wayForms(t *testing.T) []string {
	var forms []string
	for _, step := range baseSetup.readSteps(t) {
		for _, f := range step.faults {
			forms = append(forms, formOfFault(f.line))
		}
	}
	slices.Sort(forms)

	first := []string{formOfFault("cut n1 | n2"), formOfFault("crash n1 power"), formOfFault("fail append n1 with=EIO count=1"), truncateByKeys}
	forms = slices.DeleteFunc(slices.Compact(forms), func(form string) bool { return slices.Contains(first, form) })
	return append(first, forms...)
}

// clusterFaults are rare in the matrix or missing there, so half of all runs have one as their second fault.
var clusterFaults = []string{
	"crash all power for=500ms", "add voter n9", "remove follower", "remove leader", "cut leader for=2s", "crash leader for=1s",
	"write leader set big 1 size=100KB x20", "crash all ; recover n1 peers=n1 ; start n1",
}

// wayAuthor makes up a run while it plays it, because the possible faults depend on the moment.
type wayAuthor struct {
	*cockpit
	chance *rand.Rand
	made   wayRun
	lines  []string // since the last moment
}

// newWayRun returns a run whose first fault has a given form. The seed decides all else.
func newWayRun(t *testing.T, seed int, form string) wayRun {
	a := wayAuthor{chance: rand.New(rand.NewPCG(uint64(seed), 0))}
	snapshots := a.oneOf("", "SnapshotInterval=1s SnapshotThreshold=10 TrailingLogs=5")
	a.made.cluster = fmt.Sprintf("cluster seed=%d nodes=%s %s", seed, a.oneOf("3", "3", "3", "3", "5", "7"), snapshots)
	a.cockpit = a.made.start(t)

	if strings.Contains(form, "power") || a.chance.IntN(3) == 0 && !strings.Contains(form, "nosync") {
		a.enter("disk all nosync flush=2s")
	}
	a.enter(fmt.Sprintf("client rate=%d set=1 %s", *wayRate, a.oneOf("", "retry=on")))
	a.enter("advance 1s")

	first := a.episode(func() string { return a.faultOfForm(form) })
	second := a.episode(a.anyFault)
	a.enter("advance 1ms", "client stop", "advance 4s")
	a.mark(append(first, second...)...)
	a.made.moments[len(a.made.moments)-1].isLast = true

	a.enter(wayEnd)
	a.made.file = a.record()
	return a.made
}

func (r wayRun) start(t *testing.T) *cockpit {
	return liveCockpit(t, r.cluster, wayWidth, wayHeight, "run until leader", "advance 200ms")
}

func (a *wayAuthor) oneOf(all ...string) string { return all[a.chance.IntN(len(all))] }

// enter ignores refusals. They repeat in each way.
func (a *wayAuthor) enter(lines ...string) {
	for _, line := range lines {
		a.command(line)
		a.closeDialogs()
	}
	a.lines = append(a.lines, lines...)
}

func (a *wayAuthor) mark(writes ...uint64) {
	m := wayMoment{lines: a.lines, at: time.Duration(a.at().Now()), writes: writes, file: a.record()}
	a.t.Logf("moment %d at %v: %s", len(a.made.moments), m.at, strings.Join(m.lines, " ; "))

	a.made.moments = append(a.made.moments, m)
	a.lines = nil
}

// episode writes, injects a fault, and ends it. It returns that write, and one from the time of the fault.
func (a *wayAuthor) episode(fault func() string) (writes []uint64) {
	a.enter("advance 1ms", "write leader set x 1")
	typed := a.at().Calls()

	line := fault()
	a.enter(line, "advance "+a.oneOf("2ms", "40ms", "400ms"))
	a.mark(typed)

	a.enter("advance 300ms")
	during := a.at().Calls()
	a.enter("advance 3s")
	a.mark(typed, during)

	a.enter("advance 1ms")
	a.endFault(line)
	a.enter("advance 3s")
	return []uint64{typed, during}
}

func (a *wayAuthor) endFault(line string) {
	for command := range strings.SplitSeq(line, " ; ") {
		if end := oracle.EndOf(command); end != "" {
			a.enter(end)
		}
	}
	for _, node := range a.at().Roster() {
		if !a.at().Node(node).Up {
			a.enter("restart " + node)
		}
	}
}

// faultOfForm steps until such a fault is possible. It prefers one that harms the write.
func (a *wayAuthor) faultOfForm(form string) string {
	if form == truncateByKeys {
		return form
	}

	const stepsMax = 300
	a.enter(fmt.Sprint("step ", 1+a.chance.IntN(5)))
	for range stepsMax {
		faults := slices.DeleteFunc(readStep(a.cockpit).faults, func(f matrixFault) bool { return formOfFault(f.line) != form })
		if len(faults) > 0 {
			return a.likelySevere(faults)
		}
		a.enter("step 1")
	}
	a.t.Fatalf("no step has a fault like %q", form)
	return ""
}

func (a *wayAuthor) anyFault() string {
	a.enter(fmt.Sprint("step ", 1+a.chance.IntN(9)))
	if a.at().Leader() == "" || a.chance.IntN(2) == 0 {
		return a.oneOf(clusterFaults...)
	}
	return a.likelySevere(readStep(a.cockpit).faults)
}

func (a *wayAuthor) likelySevere(faults []matrixFault) string {
	if f := faults[a.chance.IntN(len(faults))]; f.isSevere {
		return f.line
	}
	return faults[a.chance.IntN(len(faults))].line
}

// record saves the run so far, and returns its path. All recordings have the same name, because commands print it.
func (c *cockpit) record() string {
	file := filepath.Join(c.t.TempDir(), ownFile)
	c.command("save " + file)
	c.isFine()
	return file
}
