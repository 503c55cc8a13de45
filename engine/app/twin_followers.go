package app

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// How many entries a follower gets after a restore. Only the first one gets many, which bounds the cost.
const (
	followsFirst = 64
	follows      = 4
)

// twinFollower is a spare that has restored a snapshot of the twin, and gets the twin's next entries. It must keep up in state
// and answers, or else Apply uses memory that the snapshot lacks. Then it falls behind, restores a newer snapshot
// over its data, and follows once more.
type twinFollower struct {
	*Spare
	rule    TwinRule // which its last restore has tested
	history []followerStep
	seen    State // after its last step
	entries int   // since that restore, including those that it has missed
	limit   int   // of the entries that it gets
}

// followerStep is a restore or an entry.
type followerStep struct {
	image *snapshotImage
	log   *raft.Log
}

// entryEffect is what an entry has led to.
type entryEffect struct{ state, answer State }

func (e entryEffect) equal(other entryEffect) bool {
	return e.state.Equal(other.state) && e.answer.Equal(other.answer)
}

func (t *Twin) effectOn(s *Spare, answer any) (e entryEffect, err error) {
	if e.answer, err = t.app.AnswerOf(answer); err == nil {
		e.state, err = t.StateOf(s.FSM)
	}
	return e, err
}

// addFollower restores a snapshot into a new follower, and into those that have fallen behind.
func (t *Twin) addFollower(now *snapshotImage) error {
	spare, err := t.spares.New(Current)
	if err != nil {
		return err
	}
	recruit := &twinFollower{Spare: spare, rule: SnapshotRestores, history: []followerStep{{image: now}}, seen: now.state, limit: follows}
	if t.recruits++; t.recruits == 1 {
		recruit.limit = followsFirst
	}
	t.followers = append(t.followers, recruit)
	if err := t.restoreInPieces(spare, now); err != nil {
		return err
	}
	for _, f := range t.followers {
		if f.entries > f.limit {
			f.rule, f.history, f.entries, f.limit = RestoreReplaces, append(f.history, followerStep{image: now}), 0, follows
			f.seen = now.state
			if err := f.after(t.restore(f.Spare, now, RestoreReplaces)); err != nil {
				return err
			}
		}
	}
	return nil
}

// follow gives the followers an entry that the twin has applied. The newest comes first, since its history is the simplest.
func (t *Twin) follow(log *raft.Log) error {
	var want *entryEffect
	for _, f := range slices.Backward(t.followers) {
		if f.entries++; f.entries > f.limit {
			continue
		}
		if want == nil {
			e, err := t.effectOn(t.own, t.answer)
			if err != nil {
				return err
			}
			want = &e
		}
		if err := f.after(t.keepsUp(f, log, *want)); err != nil {
			return err
		}
	}
	t.dismiss()
	return nil
}

// dismiss retires the followers that can prove nothing more.
func (t *Twin) dismiss() {
	t.followers = slices.DeleteFunc(t.followers, func(f *twinFollower) bool {
		done := t.erratic || f.rule == RestoreReplaces && f.entries >= f.limit
		if done {
			t.retire(f)
		}
		return done
	})
}

func (t *Twin) keepsUp(f *twinFollower, log *raft.Log, want entryEffect) error {
	f.history = append(f.history, followerStep{log: log})
	got, err := t.perform(f.Spare, followerStep{log: log})
	f.seen = got.state
	if err == nil && (t.erratic || got.equal(want)) {
		return nil
	}
	where := human.Plural(f.entries, "entry") + " " + afterRestore[f.rule]
	switch {
	case err != nil:
		return fmt.Errorf("%w, %s", err, where)
	case t.differsInTrees(want.state, got.state) || !t.alwaysEndsIn(f.history, got):
		t.erratic = true
		return nil
	case got.state.Equal(want.state):
		return violation(f.rule, "%s", ContrastAnswers(want.answer, catalog.SaysOriginal, got.answer, "at "+where))
	}
	return violation(f.rule, "%s", Contrast(want.state, catalog.SaysOriginal, got.state, "at "+where))
}

// perform applies an entry and returns its effect, or restores a snapshot.
func (t *Twin) perform(s *Spare, st followerStep) (entryEffect, error) {
	if st.image != nil {
		return entryEffect{}, s.Restore(st.image.data)
	}
	answer, err := s.Apply(st.log)
	if err != nil {
		return entryEffect{}, err
	}
	return t.effectOn(s, answer)
}

// alwaysEndsIn reports whether a history is deterministic. If it is not, the restore is not to blame.
func (t *Twin) alwaysEndsIn(history []followerStep, want entryEffect) bool {
	const repeats = 32 // the order of a small map can be the same in 7 of 8 tries
	for range repeats {
		var got entryEffect
		err := t.withNew(func(s *Spare) (err error) {
			for i := 0; i < len(history) && err == nil; i++ {
				got, err = t.perform(s, history[i])
			}
			return err
		})
		if err != nil || !got.equal(want) {
			return false
		}
	}
	return true
}
