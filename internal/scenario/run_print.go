package scenario

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"unicode/utf8"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// print runs a print command.
func (r *scenarioRunner) print(c grammar.Print) error {
	s := r.session
	v, whole, err := window.WithLifetime(r.ctx, s.Timeline().View().Later(s.Now()), inspect.PrintedMachines(c)...)
	if err != nil {
		return err
	}
	if !whole {
		r.w.say("%s has caused more than %s operations, so the later ones are left out", c.Machine, human.Thousands(window.PinnedMax))
	}
	p := inspect.Printer{View: v, Target: r.target(), Pages: &r.pages, Digest: new(s.Digest()), Breaks: s.Breaks(), Rules: s.Status().Rules}
	c.Options = c.Options.WithDefaults(r.opt.Print)
	out := &indentWriter{to: r.w}
	defer out.end()
	if err = p.Print(r.ctx, out, c); err == nil {
		return nil
	}
	if errors.As(err, new(inspect.RefusedError)) {
		err = &engine.CommandError{Class: "refused", Message: err.Error()}
	}
	return cmp.Or(r.ctx.Err(), err)
}

// target returns what looks into raft.
func (r *scenarioRunner) target() source.Target {
	if r.file.Cluster.Wall {
		return wallClockTarget{r.stackReader, r.session}
	}
	return r.stackReader
}

// wallClockTarget is the target on the wall clock, where only the cluster itself knows its goroutines.
type wallClockTarget struct {
	source.Target
	session *engine.Session
}

func (p wallClockTarget) Node(_ context.Context, _ replay.View, name string) (source.Node, error) {
	return p.session.Present(name)
}

// indentWriter prints text below its command, as it comes. A line of JSON can be too long for memory.
type indentWriter struct {
	to      *transcript
	rest    []byte // of the current line; not printed yet
	started bool   // the beginning of that line is printed
}

// pieceBytes is how many bytes of a line an indenter collects.
const pieceBytes = 4096

// Write never fails, because the transcript keeps its error.
func (w *indentWriter) Write(text []byte) (int, error) {
	for line := range bytes.Lines(text) {
		line, ends := bytes.CutSuffix(line, []byte("\n"))
		if w.rest = append(w.rest, line...); ends {
			w.print("\n")
		} else if n := len(w.rest); n >= pieceBytes && w.rest[n-1] < utf8.RuneSelf { // no character is cut in two
			w.print("")
		}
	}
	return len(text), nil
}

func (w *indentWriter) print(end string) {
	margin := indent
	if w.started {
		margin = ""
	}
	w.to.printf("%s%s%s", margin, human.Clean(string(w.rest)), end)
	w.rest, w.started = w.rest[:0], end == ""
}

// end ends an unfinished line.
func (w *indentWriter) end() {
	if w.started || len(w.rest) > 0 {
		w.print("\n")
	}
}
