package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/health"
	"raftscope/internal/sidejobs/join"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui"
)

func newReplay(s streams) *cobra.Command {
	var look cockpitFlags
	var cut cutFlags
	var follow, worst bool
	c := &cobra.Command{
		Use:   "replay [flags] FILE...",
		Short: "Open a recording in the cockpit",
		Long: "Open a recording in the cockpit, on a list of what happened. You can go to any moment.\n" +
			"If you write or cause a fault there, a simulated run continues live from that moment.\n\n" +
			filesHelp + "\n\n" +
			"With --follow, the cockpit shows new events while another process records them.\n" +
			"In a directory, it waits for servers that start later. A breakpoint stops the\n" +
			"screen, but not the servers.",
		Example: "  raftscope run --record run.rsc FILE\n" +
			"  raftscope replay run.rsc\n" +
			"  raftscope replay n1.rsc n2.rsc n3.rsc\n" +
			"  raftscope replay --follow --from -1m recordings/",
		Args: someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			if err := cmp.Or(look.check(), notBoth(c.Flags(), "follow", "to"), notBoth(c.Flags(), "worst", "follow", "from", "to")); err != nil {
				return misuse(err)
			}
			find := s.forCockpit().findInput
			if follow {
				find = s.forCockpit().findFollowed
			}
			in, err := find(c.Context(), args, cut)
			if err != nil {
				return err
			}
			in.worst = worst
			return replayFiles(c, s, look, in, follow)
		},
		ValidArgsFunction: completeRecordings,
	}
	look.add(c)
	cut.add(c)
	c.Flags().BoolVar(&follow, "follow", false, "show new events while another process records them")
	c.Flags().BoolVar(&worst, "worst", false, "open at the worst thing that happened, or else at the end")
	return c
}

// replayFiles opens a run in the terminal.
func replayFiles(c *cobra.Command, s streams, look cockpitFlags, in *runFiles, follow bool) error {
	if in.needsList(follow) {
		return replayClusters(c, s, look, in, follow)
	}

	p, err := s.newCockpit(look, "raftscope events "+in.shellArgs())
	if err != nil {
		return err
	}

	ctx := c.Context()
	err = withCleanup(c, s, func() error {
		for src := (tui.Source{Follow: follow, Notice: human.Clean(strings.Join(in.problems, ". "))}); ; {
			in.prepareFollowing()
			err := p.showRecording(c.Context(), in, src)
			switch f := in.followed; {
			case err == nil && f != nil && f.reopens:
				src.Breakpoints = f.breakpoints
				src.Notice = f.Outdated() + ", so the run begins again"
			case errors.Is(err, errNoRoom):
				in.cut.from = followedAgain
				src.Notice = errNoRoom.Error() + ", so it begins again at the last minute. To open an earlier part, use --from and --to"
			default:
				return err
			}
		}
	})

	if _, isAmbiguous := errors.AsType[join.AmbiguousError](err); !isAmbiguous || in.followed == nil {
		return err
	}
	c.SetContext(ctx)
	switch now := in.regrouped(ctx); { // several clusters have started at once
	case now.isAmbiguous():
		return replayClusters(c, s, look, now, follow)
	case len(now.clusters) == 1: // and they have already merged
		return replayFiles(c, s, look, now.forCluster(now.clusters[0]), follow)
	}
	return err
}

// errNoRoom ends a cockpit that follows servers. They can run for months, and their files have the past anyway.
var errNoRoom = errors.New("there was no room for more of this run")

// followedAgain is where the next cockpit begins.
var followedAgain = cutBound{text: "-1m", offset: -time.Minute}

// canBeginAgain reports whether beginning at followedAgain gets past the error that has ended the following of a run.
func (in *runFiles) canBeginAgain(err error, t *replay.Timeline) bool {
	lacksRoom := errors.Is(err, replay.ErrFull) || errors.Is(err, window.ErrDisk)
	isShorter := in.cut.from != followedAgain || time.Duration(t.Now()) > -2*followedAgain.offset // else it would fail at once again
	return in.servers != nil && lacksRoom && isShorter
}

