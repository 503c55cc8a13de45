package evidence

import (
	"slices"
	"time"

	"raftscope/internal/base/nodename"
	"raftscope/sm/catalog"
)

// ServersMax is the largest number of stores that are compared.
const ServersMax = 32

// Files is everything that is known about a cluster from outside.
type Files struct {
	Stores []*Store
	Names  map[string]string // by Store.Path: a name, an ID or an address that the user gave
	Known  []Identity        // servers that are known from elsewhere, like their logs
	Peers  []Peers
	Unused []UnusedFile

	Unreadable []UnusedFile // stores and the like, with the error
	BadPeers   []UnusedFile // files that are meant as a peers.json, likewise
	FlawedLogs []UnusedFile // server logs with lines that could not be read

	CleanSnapshots map[string]bool // by Store.Path: the file CleanSnapshot is next to it
}

// LeaveOut adds a file to Unused.
func (f *Files) LeaveOut(path, what string) {
	f.Unused = append(f.Unused, UnusedFile{Path: path, What: what})
}

// Identity is what is known about a server from its log, or from the logs of others. All but Name may be empty.
type Identity struct {
	Name, ID, Address string

	OwnAddress string    // what the server called itself at its last start
	LastLine   time.Time // when its log ends
	LostData   time.Time // when it came back empty
	Death      *Death    // nil unless it has died of its files
	Reached    LoggedProgress
}

// UnusedFile is a file or a folder that plays no part.
type UnusedFile struct {
	Path string `json:"path"`
	What string `json:"what"` // like "a gzip file"

	Skipped bool `json:"-"` // it could not be read, and may have a server's data or log
	Matters bool `json:"-"` // the user has asked for it
	Partly  bool `json:"-"` // its beginning does play a part
}

func (u UnusedFile) sentence() string { return cleanText(u.Path) + " is " + cleanSentences(u.What) }

// Cluster is the servers of one cluster, compared. Its names and sentences are safe to print.
// It does not change, so several goroutines may use it.
type Cluster struct {
	Servers ServerGroup // those with files, sorted by name
	Absent  ServerGroup // members whose files are not here

	// Configuration is the latest one of the most up-to-date server. It has no members if the files have none.
	// In a split, it is that of the side with the most voters.
	Configuration Configuration

	// Each of these is also a finding.
	Sides []HistorySide // of a split, the one with the newest entry first; nil unless several can elect a leader
	Moved []AddressChange
	Wiped []Wipe

	Ranges   []Range   // the logs from index 1 to the highest one
	Findings []Finding // the most important one first; never empty
	Peers    []Peers
	Unused   []UnusedFile
	Unread   []UnusedFile // the files that could not be read in full

	cleanSnapshots map[string]bool // see Files

	hasSetAside bool // the files of a server are in Unused

	unreadable []UnusedFile
	badPeers   []UnusedFile
	flawedLogs []UnusedFile
	histories  []HistorySide // at least one, unless there are no servers
	retired    ServerGroup   // servers that only older configurations have
	uneven     bool          // the files may be of different moments, so a server may have more than its files
	incomplete bool          // Ranges ends early, because there are too many
}

// Server is one server of the cluster.
type Server struct {
	Name    string // valid as the name of a node
	ID      string // as in the configuration, not cleaned; empty if it is unknown or no member
	Address string // likewise
	Assumed bool   // nothing says whose files these are, so ID and Address are those of any free member
	Voter   bool   // in the cluster's configuration
	Member  bool

	Store *Store // nil if the server is absent

	Last      catalog.Position // of its log or its snapshot, as raft compares it in an election
	Committed uint64           // its entries up to here are known to be committed
	Broken    string           // why raft cannot start from its files; or empty
	Election  Election

	// SnapshotMissing is set if the log needs a snapshot, and none is here. Usually only the
	// raft.db was copied, so the server is taken to have one that reaches its log.
	SnapshotMissing bool

	snapshot Snapshot // the one that raft would restore, or else the newest one, or zero
	log      []Entry  // Store.Entries without leftovers from before the snapshot
	configs  []Configuration
	history  int // in Cluster.histories

	ownAddress    string // from its log, if that contradicts Address
	formerAddress string // likewise, but Address is newer
	cloned        bool   // another server has run with its ID
	rejoined      bool   // see hasRejoined
	isSuspect     bool   // it has a twin that no majority of the copies confirms
	wiped         bool   // it is in Cluster.Wiped
	outdated      string // the sentence that shows that it has run since its files were copied; or empty
	death         *Death
}

// New compares the stores. There must be at least one. Stores that do not belong to the cluster
// become Unused, with a finding that says why.
func New(f Files) *Cluster {
	c := &Cluster{Peers: f.Peers, Unused: slices.Clone(f.Unused), unreadable: f.Unreadable, badPeers: f.BadPeers, flawedLogs: f.FlawedLogs}
	c.cleanSnapshots = f.CleanSnapshots
	for _, store := range f.Stores {
		c.Servers = append(c.Servers, newServer(store, f.CleanSnapshots[store.Path]))
	}
	for _, u := range slices.Concat(f.Unreadable, f.BadPeers) {
		c.add(Damaged, u.sentence(), "It is left out.")
	}
	c.keepOneCluster()
	c.lendConfigurations()
	c.identify(f)
	c.locate(f.Known)
	c.noteWipes(f.Known)
	c.noteDeaths(f.Known)
	c.noteOutdated(f.Known)
	c.compare()
	c.noteSuspects()
	for _, s := range c.Servers {
		s.Election = c.election(s)
		if s.Election.Chance != CannotWin {
			s.Election.Lost = c.removedBy(s)
		}
		if canWin(s) && s.mayFail() {
			s.Election.Text = "yes, if it can run"
		}
	}
	c.noteUnread(f)
	c.find()
	return c
}

// Named returns the server with a name, or nil. It may be absent.
func (c *Cluster) Named(name string) *Server {
	return c.first(func(s *Server) bool { return s.Name == name })
}

// NameOf returns the name of the server with an ID or an address. If there is none, it returns
// the text itself, cleaned.
func (c *Cluster) NameOf(idOrAddress string) string {
	s := c.byID(idOrAddress)
	if s == nil {
		s = c.first(func(s *Server) bool { return s.Address == idOrAddress })
	}
	if s == nil || idOrAddress == "" {
		return cleanText(idOrAddress)
	}
	if s.Assumed { // the name of its files may be that of another member
		return cleanText(nodename.ShortID(idOrAddress))
	}
	return s.Name
}

func (c *Cluster) byID(id string) *Server {
	return c.first(func(s *Server) bool { return id != "" && s.ID == id })
}

func (c *Cluster) first(is func(*Server) bool) *Server {
	for _, all := range []ServerGroup{c.Servers, c.Absent, c.retired} {
		if i := slices.IndexFunc(all, is); i >= 0 {
			return all[i]
		}
	}
	return nil
}

// ServerGroup is some servers.
type ServerGroup []*Server

func (g ServerGroup) where(test func(*Server) bool) (some ServerGroup) {
	for _, s := range g {
		if test(s) {
			some = append(some, s)
		}
	}
	return some
}

func (g ServerGroup) without(some ...*Server) ServerGroup {
	return g.where(func(s *Server) bool { return !slices.Contains(some, s) })
}

func (g ServerGroup) has(s *Server) bool { return slices.Contains(g, s) }

// mostUpToDate returns the server with the most up-to-date log.
func mostUpToDate(servers ServerGroup) *Server {
	return slices.MinFunc(servers, newestFirst)
}

func newestFirst(a, b *Server) int { return b.Last.Compare(a.Last) }
