package cli

import (
	"context"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// formatOrEnd is the value of export's --to. That named the format before it named a time in other commands, so it takes both.
type formatOrEnd struct {
	format string
	end    *cutBound
}

func isTime(text string) bool { return text != "" && strings.ContainsAny(text[:1], "+-0123456789") }

// Set implements pflag.Value.
func (f *formatOrEnd) Set(text string) error {
	if isTime(text) {
		return f.end.Set(text)
	}
	f.format = text
	return nil
}

// String implements pflag.Value.
func (f *formatOrEnd) String() string { return f.format }

// Type implements pflag.Value.
func (f *formatOrEnd) Type() string { return "string" }

// readPart finds the part of a whole run that --from and --to keep. It does that only once.
func (j *exportJob) readPart(ctx context.Context) (r *loadedRun, err error) {
	if j.part == nil {
		j.part, err = j.in.open(ctx, "", verified, j.s.err)
	}
	return j.part, err
}

// streamPart gives a sink the events of the part that r keeps. Before them come the earlier events of the machines that are still
// running at its start, so that the export has the nodes and all of each operation.
func (r *loadedRun) streamPart(ctx context.Context, to load.Sink) error {
	start, err := r.run.At(ctx, r.from)
	if err != nil {
		return err
	}
	if err := to.AddKinds(save.KindsOf(r.timeline)); err != nil {
		return err
	}
	if err := to.Take(eventsOfRunning(start)); err != nil {
		return err
	}
	done := 0
	return window.Events(ctx, r.view, r.from, func(events []sm.Event) error {
		done += len(events)
		to.Reached(int64(done), int64(r.view.Events()-r.from))
		return to.Take(events)
	})
}

// eventsOfRunning returns the events so far of the machines that are running, without their links to other ones.
func eventsOfRunning(v replay.View) (events []sm.Event) {
	var positions []uint32
	for _, m := range v.Machines() {
		if m := v.Of(m); m.Open() {
			positions = append(positions, m.Events()...)
		}
	}
	slices.Sort(positions)
	isRunning := func(id sm.ID) bool { m := v.Machine(id); return m.Known() && m.Open() }
	for _, at := range slices.Compact(positions) {
		if e := v.Timeline().Event(int(at)); e.Type != sm.Linked || isRunning(e.Machine) && isRunning(e.Other) {
			events = append(events, e)
		}
	}
	return events
}