// showRecording shows a recording until the user quits. The cockpit opens before all of it
// is read. src has the first message, and says where it opens.
func (p *cockpit) showRecording(ctx context.Context, in *runFiles, src tui.Source) (err error) {
	if err := in.placeOpening(ctx, p.s.err, &src); err != nil {
		return err
	}
	if in.worst {
		if err := in.openOnWorst(ctx, p.s.err, &src); err != nil {
			return err
		}
	}
	l, end, err := in.openAtEnd(ctx, src.Follow)
	if err != nil {
		return err
	}
	if in.followed != nil {
		in.followed.newest = l.Timeline
		src.Servers = in.followed
	}
	ctx, leave := context.WithCancelCause(ctx)
	defer leave(nil)
	wanted, stop := context.WithCancel(ctx)
	var reading sync.Mutex // held while the loader runs
	read := func(shown context.Context) error {
		reading.Lock()
		defer reading.Unlock()
		defer context.AfterFunc(shown, stop)()
		err := in.followed.failure(l.Read(wanted))
		if src.Follow && in.canBeginAgain(err, l.Timeline()) {
			leave(errNoRoom)
		}
		return in.copies.ShownError(in.explainOverflow(err, l.Timeline()))
	}
	loading := func() load.Progress {
		p := l.Progress()
		p.Err = in.copies.ShownError(in.followed.failure(p.Err))
		return p
	}
	outside := &consentGuard{recording: l.Run(), end: end, outside: in.outsideFiles()}
	all := debugger.NewPool(debugger.PoolOptions{Seed: l.Header().Seed, Origin: debugger.RunOrigin(l.Header()), Refuse: outside.refuse})
	defer p.closeBranches(all, &err)
	file, _ := in.readInvestigation(io.Discard)
	all.Opened = debugger.OpenedFile{
		Run: l.Run(), File: file, Follow: src.Follow, Inputs: slices.Concat(in.servers, in.traces),
		Loading: l.Progress, Header: func() recorder.Header { return copyHeader(l.Header(), end().Timeline()) },
	}
	defer all.SecureOpened()()
	if file != nil {
		if src.Saved, err = p.readSaved(ctx, file, l, src.Config); err != nil {
			return err
		}
		outside.others = src.Saved.Runs()
		src.Notice = sentences(src.Notice, savedNotice(file, &src.Saved, in))
		if file.CanAnnotate() == nil && !isKept(file.Path) && !in.isCopy(file.Path) {
			src.File = file.Path
		}
	}
	src.Timeline, src.Name, src.Seed = end().Timeline(), in.title(), l.Header().Seed
	if in.isOtherRun {
		src.Warning, src.Notice = otherRunWarning, sentences(otherRunNotice, src.Notice)
	}
	src.Diff = debugger.RunOrigin(l.Header()).Changes()
	src.Load, src.Loading, src.QuitIfEmpty = read, loading, in.servers != nil
	err = p.showBranches(ctx, all, src)
	stop()
	reading.Lock()
	defer reading.Unlock()
	// The cockpit has room for a part of this error only.
	if failed := in.followed.failure(l.Progress().Err); err == nil && !errors.Is(failed, context.Canceled) {
		err = in.explainOverflow(failed, l.Timeline())
	}
	return err
}

// readSaved returns the investigation of a recording. If that has other branches and no index, it reads all of the recording
// first, because they fork from its events.
func (p *cockpit) readSaved(ctx context.Context, file *save.File, l *window.Reader, c debugger.Config) (saved debugger.Restoration, err error) {
	if c.Follow && !file.Complete() { // reading it would never end
		if v := file.Investigation; len(v.Branches) > 0 {
			saved.Investigation = v.Only(v.Recorded)
		}
		return saved, nil
	}

	ctx, done := showStages(ctx, p.s.err, "reading the branches")
	defer done()

	if mayGrow := !file.Complete(); mayGrow && len(file.Investigation.Branches) > 1 { // saved.Read may switch to a copy of it
		l.Read(ctx)
	}
	if err := saved.Read(ctx, file); err != nil {
		return saved, err
	}
	if c.Return {
		saved.Require(ctx, saved.Current)
	}
	if saved.Others() > 0 {
		l.Read(ctx) // the cockpit continues this, and shows its error
	}
	return saved, ctx.Err()
}

