package narrate

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// successHeadline says how long a request took, and what took the longest.
func successHeadline(v replay.View, m replay.MachineView, what string, o replay.Outcome, path []latency.PathStretch) explainedHeadline {
	f := newHeadline(what + " took " + timeOf(m))
	//raftscope:covers userRequestKind
	//raftscope:except Exec UserRestore: the default has them
	switch m.Kind().Model() {
	case catalog.Read:
		return readAnswered(v, m, what, o.Result)
	case catalog.Transfer:
		return transferSucceeded(v, m)
	case catalog.ConfigChange:
		// Without a leader, the running nodes may only know an older configuration.
		now := v.Cluster()
		if own, _ := facts.AtEnd(v, m).Members(m.Node()); own != nil && now != nil && !slices.Equal(own.Voters, now.Voters) {
			f.More = listDoes(own.Voters, " was the only voter after it.", " were the voters after it.")
		} else if now != nil {
			f.More = listDoes(now.Voters, " is the only voter now.", " are the voters now.")
			if down := downOf(v, now.Voters); len(down) > 0 {
				f.Why = stillCount(down) + ": a majority is " + strconv.Itoa(election.Majority(len(now.Voters))) + " of " + human.Plural(len(now.Voters), "voter") + "."
			}
		}
	default:
		return tookFinding(v, m, what, o, path)
	}
	return f
}

// readResultWords says what a read got.
func readResultWords(result string) string {
	if result == catalog.ResultNone {
		return "found no value"
	}
	return "returned " + clipLabel(quoted(result))
}

func readAnswered(v replay.View, m replay.MachineView, what, result string) explainedHeadline {
	text := what + " " + readResultWords(result) + " after " + timeOf(m)
	f, missed := newHeadline(text), facts.MissedBy(v, m)
	switch stale := m.Text(catalog.AttrPath) == catalog.PathStale; {
	case stale && missed.Writes > 0:
		f.More = "This stale read missed " + missedWords(missed) + "."
		f.Why = JoinSentences(missedValue(m, missed), whyMissed(facts.AtEnd(v, m), m.Node(), missed.First), appliedLater(v, m, missed.Last))
	case stale:
		f.Why = "The client asked for a stale read. " + m.Node() + "'s data may be old."
	case missed.Earlier.Known():
		f.Text = "A stale read: " + text + ", although " + callName(missed.Earlier) + " was acknowledged before."
		f.Why = m.Node() + " answered as the leader, but had not applied that write."
	}
	return f
}

// notAwaited names the disks that a user has slowed down or holds, and that a write did not wait for.
func notAwaited(v replay.View, call replay.MachineView, entry *replay.Machine, path []latency.PathStretch) string {
	if entry == nil {
		return ""
	}
	then := facts.AtEnd(v, call)
	var slow, held []string
	for _, name := range then.Voters(call.Node()) {
		awaited := slices.ContainsFunc(path, func(s latency.PathStretch) bool { return s.Cause.Resource == latency.OnDisk && s.Cause.Node == name })
		switch fault := facts.SlowingFault(then.Newest(catalog.Append, name)); {
		case name == call.Node() || awaited:
		case fault.Held():
			held = append(held, name)
		case fault.Slows():
			slow = append(slow, name)
		}
	}

	var disks []string
	if len(slow) > 0 {
		disks = append(disks, possessive(slow)+human.Pick(len(slow), " slow disk", " slow disks"))
	}
	if len(held) > 0 {
		disks = append(disks, possessive(held)+human.Pick(len(held), " held disk", " held disks"))
	}
	return strings.Join(disks, " or ")
}

