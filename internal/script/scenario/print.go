package scenario

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"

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
	flush := func() { // for what grows with the run
		r.indented(b.String())
		b.Reset()
	}
	switch c.What {
	case grammar.PrintTree:
		err = printTree(&b, v, c, opt)
	case grammar.PrintMachine:
		err = refused(inspect.PrintMachine(&b, v, c.Machine))
	case grammar.PrintNode:
		err = refused(inspect.PrintNode(&b, v, c.Node))
	case grammar.PrintData:
		err = refused(inspect.PrintData(&b, v, c.Node))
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
		err = inspect.PrintOutcomes(&b, v, c.Options.Failed)
	case grammar.PrintHeld:
		err = v.HeldText(&b)
	case grammar.PrintRules:
		r.printRules(&b)
	case grammar.PrintHistory:
		err = printHistory(r.ctx, &b, flush, v, opt)
	case grammar.PrintEvents:
		err = printEvents(r.ctx, &b, flush, v, opt, func(e *sm.Event) bool { return true })
	case grammar.PrintLog:
		err = printEvents(r.ctx, &b, flush, v, opt, func(e *sm.Event) bool { return e.Type == sm.Log })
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
	if err != nil {
		return cmp.Or(r.ctx.Err(), err)
	}
	flush()
	return nil
}

// wholeEventsMax is the longest run whose outcomes or data can be printed. That needs all of it in memory, about 4 GiB.
const wholeEventsMax = 40_000_000

// viewToPrint returns the present, with as much of a long run's past as a command needs.
func (r *runner) viewToPrint(c grammar.Print) (v replay.View, err error) {
	v = r.session.Timeline().View().Later(r.session.Now())
	needsAll := c.What == grammar.PrintOutcomes || c.What == grammar.PrintData && v.Timeline().App() == ""
	switch {
	case parts.Has(v, 0):
	case c.What == grammar.PrintTree, c.What == grammar.PrintMachine, c.What == grammar.PrintStack:
		var whole bool
		if v, whole, err = window.With(r.ctx, v, c.Machine); err == nil && !whole {
			r.w.say("%s has caused more than %s operations, so the later ones are left out", c.Machine, human.Thousands(window.PinnedMax))
		}
	case c.What == grammar.PrintLogs:
		return window.WithLogs(r.ctx, v)
	case needsAll && v.Events() > wholeEventsMax:
		return v, refuse("print %s needs the whole run in memory, and that has more than %s events. Use print history", c.What, human.Thousands(wholeEventsMax))
	case needsAll:
		return parts.Load(r.ctx, v, 0, v.Events())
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

// printHistory reads a long run twice: to check its calls, and to list them. It calls flush after each part of the text.
func printHistory(ctx context.Context, w io.Writer, flush func(), v replay.View, opt grammar.PrintOptions) error {
	var calls history.Long
	if err := parts.Scan(ctx, v, func(p parts.Part) error { calls.Take(p); return nil }); err != nil {
		return err
	}
	verdict, listing := calls.Check(), calls.Listing(0)
	all := verdict.JSON()
	err := parts.Scan(ctx, v, func(p parts.Part) error {
		if !opt.JSON {
			defer flush()
			return listing.Text(w, p.View)
		}
		for _, call := range listing.Calls(p.View) {
			all.Calls = append(all.Calls, call.JSON())
		}
		return nil
	})
	switch {
	case err != nil:
		return err
	case opt.JSON:
		enc := json.NewEncoder(w)
		enc.SetEscapeHTML(false)
		return enc.Encode(all)
	}
	return verdict.WriteLines(w)
}

// printEvents calls flush after each part of a run.
func printEvents(ctx context.Context, w io.Writer, flush func(), v replay.View, opt grammar.PrintOptions, show func(*sm.Event) bool) error {
	return parts.Scan(ctx, v, func(p parts.Part) error {
		defer flush()
		return printPart(w, p, opt, show)
	})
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

// indented prints text below its command.
func (r *runner) indented(text string) {
	for line := range strings.Lines(text) {
		r.w.say("%s", strings.TrimRight(line, "\n"))
	}
}
