package join

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/unjoined"
)

// Options are the options of Open.
type Options struct {
	// Follow lets Steps wait for what the servers write later. It then ends with its context, or when all servers have shut down.
	Follow bool
	// Watch has the directories and files in which Follow looks for further servers. Open then needs no paths, and Steps also
	// continues after all servers have shut down.
	Watch []string
	// After is the error with which the last run over these files ended, or nil. The clusters that it has left behind stay out.
	After *OutdatedError
	// Reaches, if it is set, is called after each step with the phase Waits.
	Reaches func(Present)
	// Late, if it is set, is called for each step that gets a later time than its own, because the others had not waited for it.
	Late func(by time.Duration)
	// Waits, if it is set, is called each time Open or Steps waits for the files to grow. If one server holds up the others,
	// awaited says what is missing: "n2's file", "n2's clock". Otherwise it is empty.
	Waits func(awaited string)
	// Progress, if it is set, is told how many bytes Open and Steps have read, and how many they will read together. They read each
	// byte three times. It is called on their goroutine.
	Progress func(read, total int64)
	// Cut, if it is set, is told the first and last moment in the files, and returns the part to keep. Open keeps the batches that
	// overlap it, and returns its error.
	Cut func(first, last time.Time) (from, to time.Time, err error)
	// WritesMax, if it is set, is how many writes the files may have without a Cut. Of more, Open only keeps the newest, with a warning.
	WritesMax uint64
	// Shortens, if it is set, is called if WritesMax leaves something out.
	Shortens func()
	// Ignored are files that the caller has left out, because they are no recordings. Each gets a warning.
	Ignored []string
	// Name, if it is set, returns what users call a path. That differs for a temporary copy.
	Name func(path string) string
	// Cluster, if it is set, is the one to open, from Clusters. Otherwise the files must have one, apart from those that it has replaced.
	Cluster *Cluster
	// Home, if it is set, names the program or test that has written a file. By default, the file's directory stands for that.
	Home func(path string) string
}

// Run is the joined recordings. Any goroutine may call its methods, but only one at a time may use Steps or Close.
type Run struct {
	options Options
	reader  frameReader
	files   []*recordingFile
	lives   []*serverLife
	lifeOf  map[lifeKey]*serverLife
	roster  serverRoster
	peers   peerCache

	confirmed map[lifePair]bool
	pin       axisPin
	unjoined  unjoined.Nodes
	replaced  time.Duration // when an earlier cluster in the same files ended; zero if there is none
	shortened string        // says what Options.WritesMax has left out; empty if nothing

	followState

	batches    int   // how many the scans have found
	released   int   // how many of those the lives no longer list
	unpackable int64 // how many more bytes they may unpack
	room       int64 // how many more bytes the peers of the lives may need

	origin      time.Duration // time 0 of the run on the axis of the clocks
	read, total int64         // see Options.Progress
	surveyed    int64         // read, when Open returned
	warnings    atomic.Pointer[[]string]
}

// Open reads the recordings of servers, and aligns their clocks. The files can be in any order, and they can overlap. Its errors
// are one line for the user. Close the run when you are done.
func Open(ctx context.Context, paths []string, opt Options) (*Run, error) {
	r := newRun(opt)
	if err := r.open(ctx, paths); err != nil {
		r.reader.close()
		return nil, err
	}
	r.surveyed = r.read
	return r, nil
}

func newRun(opt Options) *Run {
	r := &Run{options: opt, lifeOf: map[lifeKey]*serverLife{}, confirmed: map[lifePair]bool{}, room: roomMin}
	r.polled = time.Now()
	r.peers = peerCache{&r.roster, map[calls.ServerID]*knownServer{}}
	r.roster.known = map[calls.ServerID]*knownServer{}
	return r
}

// scanAll lists the batches of some files.
func (r *Run) scanAll(ctx context.Context, paths []string) error {
	byName := func(a, b string) int { return strings.Compare(r.nameOf(a), r.nameOf(b)) }
	for _, path := range slices.SortedStableFunc(slices.Values(paths), byName) { // the order of the arguments must not change the names
		if err := r.addFile(path); err != nil {
			return err
		}
	}
	r.openWatched()
	for _, f := range r.files {
		if err := r.scan(ctx, f, f.info.Size()); err != nil {
			return err
		}
	}
	return nil
}

func (r *Run) nameOf(path string) string {
	if r.options.Name != nil {
		path = r.options.Name(path)
	}
	return human.Clean(path)
}

func (r *Run) open(ctx context.Context, paths []string) error {
	if len(paths) == 0 && len(r.options.Watch) == 0 {
		return errors.New("no recordings, expected the files of at least one server")
	}
	if err := r.scanAll(ctx, paths); err != nil {
		return err
	}
	r.limitWrites()
	if err := r.cutEarly(ctx); err != nil {
		return err
	}
	if err := r.surveyAll(ctx); err != nil {
		return err
	}
	if err := r.align(); err != nil {
		return err
	}
	if r.options.Follow {
		if err := r.settle(ctx); err != nil {
			return err
		}
	}
	if len(r.lives) == 0 {
		return r.files[0].fail(errors.New("it has no calls, expected at least one batch. The recorder may have been off"))
	}
	if err := r.separate(ctx); err != nil {
		return err
	}
	r.describeClocks()
	if err := r.cut(); err != nil {
		return err
	}
	if err := r.checkCluster(); err != nil {
		return err
	}
	if err := r.setOrigin(); err != nil {
		return err
	}
	if r.replaced != 0 {
		r.describeClocks()
	}
	r.warn()
	return nil
}

// Close closes the files.
func (r *Run) Close() error {
	r.reader.close()
	return nil
}

// Start returns the date and time of time 0.
func (r *Run) Start() time.Time { return date(r.origin) }

// Servers returns all servers that the recordings mention, sorted by name.
func (r *Run) Servers() (servers []Server) {
	all := r.roster.all()
	r.roster.update(func() {
		for _, s := range all {
			if copied := s.Server; !s.hidden {
				copied.Files = slices.Clone(s.Files)
				servers = append(servers, copied)
			}
		}
	})
	return servers
}

// Node returns the name in the run for a server's ID or address. It is a valid name, see package nodename.
func (r *Run) Node(id calls.ServerID) string {
	id = calls.ServerID(human.Clean(string(id)))
	if s := r.roster.find(id, true); s != nil {
		return s.Node
	}
	return overflow
}

// Warnings returns what the user should know about the files, like damage or a clock that stepped. Each is one line.
func (r *Run) Warnings() []string { return slices.Clone(*r.warnings.Load()) }

func (r *Run) advance(bytes int64) {
	if r.read += bytes; r.options.Progress != nil {
		r.options.Progress(r.read, max(r.read, r.total))
	}
}

// rewind prepares the progress and the counts for Steps.
func (r *Run) rewind() {
	r.read, r.total = r.surveyed, r.surveyed
	for _, l := range r.lives {
		for i := range l.batches {
			r.total += int64(l.batches[i].length)
		}
	}
	r.roster.update(func() {
		for _, s := range r.roster.servers {
			s.Received, s.Unlinked, s.Lost, s.begun = 0, 0, 0, 0
		}
	})
}