// openAtEnd returns a reader that has not run yet, and a function for the newest view of its run.
func (in *runFiles) openAtEnd(ctx context.Context, follow bool) (l *window.Reader, end func() replay.View, err error) {
	tail, err := window.Retry(window.Options{Follow: follow}, func(opt window.Options) (*replay.Timeline, error) {
		l, err = in.reader(opt, nil)
		if err != nil || !l.Indexed() {
			return nil, err
		}
		return l.Run().Tail(ctx)
	})
	return l, func() replay.View { return cmp.Or(tail, l.Run().Newest()).View() }, err
}

// placeOpening makes src open at --from, or else at --to. With both, they are its range. A run that is followed has no end, and the
// join of servers leaves the rest out by itself.
func (in *runFiles) placeOpening(ctx context.Context, progress io.Writer, src *tui.Source) error {
	if !in.cutsLater() {
		return nil
	}
	r, err := in.index(ctx, window.Options{}, progress, (*window.Reader).Read) // a time can count from the end
	if err != nil {
		return err
	}

	at, to, err := in.cut.offsets(ctx, r.run)
	switch {
	case in.cut.from.text == "":
		at = to
	case in.cut.to.text != "" && at < to && !src.Follow:
		src.OpenTo = sm.Time(to)
	}
	src.OpenAt = new(sm.Time(max(0, at)))
	return err
}

// openOnWorst adds up a run, and makes src open where its outcome points to.
func (in *runFiles) openOnWorst(ctx context.Context, progress io.Writer, src *tui.Source) error {
	var run health.Survey
	_, err := in.index(ctx, verified.Options, progress, func(l *window.Reader, ctx context.Context) error {
		return l.Scan(ctx, func(p window.Part) error {
			if !p.Records().Writes { // server logs open at their findings anyway
				return nil
			}
			return run.Add(ctx, p)
		})
	})
	if err != nil {
		return err
	}

	place, ok := run.Outcome.Opening()
	src.OpenOn = &debugger.SummaryPlace{IsEnd: !ok, Events: place.Events, Operation: sm.ID(place.Operation.ID), IsExact: true}
	worst, ok := run.Outcome.Worst()
	if f := run.Outcome.Failure; f != nil {
		worst, ok = f.Suspect()
	}
	if ok {
		src.OpenOn.IsExact = worst.Open
		src.Notice = sentences(src.Notice, strings.TrimSuffix(worst.Harm(), "."))
	}
	src.Notice = sentences(src.Notice, "press O to list what happened")
	return nil
}

// copyHeader returns the header for a copy of a run that was read with one.
func copyHeader(h recorder.Header, run *replay.Timeline) recorder.Header {
	switch j := run.Join(); {
	case h.Versions != nil:
		return h
	case j != nil:
		return joinedHeader(j)
	}
	return recorder.Header{Versions: map[string]string{"dqlite": "trace"}}
}

// savedNotice says what a recording has besides its events, or returns "". shown is what the cockpit gets of that.
func savedNotice(file *save.File, shown *debugger.Restoration, in *runFiles) string {
	all := shown.Problems()
	if file.Unreadable != nil {
		all = append(all, human.OneLine(file.Unreadable))
	}
	if n := len(shown.Notes()); n > 0 {
		all = append(all, "this recording has "+human.Count(n, "note")+". Press ) for the next one, or type :notes")
	}
	if n := shown.Others(); n > 0 {
		all = append(all, fmt.Sprintf("press | to see its %d branches", 1+n))
	}

	lacks := save.Inventory{Branches: shown.NotRun()}
	if len(shown.Branches) < len(file.Investigation.Branches) {
		lacks = file.Investigation.Beyond(shown.Notes())
	}
	if !lacks.Empty() {
		all = append(all, fmt.Sprintf("this replay lacks %s. For all branches, type: raftscope resume %s", lacks.Brief(), input.Words(in.paths...)))
	}
	return sentences(all...)
}
