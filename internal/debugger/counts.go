package debugger

import (
	"raftscope/replay"
	"raftscope/replay/window"
)

// Only the cluster knows all matches of a fault rule. Its counts go to the run, where every view finds them: see facts.MatchesOf.

// shareCounts gives the run the counts of the session's newest report. The caller must own the session.
func (c *liveCluster) shareCounts(r ClusterReport) {
	t := c.session.Timeline()
	end := t.View()
	end = end.Later(max(end.Now(), r.At))

	if standsStill := !t.Records().RunsBetweenCommands && (r.Err == nil || r.Refused); standsStill {
		window.RunOf(t).Reports().Add(end.Injected(), end.Now(), r.Rules)
	} else {
		shareOldCounts(end, r.Rules)
	}
}

// shareOldCounts gives a run the counts that its cluster had reported by a moment.
func shareOldCounts(by replay.View, rules []FaultRule) {
	window.RunOf(by.Timeline()).Reports().AddOutdated(by.Injected(), by.Now(), rules)
}