// errorHeadline describes a request whose client got an error. What happened to its entry is another
// matter.
func errorHeadline(v replay.View, m replay.MachineView, what string, o replay.Outcome) explainedHeadline {
	switch {
	case o.Fate == "" && facts.ErrorOf(v, m).Cause == facts.TransferFailed:
		return transferFailed(v, m, what, o.Told)
	case o.Fate == "":
		return newHeadline(what+" failed", JoinSentences(whyError(v, m, o.Told)))
	case o.Fate == replay.FateNeverStored:
		cause, next := whyError(v, m, o.Told)
		if blame.Explains(v, m) { // the reason has it
			cause = ""
		}
		return onlyFate(newHeadline(what+" failed. Nothing was stored", cause, next))
	}
	f := fateFinding(v, what, o)
	if o.Stored == catalog.StoredYes { // the error is the state machine's
		return f
	}
	if o.Fate == replay.FateApplied && facts.IsKind(m, catalog.Exec) && !facts.IsRetried(m) {
		f.Why = JoinSentences(f.Why, "A client that tries again may apply its write twice.")
	}
	return f
}

// fateFinding says what happened to the entry of a write that was not answered with ok.
func fateFinding(v replay.View, what string, o replay.Outcome) explainedHeadline {
	but := ", although the client got an error"
	if !o.Answered {
		but = ""
	}
	if o.Entry == nil {
		return newHeadline(what + " failed")
	}
	term, at, _ := o.Entry.Position()
	node, index := o.Entry.Node(), "entry "+itoa(at)
	own := v.CopyOn(node, o.Entry) // a restart makes a new machine for the entry
	switch o.Fate {
	case replay.FateApplied:
		if o.Stored == catalog.StoredYes {
			if e := v.Of(o.Entry); whyWrong(v, e) != "" {
				f := newHeadline(what + " is committed, but " + node + " " + hasApplied(v, e, "it"))
				f.Lead = afterWrongApply(v, e)
				return f
			}
			return newHeadline(what + " was applied, and the FSM returned an error" + stuck.ByUser(v, v.Of(o.Entry)))
		}
		return withRisk(v, newHeadline(what+" was applied"+but), o.Entry)
	case replay.FateCommitted:
		return onlyFate(newHeadline(what+" is committed"+but, commitMeans(v, o.Entry, "A majority has "+index+", so it cannot be lost.")))
	case replay.FateTruncated:
		if facts.IsTruncated(own) {
			return lostBecause(what, node+" removed its "+index)
		}
	case replay.FateUnknown:
		return onlyFate(newHeadline(what+" may have taken effect"+but, "The recordings do not show what became of "+index+" of term "+itoa(term)+"."))
	case replay.FateLost:
		return lostFinding(v, what, o.Entry)
	case replay.FateUndecided:
		f := newHeadline(what+" may still take effect"+but, "The request takes effect if a later leader commits "+index+" of term "+itoa(term)+". If not, it is lost.")
		switch p := facts.ProspectOf(v, o.Entry); p {
		case facts.WillTakeEffect:
			f = newHeadline(what+" will take effect"+but, human.Capital(index)+" "+prospectWords[p]+".")
		case facts.CannotTakeEffect:
			f = newHeadline(what+" "+prospectWords[p], whyNoEffect(v, o.Entry))
		}
		f.Where = whereStored(v, o.Entry)
		f.More = f.Where
		return onlyFate(f)
	}
	return lostBecause(what, "No log has its "+index+" anymore")
}

// lostBecause says that a request is lost, and in a second sentence what proves that.
func lostBecause(what, proof string) explainedHeadline {
	f := onlyFate(newHeadline(what + " is lost"))
	f.Text += " " + human.Sentence(proof)
	return f
}

// lostFinding says which committed entry conflicts with the one of a write, and which nodes still have the write's.
func lostFinding(v replay.View, what string, entry *replay.Machine) explainedHeadline {
	_, at, _ := entry.Position()
	instead := at
	if other := v.CommittedInstead(entry); other != nil {
		_, instead, _ = other.Position()
	}
	f := lostBecause(what, "Another entry "+itoa(instead)+" is committed")
	nodes := facts.AccountOf(v, entry).Where((*facts.EntryCopy).IsInLog)
	switch old := "the old entry " + itoa(instead); {
	case len(nodes) == 0:
	case instead == at:
		f.Why = listDoes(nodes, " still has ", " still have ") + old + "."
	default:
		f.Why = "On " + List(nodes) + ", entry " + itoa(at) + " comes after " + old + "."
	}
	return f
}
