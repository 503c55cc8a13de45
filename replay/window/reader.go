package window

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/sm"
)

// Options say how to read a run.
type Options struct {
	Size   int  // see AppenderOptions
	Fresh  bool // ignore any index, and check the rules again
	Verify bool // look for damage in all of a large recording before trusting its index. Otherwise it shows as ErrStale later
	Forget bool // see AppenderOptions. Only Scan makes sense then
	Frugal bool // save memory: a scan does not load the next part ahead, and WithLifetime pins fewer machines

	Follow bool          // see load.Options. A growing recording has no use for an index
	Kinds  []sm.KindSpec // see load.Options

	Garbage func() // see AppenderOptions

	// Growth is told before a large timeline is loaded from an index, and whether that replaces another one. It may be nil.
	Growth func(bytes int64, replaces bool)
}

// Reader reads a run of any length. It is a loader whose Timeline is replaced from time to time, and stays empty if there is an
// index. Call Read or Scan instead of the loader's Run.
type Reader struct {
	*load.Loader
	run      *Run
	file     *File     // nil for a source
	cached   *File     // the index in the cache, or nil
	appender *Appender // nil if there is an index
	cache    string    // where a new index belongs, or ""

	// Keep is called when all of a long source is read, to store it for the next time. It may be nil.
	Keep func(ctx context.Context, end replay.View)
}

// File returns the recording, or nil for a source.
func (r *Reader) File() *File { return r.file }

// Files returns all that Close closes. Unlike the reader, they keep no timeline in memory.
func (r *Reader) Files() []*File {
	return slices.DeleteFunc([]*File{r.file, r.cached}, func(f *File) bool { return f == nil })
}

// Close closes the files of the run. The timelines that are loaded stay valid.
func (r *Reader) Close() (err error) {
	for _, file := range r.Files() {
		err = errors.Join(err, file.Close())
	}
	return err
}

// Indexed reports whether the run is opened by its index.
func (r *Reader) Indexed() bool { return r.appender == nil }

// strictAppender is an appender that fails if the disk does. Unlike a cluster, a reader can begin again.
type strictAppender struct{ *Appender }

func (s strictAppender) AppendPart(events []sm.Event) error {
	return cmp.Or(s.Appender.AppendPart(events), s.err)
}

// Run returns the run. It grows while Read or Scan runs, unless there is an index.
func (r *Reader) Run() *Run { return r.run }

// Read is the loader's Run. With an index, it returns at once. Otherwise it caches the index of a long recording.
func (r *Reader) Read(ctx context.Context) error {
	if err := r.Loader.Run(ctx); err != nil || r.appender == nil || !r.run.Long() || r.appender.opt.Forget {
		return err
	}
	if r.Keep != nil {
		r.Keep(ctx, r.Timeline().View())
	}
	// Damage inside a frame only shows when it is read. Such a recording is read again each time, so that each command reports it.
	if end := r.Timeline().View(); r.file != nil && end.Missing() == 0 && r.Timeline().Damage().Events == 0 && r.hasOnlyCut() {
		// Without a cache, the next command takes as long.
		Cache(r.cache, []CacheSource{r.file.source()}, r.Header(), func(file *recorder.File) error { return Attach(file, end) })
	}
	return nil
}

func (r *Reader) hasOnlyCut() bool {
	d := r.Progress().Damage
	return len(d.Reasons()) == 0 || d.Cut && len(d.Reasons()) == 1
}

// Scan is Read, and calls do with the whole run, part by part. A short run has one part.
func (r *Reader) Scan(ctx context.Context, do func(Part) error) error {
	if r.appender == nil {
		return cmp.Or(r.Read(ctx), r.run.Scan(ctx, 0, math.MaxInt, do))
	}
	r.appender.opt.Retired = do
	if err := r.Read(ctx); err != nil {
		return err
	}
	return do(Part{View: r.Timeline().View(), From: ExactFrom(r.Timeline()), Last: true})
}

