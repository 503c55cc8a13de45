package window

import (
	"errors"

	"raftscope/replay/load"
)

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
