// Package store finds and reads the files that a raft server keeps on its disk.
//
// [Find] says what the files in a directory are. [Read] turns those of one server into a [Store].
// The other names describe their results and errors.
//
// Both functions recognize files by their contents. They never write, and never wait for a lock or a pipe.
//
// These layouts are known:
//
//	any program    raft.db, or a log and a stable store in two files, or a directory of raft-wal
//	               snapshots/TERM-INDEX-TIME/{meta.json,state.bin}
//	Consul, Nomad  raft/{raft.db or wal/, snapshots/}, node-id
//	Vault          raft/{raft.db or wal/}, vault.db, node-id
//	rqlite         raft.db, rsnapshots/TERM-INDEX-TIME/meta.json, rsnapshots/TERM-INDEX-TIME.db
//
// Paths and other strings in results and errors come from outside. Clean them before you show them.
package store

import (
	"context"

	"raftscope/internal/stores/boltfile"
	"raftscope/internal/stores/store"
	"raftscope/internal/stores/walfile"
)

// IndexMax is the highest index or term that Read accepts. No real log gets there, so sums of indexes
// do not overflow.
const IndexMax = store.IndexMax

// Errors of Read and of a store's Log can wrap these.
var (
	// ErrDamaged means that bbolt cannot have left a file like this.
	ErrDamaged = boltfile.ErrDamaged
	// ErrCodec means that the entries of a raft-wal directory are intact, but in a program's own encoding.
	ErrCodec = walfile.ErrCodec
)

type (
	// Found says what the files under some paths are: Stores, Peers, Recordings, Texts and Others.
	// Each list is in the order of the paths, then by name.
	Found = store.Found
	// Other is a file or a directory that raftscope does not open by itself.
	Other = store.Other
)

// Find searches files and directories. It follows symbolic links, lists everything once, and leaves out
// hidden directories. It only fails if one of the paths does not exist, or if ctx ends.
func Find(ctx context.Context, paths ...string) (Found, error) { return store.Find(ctx, paths...) }

// Read reads the files of one server. path is its raft.db, its directory of raft-wal, or a directory that has
// no other server in it. Read also finds the snapshots, the stable store and the ID next to a log.
//
// If a part of the files is damaged, the store has the rest, and its Problems say so. An error is one
// line that names the file. Read starts no goroutine, and does not wait for a running server.
func Read(ctx context.Context, path string) (*Store, error) { return store.Read(ctx, path) }
