package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/charmbracelet/x/term"

	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/replay/load"
	"raftscope/replay/window"
)

// showLine keeps a line of progress up to date, once the work has taken a second. If w is no terminal, it shows nothing.
// Another goroutine calls text, which returns "" if it has no news. Its texts must not get shorter.
// erase leaves an empty line.
func showLine(w io.Writer, text func() string) (erase func()) {
	if !isTerminal(w) {
		return func() {}
	}
	ctx, cancel := context.WithCancel(context.Background())
	var showing sync.WaitGroup
	showing.Go(func() {
		width := 0
		for pause := slowAfter; sleepUnlessDone(pause, ctx.Done()); pause = slowAfter / 4 {
			if news := text(); news != "" {
				width, _ = fmt.Fprint(w, "\rraftscope: ", news)
			}
		}
		if width > 0 {
			fmt.Fprintf(w, "\r%*s\r", width+len("^C"), "") // the terminal may have echoed Ctrl-C
		}
	})
	return func() {
		cancel()
		showing.Wait()
	}
}

// showStages is sayIfSlow for work that reports its progress to the returned context. A terminal shows that.
func showStages(ctx context.Context, w io.Writer, doing string) (_ context.Context, done func()) {
	if !isTerminal(w) {
		return ctx, sayIfSlow(w, doing)
	}
	return showMeter(ctx, w, doing)
}

// showMeter is showLine for work that reports its progress to the returned context.
func showMeter(ctx context.Context, w io.Writer, doing string) (_ context.Context, erase func()) {
	var meter progress.Meter
	width := 0
	return progress.With(ctx, &meter), showLine(w, func() string {
		text := human.Clip(human.Clean(doing), 50) // a line that wraps cannot be erased
		if stage, ok := meter.Read(); ok {
			text = fmt.Sprintf("%s: %d%%", stage.Doing, stage.Percent)
		}

		text += ". Ctrl-C stops"
		width = max(width, len(text))
		return fmt.Sprintf("%-*s", width, text)
	})
}

// progressSource shows how far a join is: see showProgress.
type progressSource struct {
	load.Source
	terminal io.Writer
}

// Read implements load.Source.
func (s progressSource) Read(ctx context.Context, to load.Sink) error {
	to, erase := showProgress(s.terminal, "joining the recordings", to)
	defer erase()
	return s.Source.Read(ctx, to)
}

// showProgress returns a sink that shows on w how far its source is: see showLine.
func showProgress(w io.Writer, doing string, to load.Sink) (shown load.Sink, erase func()) {
	if !isTerminal(w) {
		return to, func() {}
	}
	sink := &progressSink{Sink: to}
	return sink, showLine(w, func() string { return percentDone(doing, sink.done.Load(), sink.total.Load()) })
}

// progressSink remembers how far its source is.
type progressSink struct {
	load.Sink
	done, total atomic.Int64
}

// Reached implements load.Sink.
func (s *progressSink) Reached(done, total int64) {
	s.Sink.Reached(done, total)
	s.done.Store(done)
	s.total.Store(total)
}

// percentDone returns a text like "exporting: 42%". It is empty before the total is known, and at the end.
func percentDone(doing string, done, total int64) string {
	if done >= total {
		return ""
	}
	return fmt.Sprintf("%s: %2d%%", doing, 100*done/total)
}

// showIndexing is showProgress for a long recording without an index. Sources show their own progress.
func showIndexing(w io.Writer, in *runFiles, l *window.Reader) (erase func()) {
	if in.servers != nil || in.traces != nil {
		return func() {}
	}
	return showLine(w, func() string {
		p := l.Progress()
		return percentDone("reading "+in.title(), p.Read, p.Size)
	})
}

// showStatus is showLine for work that prints its results so far after Ctrl-C. It adds how long that has run.
func showStatus(w io.Writer, status func() string) (erase func()) {
	began := time.Now()
	return showLine(w, func() string {
		return fmt.Sprintf("%s after %d s. Ctrl-C prints what is done", status(), time.Since(began)/time.Second)
	})
}

func isTerminal(stream any) bool {
	file, ok := stream.(*os.File)
	return ok && term.IsTerminal(file.Fd())
}

// headlessSink has the methods of a load.Sink that only the cockpit needs.
type headlessSink struct{}

// Reached implements load.Sink.
func (headlessSink) Reached(_, _ int64) {}

// Waits implements load.Sink.
func (headlessSink) Waits(string) {}
