package cli

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"raftscope/internal/cli/input"
	"raftscope/internal/sidejobs/join"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/sm"
)

// findFollowed is findInput for --follow. Servers can start later, so a directory needs no recording yet.
func (s streams) findFollowed(ctx context.Context, args []string, cut cutFlags) (*runFiles, error) {
	all, err := s.files.All(ctx, args, input.Runs...)
	if err != nil {
		return nil, err
	}

	var watched []string
	for i, a := range all {
		if a.In == input.Folder && !a.Kind.IsRun() {
			all[i] = input.Input{Arg: a.Arg, Kind: input.ServerRecording, In: input.Folder}
		}
		if isCopy := a.In == input.Archive || s.files.Real(a.Name()) != a.Name(); !isCopy {
			watched = append(watched, a.Name())
		}
	}

	in, err := s.runOf(ctx, all, cut)
	if err != nil || all[0].Kind != input.ServerRecording {
		return in, err
	}
	if in.servers == nil {
		in.servers = []string{} // nil would mean another kind of run
	}
	in.followed = &followedServers{watched: watched}
	return in, nil
}

// followedServers connects the join of running servers with one cockpit. It implements tui.RunningServers.
type followedServers struct {
	watched []string            // see join.Options.Watch
	after   *join.OutdatedError // see join.Options.After
	newest  func() *replay.Timeline

	present  atomic.Pointer[join.Present]
	outdated atomic.Pointer[join.OutdatedError]
	late     atomic.Int64 // only the join writes it

	reopens     bool
	breakpoints []breaks.Break // for the next cockpit
}

// advanceTo lets time pass in the run. What hangs makes no events, but it gets older.
func (f *followedServers) advanceTo(p join.Present) {
	f.newest().SetEnd(p.At)
	f.present.Store(&p)
}

// failure returns the error of the join, or nil if it only asks to open the files again. f may be nil.
func (f *followedServers) failure(err error) error {
	o, ok := errors.AsType[*join.OutdatedError](err)
	if !ok || f == nil {
		return err
	}
	f.outdated.Store(o)
	return nil
}

// Silent implements tui.RunningServers.
func (f *followedServers) Silent() map[string]sm.Time {
	if p := f.present.Load(); p != nil {
		return p.Silent
	}
	return nil
}

func (f *followedServers) noteLate(by time.Duration) { f.late.Store(int64(max(by, f.Late()))) }

// Late implements tui.RunningServers.
func (f *followedServers) Late() time.Duration { return time.Duration(f.late.Load()) }

// Outdated implements tui.RunningServers.
func (f *followedServers) Outdated() string {
	if o := f.outdated.Load(); o != nil {
		return o.Error()
	}
	return ""
}

// Reopen implements tui.RunningServers.
func (f *followedServers) Reopen(breakpoints []breaks.Break) {
	f.reopens = true
	f.breakpoints = breakpoints
}

// prepareFollowing prepares the next cockpit, if it follows servers. Files may have gone since the last one, and the join finds new ones.
func (in *runFiles) prepareFollowing() {
	if in.followed == nil {
		return
	}

	next := &followedServers{watched: in.followed.watched, after: in.followed.after}
	if o := in.followed.outdated.Load(); o != nil {
		next.after = o
		if o.NewCluster {
			in.cut = cutFlags{} // its times were those of the old cluster
			in.cluster = nil
			in.clusters = nil
		}
		if o.Merged != nil {
			*in = *in.forCluster(o.Merged)
		}
	}
	in.followed = next
	in.servers = slices.DeleteFunc(slices.Clone(in.servers), isMissing)
}

// regrouped returns the input with the clusters that its followed servers have now, and none of them chosen.
func (in *runFiles) regrouped(ctx context.Context) *runFiles {
	now := *in
	now.followed = &followedServers{watched: in.followed.watched}
	now.servers = slices.DeleteFunc(slices.Clone(in.servers), isMissing)
	now.cluster = nil
	now.cut.cluster = 0

	all, err := join.Clusters(ctx, now.servers, join.Options{Name: in.copies.Shown, Watch: in.followed.watched})
	if err == nil { // a file can be rotated while it is read
		now.clusters = all
	}
	return &now
}

// errRegrouped ends a list of clusters that is out of date.
var errRegrouped = errors.New("the clusters have changed")

// awaitRegrouping returns when the followed servers have other clusters than in.clusters, or when ctx ends.
func (in *runFiles) awaitRegrouping(ctx context.Context) {
	const restFactor = 10 // large files take long to list
	isSame := func(a, b *join.Cluster) bool { return a.Dir == b.Dir && slices.Equal(a.Nodes, b.Nodes) }

	for pause := time.Duration(0); ; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(max(pause, time.Second/2)):
		}

		began := time.Now()
		if !slices.EqualFunc(in.clusters, in.regrouped(ctx).clusters, isSame) {
			return
		}
		pause = restFactor * time.Since(began)
	}
}
