package rules

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The cluster's process tests an app, because only it can call the app. It records each failure as an attribute.

const (
	needsBroken = "the attribute broken, which the run itself records"
	onlySampled = "Entries after which no snapshot was tested. Fields that App.State or App.Ignore leaves out."
)

var ofApps = []Rule{
	{
		Name:   catalog.RuleSameAnswer,
		Doc:    "Apply returns the same result for an entry on every node, and in every replay.",
		Source: "hashicorp/raft, fsm.go: FSM.Apply",
		Needs:  needsBroken,
		Beyond: "Entries that a node's data on disk already has. What App.Answer leaves out.",
	},
	{
		Name:   catalog.RuleSnapshotRestores,
		Doc:    "A new FSM that restores a snapshot has the state from which it was taken, and continues like the original. A snapshot that fails or is dropped does no harm.",
		Source: "raft paper, section 7, and hashicorp/raft, snapshot.go: takeSnapshot",
		Needs:  needsBroken,
		Beyond: onlySampled,
	},
	{
		Name:   catalog.RuleSnapshotFrozen,
		Doc:    "An Apply between Snapshot and Persist does not change the snapshot.",
		Source: "hashicorp/raft, fsm.go: FSM.Snapshot",
		Needs:  needsBroken,
		Beyond: onlySampled,
	},
	{
		Name:   catalog.RuleRestoreReplaces,
		Doc:    "Restore discards all previous state.",
		Source: "hashicorp/raft, fsm.go: FSM.Restore",
		Needs:  needsBroken,
		Beyond: onlySampled,
	},
	{
		Name:   catalog.RuleAppliedOnce,
		Doc:    "If App.Once is set, a repeated command changes nothing.",
		Source: "raft paper, section 8",
		Needs:  needsBroken,
		Beyond: "A retry that arrives after other commands.",
	},
	{
		Name:   catalog.RuleFSMReturns,
		Doc:    "The FSM starts, and does not panic.",
		Source: "hashicorp/raft, fsm.go: runFSM recovers no panic",
		Needs:  needsBroken,
		Beyond: "A call that hangs, or a panic on another goroutine. Both end the run with an error.",
	},
	{
		Name:   catalog.RuleOneServer,
		Doc:    "With App.Serve, clients get the answers of a single server that takes one request at a time.",
		Source: "Herlihy and Wing: linearizability",
		Needs:  needsBroken,
		Beyond: "Errors, answers that are marked as unchecked, and bugs that a single server has too.",
	},
	{
		Name:   catalog.RuleServesAgain,
		Doc:    "Without faults, a request that a single server answers does not keep failing for 30 s.",
		Source: "raft paper, section 2: available with a majority",
		Needs:  needsBroken,
		Beyond: "Requests that a single server fails too, or that a follower refuses without Node.Forward.",
	},
	{
		Name:   catalog.RuleHandlerReturns,
		Doc:    "App.Serve and its handler do not panic, hang for 30 s without a fault, or leak goroutines.",
		Source: "package sim: App.Serve",
		Needs:  needsBroken,
		Beyond: "A panic on another goroutine, which ends the run with an error. Goroutines that a library starts, or that only stay blocked after ctx.",
	},
	{
		Name:   catalog.RuleLogStore,
		Doc:    "App.Store returns what was stored, and nothing that was truncated. Compacted entries may stay readable.",
		Source: "hashicorp/raft, log.go: LogStore",
		Needs:  needsBroken,
		Beyond: "Power failures, and the store's handling of disk errors.",
	},
	{
		Name:   catalog.RuleSnapshotStore,
		Doc:    "App.Snapshots lists the newest snapshot first, and none that is incomplete, also after a restart.",
		Source: "hashicorp/raft, snapshot.go: SnapshotStore",
		Needs:  needsBroken,
		Beyond: "Power failures, and the store's handling of disk errors.",
	},
	{
		Name:   catalog.RuleStateVisible,
		Doc:    "The state is visible, and small enough to compare. Otherwise the other invariants prove nothing.",
		Source: "package sim: App.State",
		Needs:  needsBroken,
		Beyond: "State outside the process and its directory.",
	},
}

// OfApps returns the rules that a run with your own state machine checks, in addition to All. See package sim.
func OfApps() []Rule { return slices.Clone(ofApps) }

// Named returns the rule of All or OfApps that has this name.
func Named(name string) (r Rule, ok bool) {
	for _, r := range slices.Concat(all, ofApps) {
		if r.Name == name {
			return r, true
		}
	}
	return Rule{}, false
}

// Rules returns the rules that apply to the run.
func (w *Watcher) Rules() []Rule {
	if w.app.runs {
		return slices.Concat(all, ofApps)
	}
	return slices.DeleteFunc(All(), w.skips)
}

