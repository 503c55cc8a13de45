package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeRecoveries describes calls of RecoverCluster. One clause covers all that they do.
func (s *scene) describeRecoveries() {
	s.find(catalog.Node, "", "", func(c *change) {
		if !c.m.IsRecovery() {
			return
		}
		for _, o := range s.changes {
			o.described = o.described || o.node == c.node && o.m.Life() == c.m.Life()
		}
		s.say(rankLife, recoveryLine(s.t, c.m))
	})
}

// recoveryLine says what RecoverCluster did in a life of a node.
func recoveryLine(t *replay.Timeline, life replay.MachineView) string {
	r, ok := t.RecoveryOf(life.Machine)
	if !ok {
		return life.Node() + " is recovered"
	}
	text := life.Node() + " is recovered with " + recoveredVoters(r) + ": " + recoveredLog(r)
	if cost := recoveryCost(life.Node(), r); cost != "" {
		text += ". " + cost
	}
	return text
}

func recoveredVoters(r replay.Recovery) string {
	return list(r.Members.Voters) + human.Pick(len(r.Members.Voters), " as the only voter", " as voters")
}

func recoveredLog(r replay.Recovery) string {
	if r.Last.Index == 0 {
		return "it has no entries, so its new snapshot only names the voters"
	}
	return "a snapshot up to entry " + itoa(r.Last.Index) + " replaces its whole log"
}

// recoveryCost says what a recovery commits and what it lacks, without the last period. It is "" if that is nothing.
func recoveryCost(node string, r replay.Recovery) (text string) {
	then := func(sentence string) {
		if text != "" {
			text += ". "
		}
		text += sentence
	}
	if c := r.Commits; c.First > 0 {
		then("That commits " + c.Entries() + ", which raft was not known to have committed")
	}
	if c := r.Lacks; c.First > 0 {
		then(node + " lacks the committed " + c.Entries())
	}
	if !slices.Contains(r.Members.Voters, node) {
		then(node + " itself is not a voter, so it starts no election")
	}
	return text
}

// recoveryFinding describes a life in which a node was recovered.
func recoveryFinding(v replay.View, life replay.MachineView) finding {
	r, ok := v.Timeline().RecoveryOf(life.Machine)
	if !ok {
		return found(life.Node()+" was recovered", "")
	}
	f := found(life.Node()+" was recovered with "+recoveredVoters(r), human.Sentence(human.Capital(recoveredLog(r)))+" RecoverCluster applies every entry, committed or not.")
	if cost := recoveryCost(life.Node(), r); cost != "" {
		f.More = human.Sentence(cost)
	}
	return f
}

// lostInRecovery describes a committed write that no member has since a recovery. ok is false for other writes.
func lostInRecovery(v replay.View, what string, o replay.Outcome) (f finding, ok bool) {
	r := v.LostInRecovery(o.Entry)
	if r == nil {
		return f, false
	}
	_, index, _ := o.Entry.Position()
	text := what + " is lost"
	if o.Told == catalog.ToldOK {
		text += ", although the client was told ok"
	}
	return found(text, "Entry "+itoa(index)+" was committed. But since the recovery of "+r.Node()+", no member of the cluster has it."), true
}
