package random

import (
	"math/rand/v2"
	"slices"
	"time"
)

// Virtual time that a trial waits for something that faults may prevent.
const (
	answer       = 3 * time.Second // for a command with wait; enough for a write or a transfer
	electionTime = 5 * time.Second // enough for most elections
)

// troubleEvents is after how many events a round injects no more faults. A long trial finds no more than a short one.
const troubleEvents = 5000

// play starts the cluster, and alternates between trouble and recovery. Most trials have one round.
func (t *trialRunner) play() {
	for _, cmd := range t.opt.first {
		t.do("%s", cmd)
	}
	if a := t.startAction(); a != nil && len(t.opt.first) == 0 {
		a.start(t)
	}
	t.do("run until leader")
	if t.opt.app != nil {
		t.fill()
	} else if t.oneIn(2) {
		t.write()
	}
	if t.opt.serves() {
		t.seekStaleReads()
	}
	for range pick(t.rnd, 1, 1, 1, 1, 1, 1, 1, 2) {
		if t.oneIn(10) {
			t.startClient()
		}
		t.trouble()
		t.settle()
	}
	t.checkUp()
	t.finishUpgrade()
	for _, finale := range t.finales {
		finale(t)
	}
	if t.lingers && !t.looping {
		t.linger()
	}
}

// trouble injects a few faults. They overlap, because only some are repaired in between.
func (t *trialRunner) trouble() {
	usable := slices.DeleteFunc(slices.Clone(t.actions), func(a *faultAction) bool { return a.do == nil })
	if len(usable) == 0 {
		return
	}
	eventsMax := t.view().Events() + troubleEvents
	for range pick(t.rnd, 2, 3, 3, 4, 6) {
		if t.looping || t.view().Events() > eventsMax {
			return
		}
		a := pick(t.rnd, usable...)
		if a.traps != 0 { // its occasions set it too
			a = pick(t.rnd, usable...)
		}
		t.act(a)
		t.continueUpgrade()
		t.interlude()
	}
}

// act runs an action. Sometimes it repeats it with the same choices, as an operator or a script would.
func (t *trialRunner) act(a *faultAction) {
	rnd, seed := t.rnd, t.rnd.Uint64()
	for range pick(rnd, 1, 1, 1, 1, 1, 1, 1, 2) {
		t.rnd = rand.New(rand.NewPCG(seed, 0))
		if a.do(t); a.traps != 0 || t.looping {
			break // the same rule again would add nothing
		}
	}
	t.rnd = rnd
}

// interlude lets the cluster work between two faults.
func (t *trialRunner) interlude() {
	if len(t.chores) > 0 && !t.looping && t.oneIn(3) {
		pick(t.rnd, t.chores...)(t)
	}
	for n := t.rnd.IntN(3); n > 0 && !t.looping; n-- {
		switch t.rnd.IntN(8) {
		case 0, 1, 2:
			t.write()
		case 3:
			t.until(electionTime, "leader")
		case 4:
			t.do("advance %s", t.pickWord("10ms", "100ms", "500ms", "1s", "3s"))
		case 5:
			t.read()
		default:
			if all := t.repairs(); len(all) > 0 {
				pick(t.rnd, all...)()
			}
		}
	}
}
