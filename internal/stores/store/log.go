package store

import (
	"context"
	"fmt"
	"sort"

	"raftscope/internal/stores/evidence"
)

// verifiedLog checks what it reads against what the files had when the store was read. It keeps no file open between calls.
type verifiedLog struct {
	path string // of its file or folder
	// scan calls each for the entries from an index on, until it returns false or the log ends.
	scan    func(ctx context.Context, from uint64, each func(evidence.Contents) bool) error
	entries []evidence.Entry
}

// Read implements evidence.Log. It only returns entries that the store has.
func (l *verifiedLog) Read(ctx context.Context, from, to uint64, each func(evidence.Contents) bool) error {
	want := l.entries[:sort.Search(len(l.entries), func(i int) bool { return l.entries[i].Index > to })]
	want = want[sort.Search(len(want), func(i int) bool { return want[i].Index >= from }):]
	// Each scan ends at a gap, so it never meets a damaged page that the store has left out. A scan can
	// also fail because a running server has reused its pages. Then the next one continues from there.
	for failures := 0; len(want) > 0; {
		before := len(want)
		err := l.scan(ctx, want[0].Index, func(c evidence.Contents) bool {
			if c.Entry != want[0] {
				return false
			}
			if want = want[1:]; !each(c) {
				want = nil
			}
			return len(want) > 0 && want[0].Index == c.Index+1
		})
		if len(want) < before {
			failures = 0
			continue
		}
		switch failures++; {
		case ctx.Err() != nil:
			return ctx.Err()
		case failures < attemptsMax:
		case err != nil:
			return fmt.Errorf("read entry %d of %s: %w", want[0].Index, l.path, err)
		default:
			return fmt.Errorf("entry %d of %s has changed since the file was opened", want[0].Index, l.path)
		}
	}
	return nil
}
