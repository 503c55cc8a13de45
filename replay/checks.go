package replay

import (
	"math"

	"raftscope/replay/keyframe"
	"raftscope/replay/persist"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// invariantChecks is the state of a timeline's rules. Unlike the rest of a timeline, it needs every event of the run.
type invariantChecks struct {
	watcher  *rules.Watcher // nil if another timeline checks the rules
	diverged int            // how many of the watcher's divergences are kept
	live     livenessChecker
}

// SaveRules returns the state of the rules after the newest instant. The timeline must be checking them.
func (t *Timeline) SaveRules() persist.Image { return persist.Save(t.invariantChecks.persist) }

// ResumeRules is TakeOver from a state that was saved after the same event. The timeline must know the findings up to then, and no others.
func (t *Timeline) ResumeRules(saved persist.Image) error {
	loaded := invariantChecks{watcher: rules.NewWatcher()}
	if err := persist.Load(saved, loaded.persist); err != nil {
		return err
	}

	t.continueChecks(loaded)
	return nil
}

// Liveness returns the state of the liveness rules after the newest instant. The timeline must be checking them.
func (t *Timeline) Liveness() keyframe.Liveness {
	l := &t.live

	// A live run may have reached later checks. The result must only depend on the events.
	step := checkEvery(sm.Time(t.At(t.Events()).leastLivenessDeadline()))
	untilCheck := ((l.next-t.now-1)%step+step)%step + 1
	return keyframe.Liveness{
		CalmSince: l.disturbances.since, CalmSeq: l.disturbances.seq, Unread: l.disturbances.lost, Forged: l.disturbances.forge, NextCheck: t.now + untilCheck,
	}
}

// SetLiveness is for a timeline without events, whose Watcher has got them instead. No rule may have found anything, also not
// before the next event. Then SaveRules works as if the timeline had these events.
func (t *Timeline) SetLiveness(l keyframe.Liveness) {
	t.live = livenessChecker{disturbances: disturbanceTracker{since: l.CalmSince, seq: l.CalmSeq, lost: l.Unread, forge: l.Forged}, next: l.NextCheck}
}

// continueChecks makes a timeline check the rules from now on. It must know exactly what they have found so far.
func (t *Timeline) continueChecks(from invariantChecks) {
	t.addKnownFindings(math.MaxInt)
	t.known = nil
	t.invariantChecks = from
}

func (s *invariantChecks) persist(c *persist.Codec) {
	s.watcher.Persist(c)
	persist.Ints(c, &s.diverged)
	s.live.persist(c)
}

func (l *livenessChecker) persist(c *persist.Codec) {
	l.disturbances.persist(c)
	persist.Ints(c, &l.next, &l.since)
	persist.Strings(c, &l.installed)
	persist.Slice(c, &l.reported, func(x *stalledNode, c *persist.Codec) { persist.Strings(c, &x.rule, &x.node) })
}

func (c *disturbanceTracker) persist(codec *persist.Codec) {
	persist.Ints(codec, &c.since)
	persist.Ints(codec, &c.seq)
	persist.Bools(codec, &c.lost, &c.forge)
}
