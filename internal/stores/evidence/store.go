package evidence

import "context"

// Store is what one server has on its disk: its log, term, vote and snapshots.
//
// Its strings come from outside. They are kept as they are, so clean them before you show them.
type Store struct {
	Path   string // the folder or file that was opened
	Format Format // of the log
	ID     string // the server's own ID if its folder has it, like Consul's node-id; or empty

	Unpacked string // the temporary copy of Path, if that is in an archive; or empty

	Size int64 // bytes of the files of the log, the term and the vote
	Free int64 // bytes of Size that are unused, like bbolt's free pages

	Term uint64 // the current term; 0: not stored
	Vote Vote

	Entries        []Entry         // by index. Installing a snapshot can leave a gap.
	Configurations []Configuration // those in the log, by index
	Snapshots      []Snapshot      // newest first, as raft sorts them

	snapshotStore SnapshotStore
	logState      LogState

	// Skipped is the number of old entries that Entries leaves out, because the log has too many.
	Skipped uint64
	// Damaged says that entries or configurations are left out, because they cannot be read. So a gap
	// in Entries need not be from a snapshot. Raft itself would fail on such a log.
	Damaged bool
	// Problems are sentences about what is wrong with the files, and what was read instead.
	Problems []string

	Log Log // reads the contents of entries; nil if there are no entries
}

// Format is the library that wrote a log.
type Format string

// The formats. A store has no format if it only has snapshots, or only a term and a vote.
const (
	BoltDB Format = "raft-boltdb"
	WAL    Format = "raft-wal"
)

// Vote is a server's last vote. It is zero if the server has never voted.
type Vote struct {
	Term      uint64
	Candidate string // its address, as the transport encodes it
}

// Entry describes a log entry without its contents, so that a long log needs little memory.
type Entry struct {
	Index, Term uint64
	Hash        uint64 // of its type and data, the same in all formats
	Appended    int64  // when the leader appended it, in ns since 1970; 0: unknown, as before raft 1.3.0
	Size        uint32 // bytes of data
	Type        Type
	Lead        byte // the first byte of its data, where Consul and Nomad keep the type of a command
}

// Type is raft's LogType (log.go), with the same numbers.
type Type uint8

// The types of entries. AddPeer and RemovePeer are the configurations of raft protocol 0 and 1.
const (
	Command Type = iota
	Noop
	AddPeer
	RemovePeer
	Barrier
	Config
)

// Contents are the bytes of an entry.
type Contents struct {
	Entry
	Data, Extensions []byte
}

// Log reads the contents of entries from the files. It may be used by several goroutines.
type Log interface {
	// Read calls each for the entries from one index to another, both included, until it returns
	// false. each must not keep the slices. Read fails if an entry has changed since the store was read.
	Read(ctx context.Context, from, to uint64, each func(Contents) bool) error
}

// Configuration is the list of a cluster's members.
type Configuration struct {
	Index   uint64 // of its entry
	Members []Member
}

// Member is a server in a configuration.
type Member struct {
	ID       string `json:"id"`
	Address  string `json:"address"`
	Nonvoter bool   `json:"non_voter"`
}

// Snapshot describes a snapshot.
type Snapshot struct {
	Path          string // its folder, or its file
	Index, Term   uint64 // of the last entry that it covers
	Configuration Configuration
	Size          int64    // bytes
	Problem       string   // why it cannot be restored, like "its state.bin is missing"; or empty
	checksum      Checksum // see IntegrityOf

	guessed bool // it is not here: it reaches at least Index, where the term is at most Term
}
