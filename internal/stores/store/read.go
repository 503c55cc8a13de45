package store

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/stores/evidence"
)

// Read reads the files of one server. path is its raft.db, its folder of raft-wal, or a folder that
// has no other server in it. Read also finds the snapshots, the stable store and the ID next to a log.
//
// If a part of the files is damaged, the store has the rest, and its Problems say so. An error is one
// line that names the file. Read starts no goroutine, and does not wait for a running server.
func Read(ctx context.Context, path string) (*evidence.Store, error) {
	s := newPathCache(ctx)
	l, err := s.locate(path)
	if err != nil {
		return nil, err
	}
	c, err := readLog(ctx, l)
	if err != nil {
		return nil, err
	}
	c.Path = path
	if l.stable != "" && c.Term == 0 {
		stable, err := readBolt(ctx, l.stable)
		if err != nil {
			return nil, err
		}
		c.Term, c.Vote = stable.Term, stable.Vote
		c.Size, c.Free = c.Size+stable.Size, c.Free+stable.Free
		c.Problems = append(c.Problems, stable.Problems...)
	}
	if l.unusedWAL != "" {
		c.doubt("The directory %s has a second log, which was not read. Consul and Vault also use %s if both exist.", usualWAL, usualLog)
	}
	if l.vault != "" { // its folder of snapshots only has those that are being received
		c.addVault(ctx, l.vault)
	} else if l.snapshots != "" {
		if err := c.addSnapshots(ctx, s.folder(l.snapshots)); err != nil {
			return nil, err
		}
	}
	if l.nodeID != "" {
		if id, err := fsutil.ReadRegular(l.nodeID, nameMax); err == nil {
			id = plaintext.Decode(id)
			if flaw := plaintext.Check(id); flaw != nil {
				c.problem("The file %s is %s.", filepath.Base(l.nodeID), flaw.What())
			} else {
				c.ID = strings.TrimSpace(string(id))
			}
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return c.finish(), nil
}

func readLog(ctx context.Context, l serverLayout) (*storeBuilder, error) {
	switch {
	case l.bolt != "":
		return readBolt(ctx, l.bolt)
	case l.wal != "":
		return readWAL(ctx, l.wal)
	}
	return newStoreBuilder(""), nil
}

// locate returns the layout of the only server at a path.
func (s *pathCache) locate(path string) (serverLayout, error) {
	f, err := find(s, []string{path})
	switch {
	case err != nil:
		return serverLayout{}, err
	case len(f.layouts) == 1:
		return f.layouts[0], nil
	case len(f.layouts) > 1:
		return serverLayout{}, fmt.Errorf("%s has the files of %d servers, expected one, like %s", path, len(f.layouts), f.Stores[0])
	}
	for _, file := range f.rest {
		if file.path == filepath.Clean(path) || filepath.Base(file.path) == usualLog {
			return serverLayout{}, &UnusableError{file.path, fmt.Errorf("%s, expected a raft log", file.what)}
		}
	}
	return serverLayout{}, fmt.Errorf("%s has no raft log and no snapshot", path)
}

// UnusableError says that a file is damaged, or is something other than a raft log.
type UnusableError struct {
	Path string
	What error // follows "PATH is"
}

func (e *UnusableError) Error() string { return e.Path + " is " + e.What.Error() }
func (e *UnusableError) Unwrap() error { return e.What }
