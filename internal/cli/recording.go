package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/grammar/notes"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// recording is a recording that is loaded into memory.
type recording struct {
	in       *runFiles
	header   recorder.Header
	timeline *replay.Timeline
	progress load.Progress // says what is missing
	view     replay.View   // at the event or time asked for
	warn     io.Writer
}

// notes returns the notes of the recorded branch.
func (r *recording) notes() notes.List {
	_, saved := r.in.saved(r.warn)
	if n := len(saved.Notes()) - len(saved.Main().Notes); n > 0 {
		fmt.Fprintf(r.warn, "Left out: %s on other branches. For those, resume the file, and save that branch.\n", human.Count(n, "note"))
	}
	return saved.Main().Notes
}

// readFlags are the flags of a command that asks about one moment of a recording.
type readFlags struct {
	at  string
	cut cutFlags
}

func (f *readFlags) add(c *cobra.Command) {
	addAt(c, &f.at)
	f.cut.add(c)
}

// readRecording loads a run: see findInput. It skips damaged parts, and prints a warning about them
// or a missing end to warn.
func readRecording(ctx context.Context, paths []string, f readFlags, warn io.Writer) (*recording, error) {
	in, err := findInput(ctx, paths, f.cut)
	if err != nil {
		return nil, err
	}
	return in.read(ctx, f.at, warn)
}

// read is readRecording for an input that is already found.
func (in *runFiles) read(ctx context.Context, at string, warn io.Writer) (*recording, error) {
	l, err := in.loader(false, warn)
	if err != nil {
		return nil, err
	}
	defer l.Close()
	if err := l.Run(ctx); err != nil {
		return nil, in.explain(err, l.Timeline())
	}
	warnOfJoin(warn, l.Timeline().Join())
	p := l.Progress()
	for _, reason := range p.Damage.Reasons() {
		fmt.Fprintf(warn, "raftscope: %s: %s\n", in, reason)
	}
	if !p.Complete && !p.Damage.Cut { // else the damage already says so
		warnNotClosed(warn, in)
	}
	r := &recording{in: in, header: l.Header(), timeline: l.Timeline(), progress: p, warn: warn}
	if r.view, err = r.viewAt("at", at); err != nil {
		return nil, err
	}
	return r, nil
}

func warnNotClosed(w io.Writer, in *runFiles) {
	fmt.Fprintf(w, "raftscope: %s: the recording was not closed. Its end may be missing, or raftscope is still writing it\n", in)
}

// errNoRoles: an imported trace cannot answer a question.
var errNoRoles = errors.New("this recording does not contain roles, terms, logs and answers to clients. To see what it contains, use events or tree")

// errTraced: a trace has nodes, but a question needs more.
var errTraced = errors.New("a trace of dqlite does not have the commands, answers and internals that this needs. To see what it has, use tree, logs or events")

// readNodes is readRecording for questions about roles and logs. It fails with errNoRoles.
func readNodes(ctx context.Context, paths []string, f readFlags, warn io.Writer) (*recording, error) {
	r, err := readRecording(ctx, paths, f, warn)
	if err == nil && !r.timeline.HasRoles() {
		return nil, r.noRoles()
	}
	return r, err
}

// readCluster is readNodes for questions about a cluster of hashicorp/raft. It also fails with errTraced.
func readCluster(ctx context.Context, paths []string, f readFlags, warn io.Writer) (*recording, error) {
	r, err := readNodes(ctx, paths, f, warn)
	if err == nil && r.timeline.Traced() {
		return nil, fmt.Errorf("%s: %w", r.in, errTraced)
	}
	return r, err
}

// refuseServers fails if a path stands for the recordings of servers. It spares the user the wait for a join.
func refuseServers(ctx context.Context, paths []string) error {
	in, err := findInput(ctx, paths, cutFlags{})
	if err == nil && in.servers != nil {
		return fmt.Errorf("%s: %w. To look at it, type: raftscope replay %s", in, engine.ErrReal, in.words())
	}
	return err
}

// openRecording opens a recording that is read frame by frame. A trace has no frames.
func openRecording(path string) (*frames.File, error) {
	file, err := frames.OpenFile(path)
	return file, notRecording(path, err)
}

