package traffic

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
)

// findings puts what stops all clients before what has hurt some, and that before what only weakens the cluster.
func (f *survey) findings() (all []string) {
	items := stuck.At(f.View)
	say := func(text string) {
		if text != "" {
			all = append(all, human.Clean(human.Sentence(text)))
		}
	}
	if b, ok := f.View.AppViolation(); ok {
		all = append(all, narrate.Violation(b))
	}
	if len(items) == 0 || items[0].Kind != stuck.Elections {
		say(f.noLeader())
	}
	if len(items) > 0 {
		say(items[0].Line)
	}
	say(f.outage())
	slow := f.slowWrites()
	say(slow)
	if len(items) == 0 {
		say(f.lag())
	}
	if slow == "" {
		say(f.slowestWrite())
	}
	if len(all) == 0 && f.Writes > 0 && !slices.ContainsFunc(f.Nodes, func(n Node) bool { return n.Unseen }) {
		say("The cluster keeps up, and no write has failed in the last " + lasting(Span))
	}
	if len(all) == 0 || f.Writes > 0 {
		say(f.rate())
	}
	return all
}

func (f *survey) rate() string {
	switch {
	case f.Writes > 0:
		return fmt.Sprintf(human.Pick(f.Writes, "%s a second takes %s", "%s a second take %s each"), human.Count(f.Writes, "write"), human.Duration(f.P50))
	case f.InFlight > 0:
		return human.Count(f.InFlight, "write") + human.Pick(f.InFlight, " is", " are") + " in flight"
	case f.Reads > 0:
		return "Clients send " + human.Count(f.Reads, "read") + " a second, and no writes"
	}
	return "Waiting for the next write"
}

// slowWrites names the cause if most writes are slower than before, or if it is evident. It looks at one write of each recent slot.
func (f *survey) slowWrites() string {
	var writes []latency.Traced
	for _, s := range slices.Backward(f.window.recent()) {
		if len(s.took) > 0 {
			writes = append(writes, latency.Traced{Exec: s.first.exec, Path: f.window.explain(f.View, s.first.exec).Path})
		}
	}
	switch blame := f.window.blame(f.View, writes); {
	case !blame.Known() || f.P50 == 0:
	case f.P50/2 >= f.Usual:
		return fmt.Sprintf("Writes have slowed from %s to %s, %s", human.Duration(f.Usual), human.Duration(f.P50), blame.Because())
	case blame.Evident && f.P99/slowAt < f.P50: // else these may be exceptions
		return fmt.Sprintf("Writes take %s, %s", human.Duration(f.P50), blame.Because())
	}
	return ""
}

func (f *survey) slowestWrite() string {
	if len(f.Slowest) == 0 {
		return ""
	}
	w := f.Slowest[0]
	if w.Open() || !f.IsSlow(w.Took) || w.Why.Unnamed() {
		return ""
	}
	return fmt.Sprintf("The slowest write took %s, mostly because of %s", human.Duration(w.Took), latency.CausesOf(f.View, latency.Traced{Exec: w.Machine, Path: w.Path}).Name())
}

// saturated is the share of the time from which a disk counts as the reason for a lag.
const saturated = 0.9

// lag describes the follower that is furthest behind, and whether the leader has a majority without those that lag.
func (f *survey) lag() string {
	v, leader := f.View, f.View.NewestLeader()
	var worst Node
	var lagging []string
	for _, n := range f.Nodes {
		slower := n.Busy >= saturated && f.Node(leader).Busy < saturated*3/4
		if n.Behind > 0 && v.Suffrage(n.Name) != replay.Outside && (!n.Up || slower || f.lags(n.Name, leader)) {
			if lagging = append(lagging, n.Name); n.Behind > worst.Behind {
				worst = n
			}
		}
	}
	if len(lagging) == 0 {
		return ""
	}
	text := human.Count(int(worst.Behind), "entry") + " behind"
	switch state := cmp.Or(narrate.Down(v, worst.NodeState), narrate.FaultOn(v, worst.NodeState)); {
	case state != "":
		text += " (" + state + ")"
	case worst.Busy >= saturated:
		text += " because of its disk"
	}
	if v.Quorum(leader).Majority(func(node string) bool { return !slices.Contains(lagging, node) }) {
		return worst.Name + " is " + text + ", but writes do not wait for it"
	}
	return worst.Name + " is " + text + ", and writes wait for the followers"
}

// lags reports whether a follower lacked entries that the leader had had for longer than two writes take. It must have at the
// start of the last two slots, so that the answer does not flicker.
func (f *survey) lags(node, leader string) bool {
	t, slots := f.View.Timeline(), f.window.slots
	for _, s := range slots[max(0, len(slots)-2):] {
		if t.AtTime(s.start-1).Node(node).Last >= t.AtTime(s.start-1-2*max(f.Usual, f.P50)).Node(leader).Last {
			return false
		}
	}
	return true
}
