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
	"raftscope/replay"
	"raftscope/sm"
)

// printWidth is the width of printed logs.
const printWidth = 120

// print runs a print command.
func (r *runner) print(c grammar.Print) error {
	t, opt := r.session.Timeline(), c.Options.WithDefaults(r.opt.Print)
	v := t.View().Later(r.session.Now())
	var b bytes.Buffer
	var err error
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
		err = printHistory(&b, v, opt)
	case grammar.PrintEvents:
		err = printEvents(&b, t, opt, func(e *sm.Event) bool { return true })
	case grammar.PrintLog:
		err = printEvents(&b, t, opt, func(e *sm.Event) bool { return e.Type == sm.Log })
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
	r.indented(b.String())
	return nil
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

func printHistory(w io.Writer, view replay.View, opt grammar.PrintOptions) error {
	h := history.Of(view)
	v := h.Check()
	if opt.JSON {
		enc := json.NewEncoder(w)
		enc.SetEscapeHTML(false)
		return enc.Encode(h.JSON(v))
	}
	if err := h.Text(w); err != nil {
		return err
	}
	return v.WriteLines(w)
}

func printEvents(w io.Writer, t *replay.Timeline, opt grammar.PrintOptions, show func(*sm.Event) bool) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	for i := range t.Events() {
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
