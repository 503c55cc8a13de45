package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/engine/grammar"
	"raftscope/lesson"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/frames"
	"raftscope/replay/save"
	"raftscope/tui"
	"raftscope/tui/theme"
	"raftscope/tui/userfile"
)

// cockpitFlags are the flags for the look of the cockpit.
type cockpitFlags struct {
	theme        string
	ascii, stats bool
}

func (f *cockpitFlags) add(c *cobra.Command) {
	flags := c.Flags()
	flags.StringVar(&f.theme, "theme", theme.Auto, "color `THEME`: auto, dark, light or none")
	flags.BoolVar(&f.ascii, "ascii", false, "use only ASCII characters")
	flags.BoolVar(&f.stats, "stats", false, "print statistics of the cockpit to standard error at the end")
	c.RegisterFlagCompletionFunc("theme", cobra.FixedCompletions(theme.Names(), cobra.ShellCompDirectiveNoFileComp))
}

func (f *cockpitFlags) check() error {
	if !slices.Contains(theme.Names(), f.theme) {
		return words.Unknown("theme", f.theme, theme.Names())
	}
	return nil
}

// cockpit shows a live cluster or a recording.
type cockpit struct {
	s     streams
	term  *terminal
	flags cockpitFlags
	stop  func() // stops the cluster and the recording if the cockpit hangs
}

// hungAfter is how long the cockpit may take to end. It may hang if the terminal no longer
// accepts output.
const hungAfter = 5 * time.Second

// show shows a source until the user quits, ctx ends or the terminal is closed. It always
// leaves the terminal usable.
func (p *cockpit) show(parent context.Context, src tui.Source) error {
	ctx, cancel := context.WithCancelCause(parent)
	defer cancel(nil)
	go p.term.watch(ctx, cancel)
	opt := tui.Options{Theme: p.flags.theme, ASCII: p.flags.ascii, In: p.term.in, Out: p.term.out, History: userfile.State("history"), Settings: userfile.Config("settings")}
	if p.flags.stats {
		opt.Stats = p.s.err
	}
	shown := make(chan struct{})
	defer close(shown)
	stop := context.AfterFunc(ctx, func() {
		select {
		case <-shown:
		case <-time.After(hungAfter):
			p.stop()
			os.Exit(statusOf(context.Cause(ctx)))
		}
	})
	defer stop()
	defer func() {
		if reason := recover(); reason != nil {
			p.term.rescue()
			panic(reason)
		}
	}()
	err := p.s.cockpit(ctx, src, opt)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx) // more useful than the cockpit's error
	case p.term.isGone():
		return hungUp
	}
	return err
}

// liveRun is a cluster to show in the cockpit.
type liveRun struct {
	cluster grammar.Cluster
	lesson  *lesson.Lesson // the scenario to walk through, or nil
	course  tui.Course
	name    string            // of the scenario
	first   []grammar.Command // run before the cockpit opens
	record  recordFlags
}

// base is the folder for relative paths in its commands.
func (r liveRun) base() string {
	if r.lesson == nil {
		return ""
	}
	return filepath.Dir(r.lesson.File.Name)
}

// resume returns a new session at a moment of the run. The zero View is its beginning.
func (r liveRun) resume(ctx context.Context, to replay.View) (*engine.Session, error) {
	opt := engine.SessionOptions{Base: r.base()}
	if to.Events() == 0 {
		return engine.Start(r.cluster, opt)
	}
	j, err := engine.JournalOf(to)
	if err != nil {
		return nil, err
	}
	return engine.Resume(ctx, j, opt)
}

// showLive starts a cluster and shows it until the user quits. Then it stops the cluster
// and closes the recording.
func (p *cockpit) showLive(ctx context.Context, run liveRun) (err error) {
	record, err := run.record.begin(run.cluster.Seed)
	if err != nil {
		return err
	}
	defer func() {
		if broken := record.close(); broken != nil {
			fmt.Fprintf(p.s.err, "raftscope: %s\n", oneLine(broken))
			err = cmp.Or(err, errFailed)
		}
	}()
	header := recorder.Header{Seed: run.cluster.Seed, Start: time.Now().UTC(), Versions: engine.Versions()}
	session, err := engine.Start(run.cluster, engine.SessionOptions{Out: record.sink(), Base: run.base()})
	if err != nil {
		return err
	}
	l := newLive(session, record)
	p.stop = func() { l.end(); record.close() }
	defer func() { err = cmp.Or(err, l.end()) }()
	for _, cmd := range run.first {
		if l.Do(ctx, cmd); ctx.Err() != nil {
			return ctx.Err()
		}
	}
	var saved atomic.Pointer[string]
	src := tui.Source{
		Timeline: session.Timeline(), Controller: l, Name: run.name, Seed: run.cluster.Seed, Cluster: run.cluster,
		Lesson: run.lesson, Course: run.course, Recording: run.record.path,
		Save: func(ctx context.Context, path string, force bool) error {
			err := saver(l.session.Load().Timeline(), header, run.record.payload)(ctx, path, force)
			if err == nil {
				saved.Store(&path)
			}
			return err
		},
	}
	if record == nil { // a recording holds one run
		src.Rewind = func(ctx context.Context, to replay.View) tui.Report {
			return l.rewind(ctx, func() (*engine.Session, error) { return run.resume(ctx, to) })
		}
	}
	err = p.show(ctx, src)
	if path := saved.Load(); path != nil { // the message in the cockpit is gone
		fmt.Fprintf(p.s.out, "Saved. To open the recording, type: raftscope replay %s\n", shellWord(*path))
	}
	if dead := l.State().Dead; dead != nil && err == nil {
		err = fmt.Errorf("%w: %s", engine.ErrDied, dead.Reason) // the message in the cockpit is gone
	}
	return err
}

// saver returns a function that saves a run as a recording.
func saver(t *replay.Timeline, header recorder.Header, kept string) func(context.Context, string, bool) error {
	return func(ctx context.Context, path string, force bool) error {
		payload, err := recorder.ParsePayload(kept)
		if err != nil {
			return err
		}
		return save.Write(ctx, path, t.View(), save.Options{Header: header, Payload: payload, Force: force})
	}
}

// shellWord quotes a text for a shell if necessary.
func shellWord(text string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+=.,:@%/"
	text = frames.Clean(text)
	if text != "" && text[0] != '-' && strings.Trim(text, plain) == "" {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}
