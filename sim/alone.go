package sim

import (
	"context"
	"time"

	"raftscope/internal/sidejobs/explore/random"
)

const sharingAdvice = "Your clusters may share a fixed port or path: use port 0, and the directory that New gets. " +
	"If they share nothing, this is a bug that does not show in every run."

// runConfirmed is run, but does not trust what goes wrong next to other clusters, because they may share a port or a path.
// If a failure does not repeat alone, it says so, and searches with one cluster at a time.
func (s *failureSearch) runConfirmed(ctx context.Context, length time.Duration, say func(string)) error {
	err := s.run(ctx, length)
	if s.jobs == nil {
		return err
	}

	if suspect := s.failure; suspect != nil {
		s.repeatAlone(ctx)
		if s.failure != nil {
			return nil
		}
		say("a cluster failed in parallel with others, but passed alone, so the search continues one at a time. " +
			sharingAdvice + " The failure was " + suspect.headline())
		return s.runSerially(ctx, length)
	}

	if err == nil {
		err = s.unchecked()
	}
	if err == nil || ctx.Err() != nil {
		return err
	}

	// No single cluster is to blame for an error, so all of them run again.
	again := s.runSerially(ctx, length)
	if again == nil && s.unchecked() == nil {
		say("the search failed with parallel clusters, so it ran them one at a time. " + sharingAdvice + " The error was: " + err.Error())
	}
	return again
}

// repeatAlone replaces the failure by that of the same cluster on its own, which may be nil. If the cluster cannot run, the failure stays.
func (s *failureSearch) repeatAlone(ctx context.Context) {
	suspect := s.failure
	trial, err := random.Repeat(ctx, suspect.seed, suspect.trial, s.options())
	if err != nil {
		suspect.unrepeated = err
		return
	}

	alone := failureSearch{app: s.app, ignored: s.ignored}
	alone.take(suspect.seed, trial)
	s.failure = alone.failure
}

// runSerially begins again, with one cluster at a time. Those that have passed may have been disturbed too.
func (s *failureSearch) runSerially(ctx context.Context, length time.Duration) error {
	*s = failureSearch{app: s.app, first: s.first}
	return s.run(ctx, length)
}
