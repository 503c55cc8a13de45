package store

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/walfile"
)

// readWAL reads a folder of raft-wal. It takes no lock, so a server can be running.
func readWAL(ctx context.Context, dir string) (*storeBuilder, error) {
	for attempt := 1; ; attempt++ {
		log, err := walfile.Open(ctx, dir)
		c := newStoreBuilder(evidence.WAL)
		c.log.path = dir
		c.log.scan = func(ctx context.Context, from uint64, each func(evidence.Contents) bool) error {
			return log.Read(ctx, from, func(e walfile.Entry) bool {
				return each(newContents(e.Index, e.Term, evidence.Type(e.Type), e.Data, e.Extensions, e.AppendedAt))
			})
		}
		if err == nil {
			err = c.log.scan(ctx, 0, func(e evidence.Contents) bool { c.add(e); return true })
		}
		for _, key := range []string{keyTerm, keyVoteTerm, keyCandidate} {
			if value, ok := log.Stable[key]; ok && err == nil {
				err = c.setStable(key, value, binary.LittleEndian)
			}
		}
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case errors.Is(err, walfile.ErrCodec):
			return nil, fmt.Errorf("%s: %w", dir, walfile.ErrCodec)
		case (log.Changed || log.InUse) && (err != nil || len(log.Holes) > 0 || log.Older) && attempt < attemptsMax:
			continue // a truncation has deleted a segment meanwhile
		case err != nil:
			return nil, fmt.Errorf("%s: %w", dir, err)
		}
		c.Size, c.Free = log.Size, log.Free
		c.noteWAL(log)
		return c, nil
	}
}

func (c *storeBuilder) noteWAL(log *walfile.Log) {
	c.noteLive("the log", log.InUse, log.Changed)
	if log.Older {
		c.noteOlder(walfile.MetaName)
	}
	for _, h := range log.Holes {
		why := "damaged"
		if h.Missing {
			why = "missing"
		}
		c.lost(h.First, h.Last, h.Segment+" is "+why)
	}
	if log.InUse { // the rest is normal while a server writes
		return
	}
	if log.Torn {
		c.problem("The log ends with an incomplete write, which raft-wal ignores too.")
	}
	if log.Missing != "" {
		c.doubt("The last segment, %s, is missing. If the server had written to it, its newest entries are missing too.", log.Missing)
	}
	if log.Newer != "" {
		c.doubt("The segment %s is newer than %s, so raft-wal ignores its entries. The directory was probably copied while the server was running.",
			log.Newer, walfile.MetaName)
	}
}
