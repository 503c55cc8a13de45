package knownbugs

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"raftscope/internal/source"
	"raftscope/replay"
)

// FaultyCode is where a run comes closest to the faulty code of a finding: in the stack of an event, or in parked goroutines.
type FaultyCode struct {
	At    replay.View // the moment, at the end of an instant
	Node  string
	Event int          // a position in At. Its stack only counts if there are no Jobs
	Jobs  []source.Job // of the goroutines to look at, the most telling first
	Peer  string       // of those goroutines; "" for any

	Function string // that has the line at fault, as Frame.Name spells it
	Says     string // what that function does wrong, in a sentence or two

	line RaftSourceLine
}

// CulpritIn returns the culprit in a run of the finding's scenario. The step is that of StepIn.
func (e GalleryEntry) CulpritIn(s CockpitStep) (FaultyCode, error) {
	t := s.After.Timeline()
	filter, err := t.ParseFilter("node:" + e.site.node + " " + e.site.event)
	if err != nil {
		return FaultyCode{}, fmt.Errorf("the filter %q: %w", e.site.event, err)
	}
	function := e.site.function
	for i := s.After.Events() - 1; i >= 0; i-- {
		if filter.Event(t, i) {
			return FaultyCode{
				At: t.At(t.EndOfInstant(i)), Node: e.site.node, Event: i, Jobs: e.site.jobs, Peer: e.site.peer,
				Function: function, Says: function + " " + e.site.does, line: e.Source,
			}, nil
		}
	}
	return FaultyCode{}, fmt.Errorf("this run does not reach the fault in %s", function)
}

// FaultyCodeTrace is what the running program shows of a culprit.
type FaultyCodeTrace struct {
	Stack  source.Stack       // of the event, or of the first parked goroutine
	Parked []source.Goroutine // those with the culprit's jobs

	// Line is the line at fault if Exact is set. It need not be in Stack, because only raft's calls and waits leave a
	// stack. Without raft's source, or if this release has other code, Line is the nearest frame of Stack.
	Line  source.Frame
	Exact bool
}

// Trace looks into the run. It takes as long as a call of the target.
func (c FaultyCode) Trace(ctx context.Context, target source.Target) (t FaultyCodeTrace, err error) {
	if len(c.Jobs) == 0 {
		t.Stack, err = target.Stack(ctx, c.At, c.Event)
	} else if t.Parked, err = c.parked(ctx, target); err == nil {
		i := max(0, slices.IndexFunc(t.Parked, func(g source.Goroutine) bool { return slices.ContainsFunc(g.Stack, c.inFunction) }))
		t.Parked[0], t.Parked[i] = t.Parked[i], t.Parked[0]
		t.Stack = t.Parked[0].Stack
	}
	if err != nil {
		return FaultyCodeTrace{}, err
	}
	nearest := max(0, slices.IndexFunc(t.Stack, c.inFunction))
	t.Line, t.Exact = c.lineNear(t.Stack[nearest])
	return t, nil
}

func (c FaultyCode) inFunction(f source.Frame) bool { return f.Name() == c.Function }

func (c FaultyCode) parked(ctx context.Context, target source.Target) (found []source.Goroutine, err error) {
	node, err := target.Node(ctx, c.At, c.Node)
	for _, job := range c.Jobs {
		for _, g := range node.Goroutines {
			if g.Job == job && (c.Peer == "" || g.Peer == "" || g.Peer == c.Peer) {
				found = append(found, g)
			}
		}
	}
	if err == nil && len(found) == 0 {
		err = fmt.Errorf("%s has no %s goroutine in this run", c.Node, c.Jobs[0])
	}
	return found, err
}

// lineNear searches the source of this build for the faulty code. If that fails, it returns the frame.
func (c FaultyCode) lineNear(frame source.Frame) (_ source.Frame, exact bool) {
	at := source.Frame{Function: source.RaftModule + ".(*Raft)." + c.Function, File: path.Join(path.Dir(frame.File), c.line.File), Line: 1}
	file, err := source.FileOf(at)
	if err != nil {
		return frame, false
	}
	inside := false
	for i, line := range file.Lines {
		if text := line.String(); strings.HasPrefix(text, "func ") {
			inside = strings.Contains(text, " "+c.Function+"(")
		} else if inside && strings.Contains(text, c.line.Code) {
			at.Line = i + 1
			return at, true
		}
	}
	return frame, false
}
