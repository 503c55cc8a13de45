package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/base/memory"
	"raftscope/internal/sidejobs/explore"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/replay/grammar"
	"raftscope/tui"
)

// How often a search is looked at, in real time.
const (
	logLookEvery = time.Second
	logLineFirst = 10 * time.Second // then the pauses double, so that a log of weeks stays small
	logLineMax   = 10 * time.Minute
	memoryEvery  = 250 * time.Millisecond
)

// logSearch prints the progress of a search as lines, until done is closed.
func logSearch(w io.Writer, progress func() searchstate.Progress, done <-chan struct{}) {
	log := newSearchLog(w, progress())
	for sleepUnlessDone(logLookEvery, done) {
		log.update(progress())
	}
}

// sleepUnlessDone waits for a while. It returns false as soon as done is closed.
func sleepUnlessDone(d time.Duration, done <-chan struct{}) bool {
	select {
	case <-done:
		return false
	case <-time.After(d):
		return true
	}
}

// searchLog prints what has changed in a search.
type searchLog struct {
	w      io.Writer
	due    time.Duration     // real time of the next line with counts
	stages map[string]string // what the last line said about each bug's scenario
}

func newSearchLog(w io.Writer, p searchstate.Progress) *searchLog {
	l := &searchLog{w: w, due: logLineFirst, stages: map[string]string{}}
	verb := "exploring"
	if p.Seeds > 0 {
		verb = fmt.Sprintf("continuing after %s,", virtualWords(p.Virtual))
	}
	fmt.Fprintf(w, "%s with --seed %d and --jobs %d. The results are in %s\n", verb, p.Seed, len(p.Workers), human.Clean(p.Dir))
	for _, f := range p.Found {
		l.stages[f.Name] = foundStageWords(f)
	}
	return l
}

func (l *searchLog) update(p searchstate.Progress) {
	at := grammar.FormatDuration(p.Real.Round(time.Second))
	fresh, shrinking := 0, ""
	for _, f := range p.Found {
		kind := "known " + f.Name
		if f.New {
			kind = "NEW " + f.Classes[0].String()
			fresh++
		}
		if f.Stage == searchstate.Running {
			shrinking += fmt.Sprintf("; shrinking %s, from %d to %d commands so far", f.Name, f.Original, f.Commands)
		}
		said, seen := l.stages[f.Name]
		stage := foundStageWords(f)
		if !seen {
			fmt.Fprintf(l.w, "%7s  %s, with seed %d: %s\n", at, kind, f.Seed, human.Clean(f.File))
			l.stages[f.Name] = ""
		}
		if (f.Stage == searchstate.Shrunk || f.Stage == searchstate.Failed) && stage != said {
			fmt.Fprintf(l.w, "%7s  %s: %s\n", at, human.Clean(f.File), stage)
			l.stages[f.Name] = stage
		}
	}
	if p.Real < l.due {
		return
	}
	l.due = p.Real + min(p.Real, logLineMax)
	virtual := virtualWords(p.Virtual)
	if p.Planned > 0 {
		virtual += " of " + virtualWords(p.Planned)
	}
	fmt.Fprintf(l.w, "%7s  explored %s at %.0fx, coverage %d, %s%s\n", at, virtual, p.Speed, p.Covered, foundWords(fresh, len(p.Found)-fresh), shrinking)
}

// foundStageWords says how far the scenario of a bug is shrunk.
func foundStageWords(f searchstate.Found) string {
	words := stageWords(f.Stage, f.Original, f.Commands)
	if f.Partly {
		return "partly " + words
	}
	return words
}

// measureSearch watches the memory of a search until done is closed. After that, write prints the
// measurements.
func measureSearch(w io.Writer, progress func() searchstate.Progress, done <-chan struct{}) (write func()) {
	peak := make(chan int64, 1)
	go func() {
		most := memory.Resident()
		for sleepUnlessDone(memoryEvery, done) {
			most = max(most, memory.Resident())
		}
		peak <- most
	}()
	return func() {
		p := progress()
		virtual := time.Duration(p.Speed * float64(p.Real))
		fmt.Fprintf(w, "time        %s virtual in %s real, %.0fx\n", virtualWords(virtual), p.Real.Round(time.Millisecond), p.Speed)
		if cpu := explore.ProcessorTime(); cpu > 0 {
			fmt.Fprintf(w, "processors  %s of CPU time with shrinking, %.0fx\n", cpu, float64(virtual)/float64(cpu))
		}
		if bytes := <-peak; bytes > 0 {
			fmt.Fprintf(w, "memory      %.0f MiB at the peak, with --jobs %d and all clusters\n", float64(bytes)/(1<<20), len(p.Workers))
		}
	}
}

// watchSearch shows a search until the user quits, done is closed, ctx ends or the terminal is closed.
func (s streams) watchSearch(parent context.Context, term *terminal, look cockpitFlags, progress func() searchstate.Progress, done <-chan struct{}) error {
	ctx, cancel := context.WithCancelCause(parent)
	defer cancel(nil)
	go term.watch(ctx, cancel)
	err := term.showGuarded(nil, func(func()) error {
		return tui.WatchSearch(ctx, progress, done, tui.Options{Theme: look.theme, ASCII: look.ascii, In: term.in, Out: term.out})
	})
	if term.isGone() {
		return hungUp
	}
	return err
}
