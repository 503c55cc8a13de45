package scenario

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"unicode/utf8"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/base/source"
	"raftscope/internal/explain/bars"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/sm"
)

// printWidth is the width of printed logs.
const printWidth = 120

// print runs a print command.
func (r *runner) print(c grammar.Print) error {
	t, opt := r.session.Timeline(), c.Options.WithDefaults(r.opt.Print)
	v, err := r.viewToPrint(c)
	if err != nil {
		return err
	}
	var b bytes.Buffer
	out := &indenter{to: r.w} // for what grows with the run
	switch c.What {
	case grammar.PrintTree:
		err = printTree(&b, v, c, opt)
	case grammar.PrintMachine:
		err = refused(inspect.PrintMachine(&b, v, c.Machine))
	case grammar.PrintNode:
		err = refused(inspect.PrintNode(&b, v, c.Node))
	case grammar.PrintData:
		err = refused(inspect.PrintData(r.ctx, &b, v, c.Node))
	case grammar.PrintLogs:
		if err = v.LogsText(&b, printWidth); err == nil && opt.Views {
			err = v.ViewsText(&b)
		}
	case grammar.PrintSettings:
		err = refused(inspect.PrintSettings(&b, v))
	case grammar.PrintNodes:
		err = v.NodesText(&b)
	case grammar.PrintDigest:
		fmt.Fprintf(&b, "digest %s after %d events\n", r.session.Digest(), t.Events())
	case grammar.PrintOutcomes:
		err = inspect.PrintOutcomes(r.ctx, out, v, c.Options.Failed)
	case grammar.PrintHeld:
		err = v.HeldText(&b)
	case grammar.PrintRules:
		r.printRules(&b)
	case grammar.PrintHistory:
		err = history.PrintRun(r.ctx, out, v, opt.JSON)
	case grammar.PrintEvents:
		err = printEvents(r.ctx, out, v, opt, func(e *sm.Event) bool { return true })
	case grammar.PrintLog:
		err = printEvents(r.ctx, out, v, opt, func(e *sm.Event) bool { return e.Type == sm.Log })
	case grammar.PrintBreaks:
		printBreaks(&b, r.session.Breaks())
	case grammar.PrintGoroutines:
		err = refused(source.PrintGoroutines(r.ctx, &b, r.target(), v, c.Node))
	case grammar.PrintStack:
		err = refused(source.PrintStack(r.ctx, &b, r.target(), v, c.Machine))
	case grammar.PrintRaft:
		err = refused(source.PrintVariables(r.ctx, &b, r.target(), v, c.Node))
	default:
		err = refuse("cannot print %q", c.What)
	}
	if err == nil {
		b.WriteTo(out) // the transcript keeps its error
	}
	if out.end(); err != nil {
		return cmp.Or(r.ctx.Err(), err)
	}
	return nil
}

// viewToPrint returns the present, with the machine that a command is about.
func (r *runner) viewToPrint(c grammar.Print) (replay.View, error) {
	v := r.session.Timeline().View().Later(r.session.Now())
	if c.What != grammar.PrintTree && c.What != grammar.PrintMachine && c.What != grammar.PrintStack {
		return v, nil
	}
	v, whole, err := window.With(r.ctx, v, c.Machine)
	if err == nil && !whole {
		r.w.say("%s has caused more than %s operations, so the later ones are left out", c.Machine, human.Thousands(window.PinnedMax))
	}
	return v, err
}

// target returns what looks into raft.
func (r *runner) target() source.Target {
	if r.file.Cluster.Wall {
		return present{r.looker, r.session}
	}
	return r.looker
}

// present is the target on the wall clock, where only the cluster itself knows its goroutines.
type present struct {
	source.Target
	session *engine.Session
}

func (p present) Node(_ context.Context, _ replay.View, name string) (source.Node, error) {
	return p.session.Present(name)
}

// refuse returns the error of a command that does not make sense now.
func refuse(format string, args ...any) error {
	return &engine.CommandError{Class: "refused", Message: fmt.Sprintf(format, args...)}
}

// refused makes an error a refusal. It keeps nil.
func refused(err error) error {
	if err == nil {
		return nil
	}
	return refuse("%v", err)
}

func printTree(w io.Writer, v replay.View, c grammar.Print, opt grammar.PrintOptions) error {
	root := v.Find(c.Machine)
	if !root.Known() {
		return refuse("there is no %s", c.Machine)
	}
	tree := v.Tree(root.Machine, replay.Options{Depth: opt.Depth, Kinds: opt.Kinds, Story: !opt.JSON, All: opt.All, Waits: bars.TreeWaits(v, root.Machine)})
	style := replay.Style{Moves: opt.Moves, Real: opt.Real}
	if opt.JSON {
		return tree.JSON(w, style)
	}
	return tree.Text(w, style)
}

func printEvents(ctx context.Context, w io.Writer, v replay.View, opt grammar.PrintOptions, show func(*sm.Event) bool) error {
	return parts.Scan(ctx, v, func(p parts.Part) error { return printPart(w, p, opt, show) })
}

func printPart(w io.Writer, p parts.Part, opt grammar.PrintOptions, show func(*sm.Event) bool) error {
	t := p.Timeline()
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	for i := p.From; i < p.Events(); i++ {
		e := t.Event(i)
		if !show(&e) || !opt.Real && !opt.JSON && e.Type == sm.Attributed && sm.IsReal(e.Key) {
			continue
		}
		var err error
		if opt.JSON {
			err = enc.Encode(t.EventJSON(i, opt.Real))
		} else {
			_, err = fmt.Fprintf(w, "%s  %s\n", human.Seconds(e.At), t.Describe(i, opt.Real))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// indenter prints text below its command, as it comes. A line of JSON can be too long for memory.
type indenter struct {
	to      *transcript
	rest    []byte // of the current line; not printed yet
	started bool   // the beginning of that line is printed
}

// pieceBytes is how many bytes of a line an indenter collects.
const pieceBytes = 4096

// Write never fails, because the transcript keeps its error.
func (w *indenter) Write(text []byte) (int, error) {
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

func (w *indenter) print(end string) {
	margin := indent
	if w.started {
		margin = ""
	}
	w.to.printf("%s%s%s", margin, human.Clean(string(w.rest)), end)
	w.rest, w.started = w.rest[:0], end == ""
}

// end ends an unfinished line.
func (w *indenter) end() {
	if w.started || len(w.rest) > 0 {
		w.print("\n")
	}
}