// appRun is what the rules know about the user's state machine.
type appRun struct {
	runs   bool // the cluster has one
	blamed bool // one bug breaks several rules on several nodes, so only the first violation counts

	twoReleases bool // it has App.Old
}

// command handles a command that may be the cluster line.
func (a *appRun) command(line string) {
	a.runs = a.runs || strings.HasPrefix(line, "cluster ") && strings.Contains(line, " app=")
}

// repeats reports whether a violation comes after the app's first one.
func (a *appRun) repeats(v *Violation) bool {
	if !v.App || v.Rule == catalog.RuleStateVisible {
		return false
	}
	was := a.blamed
	a.blamed = true
	return was
}

// appAttribute handles the attributes that only the machines of an app have.
func (w *Watcher) appAttribute(e *sm.Event) {
	switch e.Key {
	case catalog.AttrDiffers:
		n := w.nodeOf(e.Node)
		n.difference, _ = catalog.ParseDifferences(e.Text) // --payload may have cut it
		n.differenceAt = e.Machine
	case catalog.AttrBroken:
		w.recorded(e)
	}
}

// unreadableRule stands for the rule of a recorded violation that does not name one.
const unreadableRule = "unknown"

var ruleName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,39}$`)

// recorded reports a violation that the run itself has found. A newer raftscope may have more rules, or another
// form for them. Dropping those would give a false all-clear.
func (w *Watcher) recorded(e *sm.Event) {
	b, ok := catalog.ParseBroken(e.Text)
	if !ok || !ruleName.MatchString(b.Rule) {
		if !w.app.runs {
			return // a program's own machines may have an attribute of this name
		}
		b = catalog.Broken{Rule: unreadableRule, Sentence: cmp.Or(e.Text, "the run has recorded a violation")}
	}
	n := w.nodeOf(e.Node)
	if b.Rule == StoredConfiguration || b.Rule == Catalogue { // raft's variables differ from what the probe derives
		w.newViolation(b.Rule, "%s", b.Sentence).event(e.Seq, n).machine(e.Machine).report()
		return
	}

	f := w.newViolation(b.Rule, "%s", b.Sentence).because(catalog.ParseCause(b))
	named := catalog.ParseEntries(b)
	f.reason.Entry = cmp.Or(named...)
	if x, ok := w.watchedMachine(e.Machine).(*entry); ok && b.Rule != catalog.RuleStateVisible && !slices.Contains(named, x.position()) {
		f.addText(", at entry %s", x)
	}
	if e.Machine == n.machine && b.Rule != catalog.RuleStateVisible {
		f.addText("%s", w.releasesNow(n))
	}
	if !Known(b.Rule) {
		f.addText(". A newer raftscope knows this invariant")
	}
	f.v.App = true
	f.event(e.Seq, n).machine(e.Machine).report()
}

// fieldDiffers says in which fields the node differs from another one, or returns "" if that is not recorded.
func (n *node) fieldDiffers(s stateAt) string {
	d := n.difference
	if n.differenceAt != s.machine || d.Node == "" {
		return ""
	}
	there := "on " + d.Node
	if d.Node == n.name {
		there = "before its restart"
	}
	return d.Fields.Contrast("on "+n.name, there)
}

// runsRelease handles the attribute release of a node's life.
func (n *node) runsRelease(w *Watcher, release string, seq uint64) {
	w.app.twoReleases = true
	if release == catalog.ReleaseNew && n.upgradedAt == 0 {
		n.upgradedAt = seq
	}
}

// releaseAt returns what the node ran at an event.
func (n *node) releaseAt(seq uint64) string {
	if n.upgradedAt > 0 && n.upgradedAt <= seq {
		return catalog.ReleaseNew
	}
	return catalog.ReleaseOld
}

// releasesCompared ends a sentence about a node that differs from what another one, or itself, held at an earlier event.
func (w *Watcher) releasesCompared(n, other *node, seq uint64) string {
	here, there := n.releaseAt(w.seq), other.releaseAt(seq)
	switch {
	case !w.app.twoReleases:
		return ""
	case here == there:
		return ". Both ran " + here
	case n == other:
		return fmt.Sprintf(". %s runs %s, and ran %s before", n.name, here, there)
	}
	return fmt.Sprintf(". %s ran %s, and %s ran %s", n.name, here, other.name, there)
}

// releasesNow ends a sentence about a node that has failed, perhaps on the entries or snapshots of another release.
func (w *Watcher) releasesNow(n *node) string {
	if !w.app.twoReleases {
		return ""
	}
	here, there := n.releaseAt(w.seq), ""
	var others []string
	for _, o := range w.order {
		if release := o.releaseAt(w.seq); release != here && o.life > 0 {
			others, there = append(others, o.name), release
		}
	}
	if len(others) == 0 {
		return fmt.Sprintf(". %s runs %s", n.name, here)
	}
	return fmt.Sprintf(". %s runs %s, with %s on %s", n.name, here, there, human.JoinAnd(others))
}