// notRecording returns the error of opening a recording, which names the file. If path is something else that we
// know, it says what to type.
func notRecording(path string, err error) error {
	if !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, frames.ErrNotRecording) {
		return err
	}
	switch input.Of(path) {
	case input.Database:
		return fmt.Errorf("%s is a database, expected a recording. To look into it, type: raftscope open %s", path, human.ShellWord(path))
	case input.Trace:
		return fmt.Errorf("%s is a trace of dqlite. To turn it into a recording, type: raftscope import dqlite %s -o FILE", path, human.ShellWord(path))
	case input.NDJSON:
		return mustImport(path)
	case input.FailedDownload:
		return failedDownload(path)
	case input.Scenario, input.Shipped:
		to := strings.TrimSuffix(filepath.Base(path), input.ScenarioEnd) + input.RecordingEnd
		return fmt.Errorf("%s is a scenario. To record it, type: raftscope run --record %s %s", path, human.ShellWord(to), human.ShellWord(path))
	}
	return err
}

// viewAt returns the state at an event ("412") or a time ("1.5s"), or at the end if at is
// empty. A time after the end gives the end, with a warning. Errors and warnings name the flag.
func (r *recording) viewAt(flag, at string) (replay.View, error) {
	t := r.timeline
	if at == "" {
		return t.View(), nil
	}
	if seq, err := strconv.ParseUint(at, 10, 64); err == nil {
		if seq > t.LastSeq() {
			return replay.View{}, fmt.Errorf("--%s: there is no event %d, the last one is %d", flag, seq, t.LastSeq())
		}
		return t.AtSeq(seq), nil
	}
	if d, ok := replay.ParseDayTime(at); ok && t.Dated() {
		return viewAtDayTime(t, flag, d)
	}
	if d, err := time.ParseDuration(at); err == nil && d >= 0 {
		asked := sm.Time(d)
		if last := t.View().Now(); asked > last {
			fmt.Fprintf(r.warn, "raftscope: --%s: %s is after the end, so the end counts, at %s\n", flag, at, human.Instant(last))
			return t.View(), nil
		}
		if d%time.Microsecond == 0 {
			d += time.Microsecond - 1 // times are printed to the microsecond, so include all of it
		}
		return t.AtTime(sm.Time(d)).Later(asked), nil
	}
	return replay.View{}, fmt.Errorf("--%s: got %q, expected the number of an event, like 412, or a time since the start, like 1.5s", flag, at)
}

// addAt adds the flag --at.
func addAt(c *cobra.Command, at *string) {
	c.Flags().StringVar(at, "at", "", "stop at this `EVENT|TIME`, like 412 or 1.5s")
}

// wrongText returns an error about a text on the command line. It leaves out the position,
// which would only help in a file.
func wrongText(what string, err error) error {
	var at *cond.Error
	if errors.As(err, &at) {
		return fmt.Errorf("%s: %s", what, at.Message())
	}
	return fmt.Errorf("%s: %w", what, err)
}

// root returns the root of the tree: the machine with a name, or else the first finding in server logs, or the newest write or
// election. Tests of dqlite's raft have none of them, but they have disk operations.
func (r *recording) root(name string) (*replay.Machine, error) {
	if r.view.Events() == 0 {
		return nil, errors.New("there are no events here, so there is no ROOT")
	}
	if name == "" {
		if findings := r.view.Findings(); len(findings) > 0 {
			return findings[0], nil
		}
		for _, kind := range []*sm.Kind{catalog.Exec, catalog.Election} {
			if m := r.view.Newest(kind, ""); m.Known() {
				return m.Machine, nil
			}
		}
		if m := dqliteRoot(r.view); m.Known() {
			return m.Machine, nil
		}
		return nil, fmt.Errorf("there is no write or election here. Name a ROOT. To list all, type: raftscope events --filter type:born %s", r.in.words())
	}
	ref, err := cond.ParseRef(1, name, r.timeline.Scope())
	if err != nil {
		return nil, wrongText("ROOT", err)
	}
	if m := r.view.Find(ref); m.Known() {
		return m.Machine, nil
	}
	return nil, fmt.Errorf(`ROOT: there is no %s here. To list all, type: raftscope events --filter "kind:%s type:born" %s`, ref, ref.Kind, r.in.words())
}

// dqliteRoot returns the newest disk operation of dqlite. It prefers one that did something: many end only because a test does.
func dqliteRoot(v replay.View) replay.MachineView {
	for _, kind := range []*sm.Kind{catalog.DqliteTrunc, catalog.DqliteFixtureTrunc, catalog.DqliteAppend, catalog.DqliteFixtureAppend} {
		for m := range v.Recent(kind, "", v.Events()) {
			if m.DiskBegan() >= 0 {
				return m
			}
		}
	}
	return v.Newest(catalog.DqliteAppend, "")
}
