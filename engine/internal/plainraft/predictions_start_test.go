package plainraft

import (
	"math/rand/v2"
	"path/filepath"
	"slices"

	"raftscope/engine/internal/cluster"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/enginetest"
	"raftscope/replay"
	"raftscope/replay/rules"
)

// startFromFiles starts raftscope's own cluster from the files, as they are or after a recovery.
// Its leader must be a predicted one, and the rules must raise no false alarm.
func (c *check) startFromFiles(rnd *rand.Rand) {
	var keep, leaders []string
	alike := true // the kept logs
	for _, s := range c.files.Servers {
		if s.Election.Chance == evidence.CanWin {
			leaders = append(leaders, s.Name)
		}
	}
	if rnd.IntN(2) == 0 {
		keep = c.someToKeep(rnd)
	}
	if keep != nil {
		leaders = nil
		r, err := c.files.Recover(keep)
		must(c.t, err)
		alike = !slices.ContainsFunc(r.Keep, func(s *evidence.Server) bool { return s.Last != r.Keep[0].Last })
		for _, o := range r.Outcomes {
			leaders = append(leaders, names(o.Leaders)...)
		}
	}
	options, commands, err := scenario.FromFiles(c.files, keep)
	must(c.t, err)
	w := cluster.New(options, cluster.Options{Dir: filepath.Join(c.dir, "again"), Strict: true, GC: true})
	defer w.Close()
	for _, command := range commands {
		if err := w.Do(command); err != nil {
			c.errorf("%s: %v", command, err)
			return
		}
	}
	w.Do(enginetest.Commands(c.t, "run until state:leader timeout=30s")[0]) // there may be none
	if leader := w.Timeline().View().NewestLeader(); !slices.Contains(leaders, leader) && (leader != "" || leaders != nil) {
		c.errorf("%v: the leader is %q, want one of %v", commands, leader, leaders)
	}
	must(c.t, w.Do(enginetest.Commands(c.t, "advance 1s")[0]))
	view := w.Timeline().View()
	for _, v := range view.BrokenRules() {
		if rules.IsLiveness(v.Rule) && isKnown(view, v.Rule) { // the files can lead raft into a loop of snapshots
			continue
		}
		// A recovery of different logs commits entries that the leader can lack.
		if alike || v.Rule != rules.StateMachineSafety && v.Rule != rules.LeaderCompleteness {
			c.errorf("%v: %v", commands, v)
		}
	}
}

// isKnown reports whether known bugs of raft explain all violations of a rule.
func isKnown(v replay.View, rule string) bool {
	return !slices.ContainsFunc(knownbugs.Diagnose(v), func(d knownbugs.Diagnosis) bool { return d.Class.Rule == rule && d.Class.New() })
}
