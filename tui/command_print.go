package tui

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/inspect"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/tui/internal/pane"
)

// printMax is the largest number of printed events.
const printMax = 2000

// printsOfWholeRun are the print commands that read a run from its start.
var printsOfWholeRun = []grammar.PrintSubject{grammar.PrintOutcomes, grammar.PrintData, grammar.PrintHistory, grammar.PrintDigest, grammar.PrintPages}

// print runs a print command for a moment in the background, and then calls then with its output. narrow is that of
// inspect.Printer.
func (m *Model) print(c grammar.Print, v replay.View, narrow bool, then func(text string)) {
	var out strings.Builder
	b := m.currentBranch()
	p := inspect.Printer{Target: m.src.Target, Pages: &m.scene.Pages.Repeater, Breaks: m.dbg.BreakpointStates(), Narrow: narrow}
	isPast := !b.HasReport() || v.Events() != b.Run().Events()
	switch dead := b.Report().Dead; {
	case inspect.NeedsTarget(c) && p.Target == nil:
		m.message.fail(pane.ErrNoTarget)
		return
	case c.What == grammar.PrintRules:
		p.Rules = facts.RuleStates(v, v.Injected().Rules())
	case c.What == grammar.PrintLog && !isPast && dead != nil: // no event contains its stack
		fmt.Fprintf(&out, "the cluster's process died: %s\n%s\nbefore that:\n", dead.Reason, dead.Stacks)
	}
	work := func(ctx context.Context) (err error) {
		if c.What == grammar.PrintEvents || c.What == grammar.PrintLog {
			return printNewest(&out, v, c)
		}
		if p.View, _, err = window.WithLifetime(ctx, v, inspect.PrintedMachines(c)...); err != nil {
			return err
		}
		if window.HasCutTrees(p.View.Timeline()) && len(inspect.PrintedMachines(c)) > 0 {
			fmt.Fprintln(&out, cutTree)
		}
		return p.Print(ctx, &out, c)
	}
	done := func() { then(strings.TrimRight(out.String(), "\n")) }
	if slices.Contains(printsOfWholeRun, c.What) && b.Whole().Long() {
		m.awaitRead(work, done)
		return
	}
	m.inBackground(work, done)
}

// awaitRead does work that reads the past of a long run, and then calls then. The user waits as for a load, and can cancel it.
func (m *Model) awaitRead(work func(context.Context) error, then restOfLine) {
	leg := func(ctx context.Context) debugger.Seek { return debugger.Seek{Err: work(ctx)} }
	m.travel(debugger.Seek{Near: m.scene.View.Now(), Far: leg}, then)
}

// printNewest prints as many events as a dialog can hold. The events view shows all of them.
func printNewest(w io.Writer, v replay.View, c grammar.Print) error {
	from := v.Events()
	lines := 0
	for i, e := range window.LoadedBackward(v) {
		from = i
		if inspect.PrintsEvent(c, e) {
			lines++
		}
		if lines == printMax {
			break
		}
	}

	if lines == printMax {
		fmt.Fprintf(w, "... only the last %d. Press %d to see all events\n", printMax, viewEvents)
	} else if from > 0 {
		fmt.Fprintf(w, "... only those %s. Press %d to see all events\n", pane.Loaded(v), viewEvents)
	}
	return inspect.PrintEvents(w, v, from, c)
}
