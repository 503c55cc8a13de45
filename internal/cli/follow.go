package cli

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"

	"raftscope/internal/cli/input"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/servers/join"
	"raftscope/replay"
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

// followedServers connects the join of running servers with one cockpit. It implements tui.Servers.
type followedServers struct {
	watched []string       // see join.Options.Watch
	after   *join.Outdated // see join.Options.After
	newest  func() *replay.Timeline

	present  atomic.Pointer[join.Present]
	outdated atomic.Pointer[join.Outdated]

	reopens     bool
	breakpoints []breaks.Break // for the next cockpit
}

// reach lets time pass in the run. What hangs makes no events, but it gets older.
func (f *followedServers) reach(p join.Present) {
	recorded.SetEnd(f.newest(), p.At)
	f.present.Store(&p)
}

// failure returns the error of the join, or nil if it only asks to open the files again. f may be nil.
func (f *followedServers) failure(err error) error {
	o, ok := errors.AsType[*join.Outdated](err)
	if !ok || f == nil {
		return err
	}
	f.outdated.Store(o)
	return nil
}

// Silent implements tui.Servers.
func (f *followedServers) Silent() map[string]sm.Time {
	if p := f.present.Load(); p != nil {
		return p.Silent
	}
	return nil
}

// Outdated implements tui.Servers.
func (f *followedServers) Outdated() string {
	if o := f.outdated.Load(); o != nil {
		return o.Error()
	}
	return ""
}

// Reopen implements tui.Servers.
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
	}
	in.followed = next
	in.servers = slices.DeleteFunc(slices.Clone(in.servers), isMissing)
}
