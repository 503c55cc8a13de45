package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// failures reports a server's deaths, and the errors of its disk and its snapshots.
func (c *scene) failures(v *Server) {
	c.deaths(v)
	lines := c.by[v.Name]
	if failed := lines.of(DiskFailed); failed != nil {
		err := cmp.Or(failed.commonError(), failed[0])
		c.report(Problem, TopicDisk, fmt.Sprintf("The storage of %s failed %s%s", v.Name, human.Times(failed.lines()), withErrors(failed)),
			"Raft says “"+attemptOf(err)+"”.", failed[0], err, failed.last())
	}
	for _, failed := range lines.of(SnapshotFailed).groups(snapshotVerb) {
		c.report(Problem, TopicSnapshotError, fmt.Sprintf("%s failed %s to %s a snapshot%s", v.Name, human.Times(failed.lines()), snapshotVerb(failed[0]), withErrors(failed)),
			"", failed[0], failed.commonError(), failed.last())
	}
}

// snapshotVerb says what a server failed to do with a snapshot.
func snapshotVerb(e *Event) string {
	for _, verb := range []string{"take", "restore"} {
		if strings.HasPrefix(attemptOf(e), "failed to "+verb) {
			return verb
		}
	}
	return "receive"
}

// snapshots reports a follower that is sent snapshots.
func (c *scene) snapshots(v *Server) {
	lines := append(c.by[v.Name].of(InstalledSnapshot, Started), c.about[v.Name].where(func(e *Event) bool {
		return e.Kind == SendingSnapshot || e.Kind == Pipelining || e.Reason == Snapshot
	})...)
	slices.SortFunc(lines, inOrder)
	// A leader pipelines as soon as a follower has caught up.
	spell := c.heaviest(lines, spellRule{
		name: "snapshots for " + v.Name, pause: time.Hour, ends: func(e *Event) bool { return e.Kind == Pipelining || e.Kind == Started },
	})
	if spell == nil {
		return
	}
	sent, failed, installed := spell.of(SendingSnapshot), spell.of(RequestFailed), spell.of(InstalledSnapshot)
	down := c.about[v.Name].because(Heartbeat).during(spell[0].At, spell.end()) != nil
	switch arrived := max(installed.lines(), sent.lines()-failed.lines()); {
	case arrived >= 2:
		c.report(Problem, TopicSnapshotLoop, fmt.Sprintf("%s was sent %s in a row in %s.", v.Name, human.Count(arrived, "snapshot"), human.Lasting(spell.duration())),
			"While it installs one, the leader may delete the entries that follow it. A larger TrailingLogs would keep them.",
			spell[0], sent.last(), installed.first(), installed.last())
	case failed.lines() >= 3 && !down:
		headline := fmt.Sprintf("Sending a snapshot to %s failed %s in %s", v.Name, human.Times(failed.lines()), human.Lasting(spell.duration()))
		c.report(Problem, TopicSnapshotLoop, headline+withErrors(failed), "The leader no longer has the entries that it needs, so it cannot catch up without one.",
			failed[0], failed.commonError(), failed.last())
	case lines.of(InstalledSnapshot) != nil:
		installed = lines.of(InstalledSnapshot)
		c.report(Notice, TopicSnapshot, fmt.Sprintf("%s installed %s from a leader.", v.Name, human.Count(installed.lines(), "snapshot")),
			"A leader sends one if its log no longer has the entries that a follower needs.", installed[0], installed.last())
	}
}

// truncation reports the entries that a follower deleted.
func (c *scene) truncation(v *Server) {
	cuts := c.by[v.Name].of(Truncated)
	if cuts == nil {
		return
	}
	headline := fmt.Sprintf("%s began to delete the end of its log %s, because it conflicted with the leader's.", v.Name, human.Times(cuts.lines()))
	failed := c.by[v.Name].of(DiskFailed).during(cuts[0].At, cuts.end().Add(time.Second)).first()
	if e := cuts[0]; cuts.lines() == 1 && failed == nil {
		entries := fmt.Sprintf("its entries %d to %d", e.Index, e.Last)
		if e.Index == e.Last {
			entries = fmt.Sprintf("its entry %d", e.Index)
		}
		headline = fmt.Sprintf("%s deleted %s, where the leader's log differs.", v.Name, entries)
	}
	c.report(Notice, TopicTruncation, headline, "That is normal for entries that an earlier leader could not commit.", cuts[0], cmp.Or(failed, cuts.last()))
}
