package stuck

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// healed returns a sentence to append if the fault that made an operation fail has ended, or else "". Raft only finds out at its
// next attempt, which can be seconds away.
func (m moment) healed(op replay.MachineView) string {
	if !op.Known() {
		return ""
	}
	then, node := m.Timeline().At(op.BornEvent()), op.Node()
	if _, peer, ok := op.Ends(); ok {
		switch {
		case !then.Node(peer).Up && m.Node(peer).Up && m.records.Faults:
			return ". " + peer + " has started again since"
		case facts.AbsenceOf(then, node, peer).IsCut() && facts.AbsenceOf(m.View, node, peer) == facts.Present:
			return ". The link was cut, and has been healed since"
		}
		node = peer
	}
	wasFull, _ := then.BadDisk(node)
	if full, _ := m.BadDisk(node); wasFull && !full {
		return ". Its disk has been repaired since"
	}
	if rule := m.ruleOf(op); rule != "" && m.isCleared(rule, op) {
		return ". " + human.Capital(rule) + " has been cleared since"
	}
	return ""
}

// ruleOf returns the fault rule that has hit an operation, or the work that it caused on its receiver: "rule 1". It may be "".
func (m moment) ruleOf(op replay.MachineView) string {
	hit := []replay.MachineView{op}
	if arrived := facts.EffectAs(m.View, op, catalog.ArrivesAs); arrived.Known() {
		for l := range arrived.EffectsBack {
			if catalog.IsDisk(l.Machine.Kind().Model()) {
				hit = append(hit, m.Of(l.Machine))
			}
		}
	}
	if _, peer, ok := op.Ends(); ok { // it may have timed out behind earlier work
		hit = append(hit, facts.BlockerOf(m.after(op), peer).Root)
	}
	for _, op := range hit {
		if op.Known() && strings.HasPrefix(op.Fault().By, "rule ") {
			return op.Fault().By
		}
	}
	return ""
}

// isCleared reports whether a command has deleted a rule since an operation began.
func (m moment) isCleared(rule string, op replay.MachineView) bool {
	for _, at := range slices.Backward(m.Commands()) {
		if int(at) < op.BornEvent() {
			break
		}
		if c, ok := recorded.At(m.Timeline(), int(at)).Typed.(grammar.Clear); ok && (c.All || rule == "rule "+strconv.Itoa(c.Rule)) {
			return true
		}
	}
	return false
}

// backoff returns a sentence to append if the leader will not try a follower again for a while, or else "".
func (m moment) backoff(node string) string {
	if wait, ok := m.Waits(node); ok && !wait.Stuck {
		return ". " + m.leader + " backs off " + wait.Short(m.Now())
	}
	return ""
}
