package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/charmbracelet/x/term"

	"raftscope/internal/window"
	"raftscope/replay/load"
	"raftscope/sm"
)

// withProgress returns a source that shows on w how far a join is: see showProgress.
func withProgress(src load.Source, w io.Writer) load.Source { return shownSource{src, w} }

type shownSource struct {
	load.Source
	terminal io.Writer
}

// Read implements load.Source.
func (s shownSource) Read(ctx context.Context, to load.Sink) error {
	to, erase := showProgress(s.terminal, "joining the recordings", to)
	defer erase()
	return s.Source.Read(ctx, to)
}

// showProgress returns a sink that shows on w how far its source is, once that has taken a second. If w is no terminal, it shows
// nothing. erase leaves an empty line.
func showProgress(w io.Writer, doing string, to load.Sink) (shown load.Sink, erase func()) {
	if !isTerminal(w) {
		return to, func() {}
	}
	line := &progressLine{Sink: to, terminal: w, doing: doing, due: time.Now().Add(slowAfter)}
	return line, func() { eraseLine(w, line.width) }
}

// showIndexing is showProgress for a long recording without an index. Sources show their own progress.
func showIndexing(w io.Writer, in *runFiles, l *window.Reader) (erase func()) {
	if in.servers != nil || in.traces != nil || !isTerminal(w) {
		return func() {}
	}
	line, eraseProgress := showProgress(w, "reading "+in.title(), nowhere{})
	stop := repeatedly(func() {
		if p := l.Progress(); p.Read < p.Size {
			line.Reached(p.Read, p.Size)
		}
	})
	return func() {
		stop()
		eraseProgress()
	}
}

// showCount shows on w how many things are done, and for how long it has waited. Like showProgress, it needs a terminal.
func showCount(w io.Writer, things string, done func() int64, total int) (erase func()) {
	return showStatus(w, func() string { return fmt.Sprintf("%d of %d %s", done(), total, things) })
}

// showStatus is showCount for any words. They must not get shorter.
func showStatus(w io.Writer, status func() string) (erase func()) {
	if !isTerminal(w) {
		return func() {}
	}
	began, width := time.Now(), 0
	stop := repeatedly(func() {
		width, _ = fmt.Fprintf(w, "\rraftscope: %s after %d s. Ctrl-C prints what is done", status(), time.Since(began)/time.Second)
	})
	return func() {
		stop()
		eraseLine(w, width)
	}
}

// repeatedly updates a line of progress until stop returns.
func repeatedly(update func()) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var showing sync.WaitGroup
	showing.Go(func() {
		for tick := time.Tick(slowAfter / 4); ctx.Err() == nil; {
			select {
			case <-tick:
				update()
			case <-ctx.Done():
			}
		}
	})
	return func() {
		cancel()
		showing.Wait()
	}
}

// eraseLine also erases the echo of Ctrl-C.
func eraseLine(w io.Writer, width int) {
	if width > 0 {
		fmt.Fprintf(w, "\r%*s\r", width+len("^C"), "")
	}
}

// nowhere is a load.Sink that keeps nothing.
type nowhere struct{ unwatched }

func (nowhere) AddKinds([]sm.KindSpec) error { return nil }
func (nowhere) Take([]sm.Event) error        { return nil }

func isTerminal(stream any) bool {
	file, ok := stream.(*os.File)
	return ok && term.IsTerminal(file.Fd())
}

// progressLine is a line on a terminal that is written again and again.
type progressLine struct {
	load.Sink
	terminal io.Writer
	doing    string
	due      time.Time // of the next update
	width    int
}

// Reached implements load.Sink.
func (p *progressLine) Reached(done, total int64) {
	p.Sink.Reached(done, total)
	if now := time.Now(); now.After(p.due) && total > 0 {
		p.width, _ = fmt.Fprintf(p.terminal, "\rraftscope: %s: %2d%%", p.doing, min(99, 100*done/total))
		p.due = now.Add(slowAfter / 4)
	}
}

// unwatched has the methods of a load.Sink that only the cockpit needs.
type unwatched struct{}

// Reached implements load.Sink.
func (unwatched) Reached(_, _ int64) {}

// Waits implements load.Sink.
func (unwatched) Waits(string) {}
