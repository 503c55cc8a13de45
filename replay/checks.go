package replay

import (
	"math"

	"raftscope/internal/base/persist"
	"raftscope/replay/rules"
)

// checks is the state of a timeline's rules. Unlike the rest of a timeline, it needs every event of the run.
type checks struct {
	watcher  *rules.Watcher // nil if another timeline checks the rules
	diverged int            // how many of the watcher's divergences are kept
	live     liveness
}

func (t asWindow) SaveRules() persist.Image { return persist.Save(t.checks.persist) }

func (t asWindow) ResumeRules(saved persist.Image) error {
	loaded := checks{watcher: rules.NewWatcher()}
	if err := persist.Load(saved, loaded.persist); err != nil {
		return err
	}

	t.continueChecks(loaded)
	return nil
}

// continueChecks makes a timeline check the rules from now on. It must know exactly what they have found so far.
func (t *Timeline) continueChecks(from checks) {
	t.recall(math.MaxInt)
	t.known = nil
	t.checks = from
}

func (s *checks) persist(c *persist.Codec) {
	s.watcher.Internal()(c)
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
