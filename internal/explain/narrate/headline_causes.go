package narrate

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file puts the critical path of a write into its headline. The words for the causes are those of package latency.

// A headline names a blocker if it cost blockedMin, and one part in blockedShare of the write.
const (
	blockedMin   = sm.Time(1e6)
	blockedShare = 3
)

// blocker returns the longest cause of a path among those whose waits, faults or bytes matter. ok is false if there is none.
func blocker(path []latency.PathStretch) (most latency.CauseTotal, ok bool) {
	var took, blocked sm.Time
	for _, s := range path {
		if took += s.Took; s.HasReason() {
			blocked += s.Took
		}
	}
	least := max(blockedMin, took/blockedShare)
	if blocked < least {
		return most, false
	}
	for _, t := range latency.Totals(path) {
		if t.Took > most.Took && t.Time(latency.PathStretch.HasReason) >= least {
			most = t
		}
	}
	return most, most.Took >= least
}

// tookFinding says how long a write took, and why.
func tookFinding(v replay.View, m replay.MachineView, what string, o replay.Outcome, path []latency.PathStretch) (f explainedHeadline) {
	_, took := m.Motion()
	path = blame.WithoutMinorDelays(v, path)
	how, late := "", latency.Culprits{}
	if slices.ContainsFunc(path, latency.PathStretch.Faulted) {
		late = latency.CulpritsOf(v, m.Machine, path)
	}
	if s, ok := blocker(path); ok {
		how, f.Why = "it "+s.Sentence(), othersDown(v, s.Detail())
		if f.Why == "" && len(late.Causes) > 1 {
			f.Why = "The write was slow " + late.Because() + "."
		}
	} else if late.Needs > 0 {
		how = "that was " + late.Because()
	} else if slow := notAwaited(v, m, o.Entry, path); slow != "" { // the user wants to know what the fault cost
		how, f.Why = "it did not wait for "+slow, "The other nodes are a majority."
	} else {
		how = mostOf(v, path, took)
	}
	if m.Inferred() {
		f.Why = "The application did not report this write. It is timed from when " + m.Node() + " began to store it, and its response is derived."
	}
	f = newHeadline(strings.TrimSuffix(what+" took "+human.Duration(took)+"; "+how, "; "), f.Why)
	f.More = latency.PauseLimit(v, path)
	return f
}

// mostOf names what took most of a write that nothing blocked for long: "most of it was disk writes".
func mostOf(v replay.View, path []latency.PathStretch, took sm.Time) string {
	var waited sm.Time
	for _, s := range path {
		if !s.Own {
			waited += s.Took
		}
	}
	if v.Timeline().Joined() || waited > took/blockedShare { // many short waits can have the same cause
		most := latency.MainCause(path)
		return shareWords(most.Cause.Name(), most.Took, took)
	}
	return longestPart(path, took)
}

// othersDown names the voters that could not store a write in place of a slow follower.
func othersDown(v replay.View, s latency.PathStretch) string {
	if s.Stage != latency.FollowerDisk {
		return ""
	}
	then := v.Timeline().AtTime(s.From)
	down := downOf(then, then.Voters(s.Node))
	if len(down) == 0 {
		return ""
	}
	return listDoes(down, " was down", " were down") + ", so the majority needed " + s.Node + "."
}

// withBlocker adds to the finding of a write that did not succeed what it waited for until then. If the write was stored, its
// fate matters more.
func withBlocker(path []latency.PathStretch, f explainedHeadline, o replay.Outcome) explainedHeadline {
	s, ok := blocker(path)
	if !ok {
		return f
	}
	switch sentence := human.Sentence("It " + s.Sentence()); {
	case o.Entry == nil:
		f.Text += " " + sentence
	case f.More == "":
		f.More = sentence
	default:
		f.Lead = sentence
	}
	return f
}

// isBlocked reports whether a stretch is a wait for something known.
func isBlocked(s latency.PathStretch) bool {
	return !s.Own && !s.Unnamed() && (s.Took > 0 || s.Operation() != nil)
}

