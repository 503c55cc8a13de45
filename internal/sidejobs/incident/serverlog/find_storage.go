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
func (c *clusterLines) failures(v *Server) {
	if !c.mayHave(Panicked, Died, StartFailed, DiskFailed, SnapshotFailed) {
		return
	}
	c.deaths(v)
	lines := c.by[v.Name]
	if failed := lines.ofKind(DiskFailed); failed != nil {
		err := cmp.Or(failed.commonError(), failed[0])
		c.report(Problem, TopicDisk, fmt.Sprintf("The storage of %s failed %s%s", v.Name, human.Times(failed.lines()), withErrors(failed)),
			"One of these lines says “"+attemptOf(err)+"”.", failed[0], err, failed.last()).cover(failed)
	}
	for _, failed := range lines.ofKind(SnapshotFailed).groups(snapshotVerb) {
		c.report(Problem, TopicSnapshotError, fmt.Sprintf("%s failed %s to %s a snapshot%s", v.Name, human.Times(failed.lines()), snapshotVerb(failed[0]), withErrors(failed)),
			"", failed[0], failed.commonError(), failed.last()).cover(failed)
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
func (c *clusterLines) snapshots(v *Server) {
	if !c.mayHave(InstalledSnapshot, SendingSnapshot) && !c.history.hasFailedSnapshot {
		return
	}

	lines := append(c.linesBy(v, InstalledSnapshot, Started), c.about[v.Name].where(func(e *Event) bool {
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
	sent, failed, installed := spell.ofKind(SendingSnapshot), spell.ofKind(RequestFailed), spell.ofKind(InstalledSnapshot)
	switch arrived := max(installed.lines(), sent.lines()-failed.lines()); {
	case arrived >= 2:
		c.report(Problem, TopicSnapshotLoop, fmt.Sprintf("%s was sent a snapshot at least %s, and no line shows that it caught up in between.",
			v.Name, howOften(arrived, c.duration(spell))),
			"While it installs one, the leader may delete the entries that follow it. A larger TrailingLogs would keep them.",
			spell[0], sent.last(), installed.first(), installed.last())
	case failed.lines() >= 3:
		c.failedSnapshots(v, failed)
	case lines.ofKind(InstalledSnapshot) != nil:
		installed = lines.ofKind(InstalledSnapshot)
		c.report(Notice, TopicSnapshot, fmt.Sprintf("%s installed %s from a leader.", v.Name, human.Count(installed.lines(), "snapshot")),
			"A leader sends one if its log no longer has the entries that a follower needs.", installed[0], installed.last())
	}
}

// failedSnapshots reports that a leader could not send a snapshot, and whether one arrived in the end.
func (c *clusterLines) failedSnapshots(v *Server, failed eventList) {
	headline := fmt.Sprintf("Sending a snapshot to %s failed %s", v.Name, c.countText(failed))
	detail := "The leader no longer has the entries that it needs, so it cannot catch up without one."

	installed := c.linesBy(v, InstalledSnapshot).after(failed.last()).first()
	caughtUp := c.linesAbout(v, Pipelining).after(failed.last()).first()
	if installed != nil {
		detail = fmt.Sprintf("%s installed one at %s.", v.Name, c.timeOrLine(installed))
	} else if caughtUp != nil {
		detail = c.answerAt(caughtUp)
	}
	c.report(Problem, TopicSnapshotLoop, headline+withErrors(failed), detail,
		failed[0], failed.commonError(), failed.last(), cmp.Or(installed, caughtUp)).cover(failed)
}

// truncation reports the entries that a follower deleted.
func (c *clusterLines) truncation(v *Server) {
	cuts := c.linesBy(v, Truncated)
	if cuts == nil {
		return
	}
	headline := fmt.Sprintf("%s began to delete the end of its log %s, because it conflicted with the leader's.", v.Name, human.Times(cuts.lines()))
	failed := c.linesBy(v, DiskFailed).during(cuts[0].At, cuts.end().Add(time.Second)).first()
	if cuts.lines() == 1 && failed == nil {
		headline = v.Name + cuts[0].fill(" deleted its [$entries|last entries], where the leader's log differs.")
	}
	c.report(Notice, TopicTruncation, headline, "That is normal for entries that an earlier leader could not commit.", cuts[0], cmp.Or(failed, cuts.last())).cover(cuts)
}

// restores reports the backups that users gave to a leader. Older versions of raft log a wrong index for them.
func (c *clusterLines) restores() {
	restored := c.ofKind(c.events, UserRestored, LoadedBackup)
	if restored == nil {
		return
	}

	last := restored.last()
	headline := fmt.Sprintf("%s restored a backup at %s.", last.Server, c.timeOrLine(last))
	if n := restored.lines(); n > 1 {
		headline = fmt.Sprintf("%s restored a backup %s, last at %s.", writersIn(restored), human.Times(n), c.timeOrLine(last))
	}
	f := c.report(Problem, TopicRestore, headline, restoreEffect, last, restored[0])
	f.episode = &incidentEpisode{from: last.At, to: last.At, servers: []string{last.Server}}
}

const restoreEffect = "That replaces the data, so it undoes any write that is not in the backup."
