package tui

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/base/source"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/bars"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/window"
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/peek"
)

// printWidth is the width of printed logs, printMax the largest number of printed events.
const (
	printWidth = 120
	printMax   = 2000
)

// printsOfWholeRun are the print commands that read a run from its start.
var printsOfWholeRun = []grammar.What{grammar.PrintOutcomes, grammar.PrintData, grammar.PrintHistory, grammar.PrintDigest}

// printer holds what print commands show. Nothing in it changes, so printing can run in the
// background.
type printer struct {
	target source.Target // may be nil
	view   replay.View
	rules  []debugger.Rule
	counts bool // the rules say how often they have matched, which only the present of a cluster knows
	breaks []breaks.Break
	dead   *debugger.Death // nil if the cluster is running, or was at this moment
}

// print runs a print command for a moment, and then calls then with its output.
func (m *Model) print(c grammar.Print, v replay.View, then func(text string) tea.Cmd) tea.Cmd {
	p := printer{target: m.src.Target, view: v, breaks: slices.Clone(m.scene.Breaks)}
	if !m.IsRecording() && v.Events() == m.Run.Events() {
		p.rules, p.counts, p.dead = m.Report.Rules, true, m.Report.Dead
	} else if c.What == grammar.PrintRules {
		p.rules = m.RulesAt(v)
	}
	if readsAll := slices.Contains(printsOfWholeRun, c.What); readsAll && m.Whole().Long() {
		var text string
		return m.await(func(ctx context.Context) (err error) {
			text, err = p.print(ctx, c)
			return err
		}, func() tea.Cmd { return then(text) })
	}
	return guarded(func() tea.Msg {
		text, err := p.print(m.ctx, c)
		return resumeMsg(func() tea.Cmd {
			if m.message.fail(err) {
				return nil
			}
			return then(text)
		})
	})
}

// await does work that reads the past of a long run, and then calls then. The user waits as for a load, and can cancel it.
func (m *Model) await(work func(context.Context) error, then func() tea.Cmd) tea.Cmd {
	leg := func(ctx context.Context) debugger.Trip { return debugger.Trip{Err: work(ctx)} }
	return m.travel(debugger.Trip{Near: m.scene.View.Now(), Far: leg}, then)
}

// print returns the output of a print command.
func (p printer) print(ctx context.Context, c grammar.Print) (string, error) {
	v, err := p.withPast(ctx, c)
	if err != nil {
		return "", err
	}
	p.view = v
	var b bytes.Buffer
	switch c.What {
	case grammar.PrintTree:
		err = printTree(&b, v, c)
	case grammar.PrintMachine:
		err = inspect.PrintMachine(&b, v, c.Machine)
	case grammar.PrintNode:
		err = inspect.PrintNode(&b, v, c.Node)
	case grammar.PrintData:
		err = inspect.PrintData(ctx, &b, v, c.Node)
	case grammar.PrintGoroutines, grammar.PrintStack, grammar.PrintRaft:
		err = p.printSource(ctx, &b, c)
	case grammar.PrintLogs:
		if err = v.LogsText(&b, printWidth); err == nil && c.Options.Views {
			err = v.ViewsText(&b)
		}
	case grammar.PrintSettings:
		err = inspect.PrintSettings(&b, v)
	case grammar.PrintNodes:
		err = v.NodesText(&b)
	case grammar.PrintOutcomes:
		err = inspect.PrintOutcomes(ctx, &b, v, c.Options.Failed)
	case grammar.PrintHeld:
		err = v.HeldText(&b)
	case grammar.PrintRules:
		p.printRules(&b)
	case grammar.PrintBreaks:
		p.printBreaks(&b)
	case grammar.PrintHistory:
		err = history.PrintRun(ctx, &b, v, false)
	case grammar.PrintEvents:
		printEvents(&b, v, func(sm.Event) bool { return true })
	case grammar.PrintLog:
		if p.dead != nil { // no event contains its stack
			fmt.Fprintf(&b, "the cluster's process died: %s\n%s\nbefore that:\n", p.dead.Reason, p.dead.Stacks)
		}
		printEvents(&b, v, func(e sm.Event) bool { return e.Type == sm.Log })
	case grammar.PrintDigest:
		var d sm.Digest
		err = window.Events(ctx, v, 0, func(events []sm.Event) error {
			for i := range events {
				d.Add(&events[i])
			}
			return nil
		})
		fmt.Fprintf(&b, "digest %s after %d events\n", d, v.Events())
	default:
		err = fmt.Errorf("%s: the cockpit cannot print this", c)
	}
	return strings.TrimRight(b.String(), "\n"), err
}