// Open opens the run in a recording, and holds the file until the reader is closed. It fails like load.Open.
func Open(path string, opt Options) (*Reader, error) {
	l, err := load.Open(path, load.Options{Follow: opt.Follow, Kinds: opt.Kinds})
	if err != nil {
		return nil, err
	}

	r := &Reader{Loader: l}
	if first := l.File(); first != nil { // else it is a trace
		r.file = fileOf(first)
		if !opt.Follow { // a follower must see the file itself, to notice that it grows or is replaced
			first.ReadThrough(r.file)
		}
		r.useIndex(opt)
	}
	if r.run == nil {
		r.roll(opt)
	}
	return r, nil
}

// OpenSource is Open for a run that is in no recording.
func OpenSource(src load.Source, opt Options) *Reader {
	r := &Reader{Loader: load.From(src)}
	r.roll(opt)
	return r
}

// Retry calls attempt, which opens a run with some options and loads what it needs. An index is only found to be stale during
// such a load. Then Retry calls attempt once more, with options that trust none. So attempt must print no results.
func Retry[T any](opt Options, attempt func(Options) (T, error)) (T, error) {
	got, err := attempt(opt)
	if !errors.Is(err, ErrStale) {
		return got, err
	}

	opt.Verify = true
	opt.Fresh = true
	return attempt(opt)
}

// HasIndex reports whether there is a recording at a path, with an index that a Reader would use.
func HasIndex(path string, opt Options) bool {
	r, err := Open(path, Options{Verify: opt.Verify})
	if err != nil {
		return false
	}
	defer r.Close()

	return r.Indexed()
}

// VerifiedMax is the size in bytes up to which checking all of a recording takes no noticeable time.
const VerifiedMax = 64 << 20

// roll makes the loader build the run from all of its events.
func (r *Reader) roll(opt Options) {
	r.appender = NewAppender(AppenderOptions{Size: opt.Size, Forget: opt.Forget, Garbage: opt.Garbage})
	r.run = r.appender.run
	if r.file != nil {
		r.appender.recorded = true
		r.run.events = &indexedRecording{File: r.file, damage: anyDamage}
	}
	r.Loader.Target = strictAppender{r.appender}
}

// useIndex sets r.run if the recording or the cache has a usable index.
func (r *Reader) useIndex(opt Options) {
	listed, err := r.file.Frames()
	if err != nil {
		return // the loader says why
	}

	kinds, err := listed.Kinds()
	_, cut := listed.Tail()
	// Lost events move all later positions. A cut after the last frame does not.
	keepsPositions := listed.Damaged() == 0 || cut && listed.Damaged() == 1
	if err != nil || len(kinds) == 0 || !keepsPositions {
		return
	}

	r.cache = cachedIndex(r.file, listed)
	if opt.Fresh || opt.Follow || r.cache == "" {
		return
	}

	index, windows := r.findIndex(listed.Last())
	mustVerify := opt.Verify || listed.Size() <= VerifiedMax || isSuspect(r.cache)
	if index == nil || mustVerify && !r.file.Intact() {
		return
	}

	MarkUsed(r.cache, []CacheSource{r.file.source()})
	events := &indexedRecording{File: r.file, damage: listed.Damaged(), suspect: r.cache}
	r.run = &Run{
		size: sizeOf(opt.Size), garbage: opt.Garbage, growth: opt.Growth, loadsAhead: true, frugal: opt.Frugal,
		kinds: kinds, windows: windows, events: events, index: index,
	}
	r.Loader.SkipEvents = true
}

// findIndex returns an intact index of the events up to a number, or nil. It holds one in the cache open, because any other
// process may remove that.
func (r *Reader) findIndex(last uint64) (*indexedRecording, []Summary) {
	own := &indexedRecording{File: r.file}
	if windows, err := own.summaries(last); err == nil {
		return own, windows
	}

	file, err := OpenFile(r.cache)
	if err != nil {
		return nil, nil
	}

	cached := &indexedRecording{File: file}
	windows, err := cached.summaries(last)
	if err != nil || headerText(file.header) != headerText(r.file.header) {
		file.Close()
		return nil, nil
	}

	r.cached = file
	return cached, windows
}
