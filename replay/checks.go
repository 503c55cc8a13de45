package replay

import (
	"math"

	"raftscope/replay/keyframe"
	"raftscope/replay/persist"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// checks is the state of a timeline's rules. Unlike the rest of a timeline, it needs every event of the run.
type checks struct {
	watcher  *rules.Watcher // nil if another timeline checks the rules
	diverged int            // how many of the watcher's divergences are kept
	live     liveness
}

// SaveRules returns the state of the rules after the newest instant. The timeline must be checking them.
func (t *Timeline) SaveRules() persist.Image { return persist.Save(t.checks.persist) }

// ResumeRules is TakeOver from a state that was saved after the same event. The timeline must know the findings up to then, and no others.
func (t *Timeline) ResumeRules(saved persist.Image) error {
	loaded := checks{watcher: rules.NewWatcher()}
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
	step := checkEvery(sm.Time(t.At(t.Events()).leastPatience()))
	untilCheck := ((l.next-t.now-1)%step+step)%step + 1
	return keyframe.Liveness{
		CalmSince: l.calm.since, CalmSeq: l.calm.seq, Unread: l.calm.lost, Forged: l.calm.forge, NextCheck: t.now + untilCheck,
	}
}

// SetLiveness is for a timeline without events, whose Watcher has got them instead. No rule may have found anything, also not
// before the next event. Then SaveRules works as if the timeline had these events.
func (t *Timeline) SetLiveness(l keyframe.Liveness) {
	t.live = liveness{calm: calm{since: l.CalmSince, seq: l.CalmSeq, lost: l.Unread, forge: l.Forged}, next: l.NextCheck}
}

// continueChecks makes a timeline check the rules from now on. It must know exactly what they have found so far.
func (t *Timeline) continueChecks(from checks) {
	t.recall(math.MaxInt)
	t.known = nil
	t.checks = from
}

func (s *checks) persist(c *persist.Codec) {
	s.watcher.Persist(c)
	persist.Ints(c, &s.diverged)
	s.live.persist(c)
}

func (l *liveness) persist(c *persist.Codec) {
	l.calm.persist(c)
	persist.Ints(c, &l.next, &l.since)
	persist.Strings(c, &l.installed)
	persist.Slice(c, &l.reported, func(x *culprit, c *persist.Codec) { persist.Strings(c, &x.rule, &x.node) })
}

func (c *calm) persist(codec *persist.Codec) {
	persist.Ints(codec, &c.since)
	persist.Ints(codec, &c.seq)
	persist.Bools(codec, &c.lost, &c.forge)
}
