package cli

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/awake"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/history"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// rerunMax is how long the commands of a homework may run, in real time. A few bytes can ask for years of virtual time.
const rerunMax = 2 * time.Minute

// checkClass checks recordings. One that cannot be checked does not keep it from checking the others.
func checkClass(ctx context.Context, s streams, l *lesson.Lesson, paths []string) (failed error) {
	if len(l.Tasks) == 0 {
		return fmt.Errorf("%s has no task to check, expected the mark #! at the beginning of a line", l.Name)
	}
	unchecked := 0
	for _, path := range paths {
		switch err := checkHomework(ctx, s, l, path); {
		case err == nil:
		case errors.Is(err, errFailed):
			failed = err
		case len(paths) == 1 || ctx.Err() != nil:
			return err
		default:
			unchecked++
			printError(err, s.err)
		}
	}
	if unchecked > 0 {
		return fmt.Errorf("%d of %d recordings cannot be checked", unchecked, len(paths))
	}
	return failed
}

// checkHomework prints a line for each task of a lesson. It fails with errFailed unless the recording solves all of them.
func checkHomework(ctx context.Context, s streams, l *lesson.Lesson, path string) error {
	r, err := withCluster(s.openRun(ctx, []string{path}, readFlags{}, repeatable))
	if err != nil {
		return err
	}
	switch path = input.NameOf(path); {
	case r.header.Payload != "":
		return fmt.Errorf("%s lacks what the clients wrote, expected a recording without --payload", path)
	case r.view.Missing() > 0 || r.view.Events() == 0:
		return fmt.Errorf("%s: events are missing, expected a complete recording", path)
	}
	whole, err := r.run.Load(ctx, 0, r.view.Events()) // a task can be solved at any moment
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	grades, err := l.Check(whole)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	say := func(format string, args ...any) {
		fmt.Fprintln(s.out, human.Clean(path+": "+fmt.Sprintf(format, args...)))
	}
	origin := debugger.RunOrigin(r.header)
	excuse := origin.WhyMayDiverge()
	switch err := rerun(ctx, l, r.view); {
	case err == nil && excuse != "":
		say("notice: %s. Its commands still give the same events.", excuse)
	case errors.Is(err, engine.ErrDiverged) && excuse != "":
		say("notice: %s. Its events cannot be verified: %s.", excuse, err)
		if maker := origin.Maker(); maker != "" {
			say("notice: to verify it, use %s.", maker)
		}
		for i, g := range grades { // anybody can write another version into a header, so this is not a pass
			grades[i] = lesson.Grade{Text: "(NOT VERIFIED) " + g.Text}
		}
	case errors.Is(err, engine.ErrDiverged):
		for i := range grades {
			grades[i] = lesson.Grade{Text: fmt.Sprintf("not accepted. The events do not match: %s.", err)}
		}
	case err != nil:
		return fmt.Errorf("%s: %w", path, err)
	}
	for i, g := range grades {
		say("task %d %s", i+1, g.Text)
		if !g.Solved {
			err = errFailed
		}
	}
	unread := r.omissions()
	for _, text := range unread.Texts() {
		say("notice: %s", text)
	}
	if doubt := unread.Doubt(); err != nil && doubt != "" { // the solution may be in what is missing
		return fmt.Errorf("%s: %s: %s", path, history.NotDecided, doubt)
	}
	return err
}

// rerun checks that the commands of a run give its events. They may only read the files that the lesson reads.
func rerun(ctx context.Context, l *lesson.Lesson, run replay.View) error {
	j, err := engine.JournalOf(run)
	if err != nil {
		return err
	}
	if !grammar.Records(grammar.EventText(j.Cluster), l.File.Cluster) {
		return fmt.Errorf("the run begins with %q, expected %q", j.Cluster, l.File.Cluster)
	}
	allowed := grammar.FilesRead(l.File.Commands())
	for _, file := range j.Files() {
		if !slices.Contains(allowed, file) {
			return fmt.Errorf("the run reads the file %s, expected only files that the lesson reads", file)
		}
	}
	ctx, cancel := awake.WithTimeout(ctx, rerunMax)
	defer cancel()
	_, err = j.Rerun(ctx, engine.SessionOptions{Base: filepath.Dir(l.File.Name)})
	if err != nil && errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
		return fmt.Errorf("its commands were still running after %s, expected a shorter run", grammar.FormatDuration(rerunMax))
	}
	return err
}
