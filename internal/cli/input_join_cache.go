package cli

import (
	"cmp"
	"context"
	"io"
	"os"
	"slices"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

const (
	// openWritesMax is how many writes of real servers are joined to show one moment. That takes a few minutes.
	openWritesMax = 4 << 20
	// bytesPerEvent is more than a recording takes.
	bytesPerEvent = 8
)

// joinReader is reader for the recordings of servers. It caches a long run as one recording, because a join takes far longer than
// loading a window.
func (in *runFiles) joinReader(opt window.Options, terminal io.Writer) *window.Reader {
	usable := []string{in.cachedJoin(false, opt)} // the whole run is better than its end
	if !in.streams {
		in.writesMax, usable = openWritesMax, append(usable, in.cachedJoin(true, opt))
	}
	for _, path := range usable {
		if opt.Follow || !in.hasJoin(path, opt) {
			continue
		}
		if r, err := window.Open(path, opt); err == nil {
			return r
		}
	}
	r := window.OpenSource(in.source(opt.Follow, terminal), opt)
	r.Keep = func(ctx context.Context, end replay.View) {
		cached := in.cachedJoin(in.shortened, opt)
		haveChanged := !slices.Contains(usable, cached) // the files, while they were joined
		if opt.Follow || haveChanged || end.Events() > window.CacheBytesMax/bytesPerEvent {
			return
		}
		// Without it, the next command joins the files again.
		window.Cache(cached, in.serverSources(), joinedHeader(end.Timeline().Join()), func(file *recorder.File) error {
			return cmp.Or(file.WriteKinds(catalog.JoinedSpecs()), window.Events(ctx, end, 0, save.NewWriter(file).Take), window.Attach(file, end))
		})
	}
	return r
}

// joinedBefore returns the intact recording in the cache that has the whole run of the servers, or "".
func (in *runFiles) joinedBefore() string {
	if path := in.cachedJoin(false, verified.Options); in.servers != nil && in.hasJoin(path, verified.Options) {
		return path
	}
	return ""
}

// hasJoin reports whether the cache has a usable run at a path, and keeps it there.
func (in *runFiles) hasJoin(path string, opt window.Options) bool {
	window.MarkUsed(path, in.serverSources())
	return window.HasIndex(path, opt)
}

func (in *runFiles) serverSources() (all []window.CacheSource) {
	for _, path := range in.servers {
		all = append(all, window.SourceAt(path))
	}
	return all
}

// cachedJoin returns where the cache has the run of the servers' files as they are now, or only its end. Another build may join
// them differently.
func (in *runFiles) cachedJoin(shortened bool, opt window.Options) string {
	var total int64
	facts := []any{engine.Versions(), in.cut.shellFlags(), in.ignored, shortened}
	if c := in.cluster; c != nil { // these depend on the files of other clusters
		facts = append(facts, c.From.UnixNano(), c.Unjoined.String())
	}
	for _, path := range in.servers {
		full := fsutil.Absolute(path)
		info, err := os.Stat(path)
		if err != nil || in.isCopy(path) { // no later command would have that copy
			return ""
		}
		total += info.Size()
		calls, _ := window.Fingerprint(path, opt.Verify || total <= window.VerifiedMax)
		facts = append(facts, path, full, info.Size(), info.ModTime().UnixNano(), calls)
	}
	return window.CachePath(facts...)
}
