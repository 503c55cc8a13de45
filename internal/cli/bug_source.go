package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/source"
)

// excerptLines is how many lines an excerpt has on each side of its own.
const excerptLines = 5

// writeSource runs the bug's scenario, and prints the line at fault with the stacks that lead there.
func (b galleryBug) writeSource(ctx context.Context, s streams, withText bool) error {
	_, step, err := b.findSeed(ctx, s.err)
	if err != nil {
		return err
	}
	culprit, err := b.CulpritIn(step)
	if err != nil {
		return err
	}
	stackReader := engine.NewStackReader(engine.SessionOptions{})
	defer stackReader.Close()
	trace, err := culprit.Trace(ctx, stackReader)
	if err != nil {
		return err
	}
	width, heading := helpWidth(s.out), "The line at fault"
	if !trace.Exact {
		heading = "The nearest call to the fault"
	}
	parts := []string{
		hangingIndent(width, 0, "", b.Name+": "+culprit.Says),
		fmt.Sprintf("%s is %s, in raft %s:\n%s", heading, trace.Line, source.RaftRelease(), excerpt(trace.Line)),
		stacksText(culprit, trace),
	}
	if withText {
		parts = slices.Insert(parts, 0, b.text(width))
	}
	return emit(s.out, strings.Join(parts, "\n"))
}

// excerpt returns the lines around a frame. Without the source, it returns a link and what to do.
func excerpt(f source.Frame) (text string) {
	file, err := source.FileOf(f)
	if err != nil {
		return "  " + strings.TrimSpace(source.Link(f)+"\n  "+err.Error()) + "\n"
	}
	for n := max(1, f.Line-excerptLines); n <= min(len(file.Lines), f.Line+excerptLines); n++ {
		mark := ""
		if n == f.Line {
			mark = "▶"
		}
		text += strings.TrimRight(fmt.Sprintf("%1s %4d  %s", mark, n, file.Lines[n-1]), " ") + "\n"
	}
	return text
}

func stacksText(c knownbugs.FaultyCode, t knownbugs.FaultyCodeTrace) string {
	var out strings.Builder
	frames := func(indent string, stack source.Stack) {
		for _, f := range stack {
			fmt.Fprintf(&out, "%s%s\n", indent, f)
		}
	}
	if len(t.Parked) == 0 {
		run := c.At.Timeline()
		fmt.Fprintf(&out, "The nearest event is %d, at %s: %s\n", run.Event(c.Event).Seq, human.Instant(c.At.Now()), run.Describe(c.Event, false))
		frames("  ", t.Stack)
		return out.String()
	}
	fmt.Fprintf(&out, "Parked on %s at %s:\n", c.Node, human.Instant(c.At.Now()))
	for _, g := range t.Parked {
		fmt.Fprintf(&out, "  %s  %s\n", g.Name(), g.Wait.Words)
		frames("    ", g.Stack)
	}
	return out.String()
}
