package window

import (
	"cmp"
	"context"
	"math"
	"path/filepath"

	"raftscope/internal/loader"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/sm"
)

// Options say how to read a run.
type Options struct {
	Size   int  // see RollerOptions
	Fresh  bool // ignore any index, and check the rules again
	Verify bool // look for damage in all of a large recording before trusting its index. Otherwise it shows as ErrStale later
	Forget bool // see RollerOptions. Only Scan makes sense then

	Garbage func() // see RollerOptions

	// Growth is told before a large timeline is loaded from an index, and whether that replaces another one. It may be nil.
	Growth func(bytes int64, replaces bool)
}

// Reader reads a run of any length. It is a loader whose Timeline is replaced from time to time, and stays empty if there is an
// index. Call Read or Scan instead of the loader's Run.
type Reader struct {
	*load.Loader
	run    *Run
	roller *Roller // nil if there is an index
	cache  string  // where a new index belongs, or ""

	// Keep is called when all of a long source is read, to store it for the next time. It may be nil.
	Keep func(ctx context.Context, end replay.View)
}

// NewReader takes over a loader that has not run yet. path is that of its recording, or empty for a source. A recording that is
// followed has no use for an index, so pass Options.Fresh.
func NewReader(l *load.Loader, path string, opt Options) *Reader {
	r := &Reader{Loader: l}
	events := r.useIndex(path, opt)
	if r.run != nil {
		r.run.garbage = opt.Garbage
		r.run.growth = opt.Growth
		r.run.loadsAhead = true
		loader.Skip(l)
		return r
	}
	r.roller = NewRoller(RollerOptions{Size: opt.Size, Forget: opt.Forget, Garbage: opt.Garbage})
	if r.run = r.roller.run; events != nil {
		r.roller.recorded, r.run.events = true, events
	}
	loader.Divert(l, storing{r.roller})
	return r
}

// HasIndex reports whether there is a recording at a path, with an index that a Reader would use.
func HasIndex(path string, opt Options) bool {
	var r Reader
	opt.Fresh = false
	r.useIndex(path, opt)
	return r.run != nil
}

// VerifiedMax is the size in bytes up to which checking all of a recording takes no noticeable time.
const VerifiedMax = 64 << 20

// useIndex sets r.run if a recording has an index. It returns the recording, or nil if path is something else.
func (r *Reader) useIndex(path string, opt Options) *recording {
	file, err := frames.OpenFile(path)
	if err != nil {
		return nil
	}
	defer file.Close()
	path, _ = filepath.Abs(path) // it is opened again later
	events := &recording{path: path, header: headerText(file.Header()), damage: file.Damaged()}
	kinds, err := file.Kinds()
	// Lost events move all later positions. A cut after the last frame does not.
	if _, cut := file.Tail(); err == nil && len(kinds) > 0 && (file.Damaged() == 0 || cut && file.Damaged() == 1) {
		r.cache = cachedIndex(path, file)
	}
	for _, index := range []*recording{events, {path: r.cache, header: events.header}} {
		if opt.Fresh || r.cache == "" {
			break
		}
		windows, err := index.summaries(file.Last())
		if err == nil && (opt.Verify || file.Size() <= VerifiedMax || isSuspect(r.cache)) && !isIntact(path) {
			break
		}
		if err == nil {
			events.suspect = r.cache
			Used(r.cache)
			r.run = &Run{size: sizeOf(opt.Size), state: state{kinds: kinds, windows: windows, events: events, index: index}}
			return events
		}
	}
	events.damage = -1
	return events
}

// storing is a roller that fails if the disk does. Unlike a cluster, a reader can begin again.
type storing struct{ *Roller }

func (s storing) AppendPart(events []sm.Event) error {
	return cmp.Or(s.Roller.AppendPart(events), s.err)
}

// Run returns the run. It grows while Read or Scan runs, unless there is an index.
func (r *Reader) Run() *Run { return r.run }

// Read is the loader's Run. With an index, it returns at once. Otherwise it caches the index of a long recording.
func (r *Reader) Read(ctx context.Context) error {
	if err := r.Loader.Run(ctx); err != nil || r.roller == nil || !r.run.Long() || r.roller.opt.Forget {
		return err
	}
	if r.Keep != nil {
		r.Keep(ctx, r.Timeline().View())
	}
	// Damage inside a frame only shows when it is read. Such a recording is read again each time, so that each command reports it.
	if end := r.Timeline().View(); end.Missing() == 0 && r.Timeline().Damage().Events == 0 && r.hasOnlyCut() {
		// Without a cache, the next command takes as long.
		Cache(r.cache, r.Header(), func(file *recorder.File) error { return Attach(file, end) })
	}
	return nil
}

func (r *Reader) hasOnlyCut() bool {
	d := r.Progress().Damage
	return len(d.Reasons()) == 0 || d.Cut && len(d.Reasons()) == 1
}

// Scan is Read, and calls do with the whole run, part by part. A short run has one part.
func (r *Reader) Scan(ctx context.Context, do func(Part) error) error {
	if r.roller == nil {
		return cmp.Or(r.Read(ctx), r.run.Scan(ctx, 0, math.MaxInt, do))
	}
	r.roller.opt.Retired = do
	if err := r.Read(ctx); err != nil {
		return err
	}
	return do(Part{View: r.Timeline().View(), From: Own(r.Timeline()), Last: true})
}