// withWait replaces the first sentence about a request that is blocked. The others say what must happen next.
func withWait(v replay.View, f explainedHeadline, what string, s latency.PathStretch) explainedHeadline {
	switch {
	case !isBlocked(s), f.Absent:
		return f
	case s.Stage > latency.ToCommit:
		f.Text = human.Sentence(what + " is committed, but is waiting for " + s.Reason())
	default:
		f.Text = human.Sentence(what + " is waiting for " + s.Awaited())
	}

	f.Named = namedFaults{}
	if op := v.Of(s.Operation()); s.Faulted() || op.Known() && op.Fault().Verb == catalog.FaultDropped {
		f.Named.operations = []replay.MachineView{op}
	}
	return f
}

// queueFinding describes something that a node's raft has not begun to handle since some time, such as "set x 1 is".
func queueFinding(v replay.View, whatIs, node string, since sm.Time) explainedHeadline {
	s, ok := latency.BehindMain(v, node, since)
	if !ok {
		return newHeadline(whatIs + " waiting for " + node)
	}
	why := node + "'s raft does one thing at a time."
	if s.Cause.Resource == latency.OnFullQueue {
		why = node + " has committed up to entry " + itoa(v.Node(node).Commit) + ". Its raft continues when the FSM takes the next batch."
	}
	return newHeadline(whatIs+" waiting for "+s.Reason(), why)
}

// withDetour adds to a finding that a node's address is wrong, and what repairs that.
func withDetour(f explainedHeadline, d replay.Detour) explainedHeadline {
	f.More = human.Sentence(d.String())
	switch d.Reaches {
	case "":
		f.Why = "Raft only uses the addresses in its configuration, even if " + d.To + "'s own messages arrive."
	case d.From:
		f.Why = "A leader that gets its own AppendEntries steps down."
	default:
		f.Why = "No request names its receiver. So " + d.Reaches + " answers, and " + d.From + " counts that for " + d.To + "."
	}
	f.Why += " To repair the address, add " + d.To + " again, or recover."
	return f
}

// detourOf returns a wrong address that explains a machine.
func detourOf(v replay.View, m replay.MachineView) (replay.Detour, bool) {
	switch {
	case !m.Known():
		for _, name := range v.Roster() {
			if d, ok := v.DetourTo(name); ok {
				return d, true
			}
		}
	case facts.IsKind(m, catalog.Node) && m.Open():
		return v.DetourTo(m.Node())
	case facts.IsKind(m, catalog.Election):
		for l := range m.EffectsBack {
			if d, ok := v.Of(l.Machine).Detour(); ok {
				return d, true
			}
		}
	case facts.IsKind(m, catalog.Replication) && m.Open():
		return v.Detour(endsOf(m))
	}
	return m.Detour()
}

// withStuck puts the worst thing that is stuck first, or else a large snapshot, in the finding about the cluster or about a running node.
func withStuck(v replay.View, f explainedHeadline, m replay.MachineView) explainedHeadline {
	var node string
	if m.Known() {
		if facts.IsKind(m, catalog.Exec) && m.Open() {
			return withOversized(v, f, m)
		}
		if !facts.IsKind(m, catalog.Node) || !m.Open() {
			return f
		}
		node = m.Node()
	}
	if all := Shipments(v, node); len(all) > 0 {
		f.Text, f.More = human.Sentence(all[0]), f.Text
	}
	if worst, ok := stuck.On(v, node); ok {
		f.Text, f.More = human.Sentence(worst.Line), f.Text
		if f.Shutdown = worst.Kind == stuck.Shutdown; f.Shutdown {
			f.More = "" // it would repeat the line, or call the node a leader
		}
	}
	return f
}

// withOversized says that an open write will never get its majority, if that is so.
func withOversized(v replay.View, f explainedHeadline, write replay.MachineView) explainedHeadline {
	if batch, ok := facts.OversizedForMajority(v, write.Node()); ok {
		f.Text, f.More = human.Sentence(callName(write)+" is waiting for "+stuck.Oversized(batch)), ""
	}
	return f
}

// withPayload adds the bytes of a message or a disk operation to its finding, if they matter.
func withPayload(v replay.View, f explainedHeadline, m replay.MachineView) explainedHeadline {
	if facts.IsKind(m, catalog.Install) {
		m = cmp.Or(facts.CauseAs(v, m, catalog.ArrivesAs), m)
	}
	if p := m.Payload(); p.Known() && !facts.IsKind(m, catalog.Entry) {
		f.Text = strings.TrimSuffix(f.Text, ".") + " (" + p.WithWire() + ")."
	}
	return f
}