// withPast returns the moment, with the machine that a command is about.
func (p printer) withPast(ctx context.Context, c grammar.Print) (v replay.View, err error) {
	if v = p.view; c.What == grammar.PrintTree || c.What == grammar.PrintMachine || c.What == grammar.PrintStack {
		v, _, err = window.With(ctx, v, c.Machine)
	}
	return v, err
}

func (p printer) printSource(ctx context.Context, b *bytes.Buffer, c grammar.Print) error {
	switch {
	case p.target == nil:
		return peek.ErrNoTarget
	case c.What == grammar.PrintStack:
		return source.PrintStack(ctx, b, p.target, p.view, c.Machine)
	case c.What == grammar.PrintRaft:
		return source.PrintVariables(ctx, b, p.target, p.view, c.Node)
	}
	return source.PrintGoroutines(ctx, b, p.target, p.view, c.Node)
}

func printTree(b *bytes.Buffer, v replay.View, c grammar.Print) error {
	w := v.Find(c.Machine)
	if !w.Known() {
		return fmt.Errorf("there is no %s at this moment", c.Machine)
	}
	tree := v.Tree(w.Machine, replay.Options{Depth: c.Options.Depth, Kinds: c.Options.Kinds, Story: !c.Options.JSON, All: c.Options.All, Waits: bars.TreeWaits(v, w.Machine)})
	style := replay.Style{Moves: c.Options.Moves, Real: c.Options.Real}
	if c.Options.JSON {
		return tree.JSON(b, style)
	}
	return tree.Text(b, style)
}

// printEvents prints the newest events that want accepts. The events view shows all of
// them.
func printEvents(b *bytes.Buffer, v replay.View, want func(sm.Event) bool) {
	t := v.Timeline()
	var lines []string
	for i := v.Events() - 1; i >= keyframe.First(t) && len(lines) < printMax; i-- {
		if e := t.Event(i); want(e) {
			lines = append(lines, fmt.Sprintf("%s  %s", human.Seconds(e.At), t.Describe(i, false)))
		}
	}
	if len(lines) == printMax {
		lines = append(lines, fmt.Sprintf("... only the last %d. Press %d to see all events", printMax, viewEvents))
	} else if keyframe.First(t) > 0 {
		lines = append(lines, fmt.Sprintf("... only those %s. Press %d to see all events", pane.Loaded(v), viewEvents))
	}
	for i := len(lines) - 1; i >= 0; i-- {
		fmt.Fprintln(b, lines[i])
	}
}

func (p printer) printRules(b *bytes.Buffer) {
	if len(p.rules) == 0 {
		fmt.Fprintln(b, "no rules")
	}
	for _, r := range p.rules {
		if !p.counts {
			fmt.Fprintf(b, "rule %d: %s\n", r.N, r.Text)
			continue
		}
		state := fmt.Sprintf("matched %s", human.Count(int(r.Fired), "time"))
		if r.Cleared {
			state += ", cleared"
		}
		fmt.Fprintf(b, "rule %d: %s (%s)\n", r.N, r.Text, state)
	}
}

func (p printer) printBreaks(b *bytes.Buffer) {
	if len(p.breaks) == 0 {
		fmt.Fprintln(b, "no breakpoints")
	}
	for _, k := range p.breaks {
		state := fmt.Sprintf("met %s", human.Count(k.Hits, "time"))
		if k.Ignore > 0 {
			state += fmt.Sprintf(", ignores the next %s", human.Count(k.Ignore, "hit"))
		}
		if k.Once {
			state += ", once"
		}
		if k.Disabled {
			state += ", disabled"
		}
		fmt.Fprintf(b, "breakpoint %d: %s (%s)\n", k.N, k.Label(), state)
	}
}
