package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// unfinished reports what a server has begun, if no line shows its end.
func (c *clusterLines) unfinished(v *Server) {
	if !c.mayHave(SnapshotStarted, Transferring, SendingSnapshot, SnapshotArriving, Restoring) {
		return
	}
	c.unfinishedInstall(v)
	lines := c.by[v.Name]
	step := lines.lastWhere(func(e *Event) bool {
		mayBeOfTheStore := e.Kind == Other && isError(e)
		return mayBeOfTheStore || slices.Contains([]Kind{SnapshotStarted, SnapshotTaken, SnapshotFailed, DiskFailed, Started}, e.Kind)
	})
	if step != nil && step.Kind == SnapshotStarted {
		c.report(Notice, TopicUnfinished, v.Name+" began to take a snapshot, and no line shows its end.",
			"Until it ends, the log is not compacted.", step)
	}
	if e := lines.ofKind(Transferring).last(); e != nil && !slices.ContainsFunc(lines.after(e), func(e *Event) bool { return e.Role != Leader }) {
		c.report(Notice, TopicUnfinished, v.Name+" began to transfer its leadership, and no line shows that it steps down.",
			"A leader refuses writes during a transfer, and gives up after an election timeout.", e)
	}
}

// unfinishedInstall reports a snapshot that is on its way to a server, or that the server restores.
func (c *clusterLines) unfinishedInstall(v *Server) {
	var steps eventList
	died := false
	for _, e := range c.by[v.Name] {
		switch e.Kind {
		case Panicked, Died, StartFailed:
			died = true
		case SnapshotArriving, Restoring:
			if last := steps.last(); last != nil && (died || !tellsProgress(e) || last.Kind != e.Kind || last.Percent > e.Percent) {
				steps = nil
			}
			steps, died = append(steps, e), false
		case InstalledSnapshot, Restored, UserRestored, SnapshotFailed, DiskFailed, Started, BecameCandidate, SnapshotTaken:
			steps = nil
		}
	}
	arrived := func(after *Event) bool {
		return slices.ContainsFunc(c.about[v.Name].after(after), func(e *Event) bool { return e.Kind == Pipelining })
	}
	if steps != nil && !arrived(steps.last()) {
		c.slowSnapshot(steps, died)
		return
	}
	sent := c.linesAbout(v, SendingSnapshot).last()
	if sent == nil || arrived(sent) || c.about[v.Name].after(sent).withReason(Snapshot) != nil ||
		c.linesBy(v, InstalledSnapshot, SnapshotFailed).during(sent.At.Add(-maxError), c.events.end()) != nil {
		return
	}
	c.report(Notice, TopicUnfinished, fmt.Sprintf("%s began to send a snapshot to %s, and no line shows that it is installed.", sent.Server, v.Name),
		fmt.Sprintf("Until then, %s stores no new entries.", v.Name), sent)
}

// tellsProgress reports whether a line says how far a snapshot is, and not just that it begins.
func tellsProgress(e *Event) bool { return strings.Contains(e.Line.Text, " progress") }

// slowSnapshot reports the lines about the progress of one snapshot, after which the process may have died.
func (c *clusterLines) slowSnapshot(steps eventList, died bool) {
	first, last := steps[0], steps.last()
	headline := "A snapshot began to arrive at " + last.Server
	if last.Kind == Restoring {
		headline = last.Server + " began to restore a snapshot"
	}
	severity, lasted := Notice, c.duration(steps)
	if lasted > repeatWindow || died {
		severity = Problem
	}
	progress := sayIf(lasted >= time.Second && last.Percent > 0,
		fmt.Sprintf("It went from %.3g %% to %.3g %% in %s.", first.Percent, last.Percent, human.Lasting(lasted)))
	stalled := steps.where(func(e *Event) bool { return e.Percent == last.Percent })
	if keepLines(stalled[0]); last.Percent > 0 && c.duration(stalled) > repeatWindow {
		progress = fmt.Sprintf("It stayed there for %s.", human.Lasting(stalled.duration()))
	}
	c.report(severity, TopicUnfinished, headline+last.fill("[, and reached $percent %]."),
		sentences(progress, sayIf(died, "Then the process ended."), "No line shows its end, and until then the server stores no new entries."), last, first)
}
