package engine

import (
	"context"
	"slices"
	"sort"
	"time"

	"raftscope/engine/internal/protocol"
	"raftscope/replay/window"
)

// checkpointShortcut is a checkpoint on the way of a journal.
type checkpointShortcut struct {
	*checkpoint
	line int // the last one that the checkpoint has begun
}

// shortcuts returns the checkpoints on the journal's way, the newest first. all must be in the order of
// their events.
func (j *Journal) shortcuts(ctx context.Context, all []*checkpoint, with debuggeeSetup) (found []checkpointShortcut) {
	for _, c := range all {
		line := sort.Search(len(j.Lines), func(i int) bool { return j.Lines[i].Start.Events >= c.at.Events }) - 1
		if line < 0 || c.setup != with || j.course != nil && c.at.Events > j.course.TraceFrom {
			continue
		}
		// A command that has ended cannot run longer, as it may have done in another branch.
		end := j.Lines[line].End
		if c.at != end && (!c.inside || c.at.Events > end.Events || c.at.At > end.At) {
			continue
		}
		digest, err := window.Digest(ctx, j.past.Timeline().At(c.at.Events))
		if err == nil && digest == c.digest {
			found = append(found, checkpointShortcut{c, line})
		}
	}
	slices.Reverse(found)
	return found
}

// tryFrom is try on a copy of a checkpoint.
func (j *Journal) tryFrom(ctx context.Context, from checkpointShortcut, opt SessionOptions) (*Session, error) {
	s, err := newSession(j.Cluster, opt, &repeatChecker{journal: j, events: from.at.Events})
	if err != nil {
		return nil, err
	}
	s.digest, s.skipped, s.orders.last = from.digest, from.at.Events, from.checkpoint
	limit := j.Lines[from.line].End
	note := protocol.FormatLimit(limit)
	if j.course != nil {
		j.course.Limit = limit
		note = j.course.String()
	}
	if err := s.startCopy(ctx, from.checkpoint, note); err != nil {
		return nil, err
	}
	j.progress.repeated.Store(int64(from.at.At))
	stuck := s.opt.stuck
	s.opt.stuck = min(stuck, opt.Checkpoints.Patience*time.Duration(1+from.bytes/usualBudget)+opt.Pause)
	defer func() { s.opt.stuck = stuck }()
	return j.run(ctx, s, func() error {
		if err := fatalError(s.wait()); err != nil { // for the rest of the checkpoint's own line
			return err
		}
		return runLines(s, j.Lines[from.line+1:], nil)
	})
}
