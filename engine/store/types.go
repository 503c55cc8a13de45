package store

import "raftscope/internal/stores/evidence"

type (
	// Store is what one server has on its disk: its log, term, vote and snapshots.
	Store = evidence.Store
	// Format is the library that wrote a log.
	Format = evidence.Format
	// Vote is a server's last vote. It is zero if the server has never voted.
	Vote = evidence.Vote
	// Entry describes a log entry without its contents.
	Entry = evidence.Entry
	// Type is raft's LogType, with the same numbers.
	Type = evidence.Type
	// Contents are the bytes of an entry.
	Contents = evidence.Contents
	// Log reads the contents of entries from the files.
	Log = evidence.Log
	// Configuration is the list of a cluster's members.
	Configuration = evidence.Configuration
	// Member is a server in a configuration.
	Member = evidence.Member
	// Snapshot describes a snapshot.
	Snapshot = evidence.Snapshot
)

// The formats.
const (
	BoltDB = evidence.BoltDB
	WAL    = evidence.WAL
)

// The types of entries.
const (
	Command    = evidence.Command
	Noop       = evidence.Noop
	AddPeer    = evidence.AddPeer
	RemovePeer = evidence.RemovePeer
	Barrier    = evidence.Barrier
	Config     = evidence.Config
)
