package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/charmbracelet/x/term"

	"raftscope/replay/load"
)

// withProgress returns a source that shows on w how far it is, once it has taken a second. If w is no terminal, it shows nothing.
func withProgress(src load.Source, w io.Writer) load.Source {
	if file, ok := w.(*os.File); !ok || !term.IsTerminal(file.Fd()) {
		return src
	}
	return shownSource{src, w}
}

type shownSource struct {
	load.Source
	terminal io.Writer
}

// Read implements load.Source. It leaves an empty line.
func (s shownSource) Read(ctx context.Context, to load.Sink) error {
	line := &progressLine{Sink: to, terminal: s.terminal, due: time.Now().Add(slowAfter)}
	err := s.Source.Read(ctx, line)
	if line.width > 0 {
		fmt.Fprintf(s.terminal, "\r%*s\r", line.width+len("^C"), "")
	}
	return err
}

// progressLine is a line on a terminal that is written again and again.
type progressLine struct {
	load.Sink
	terminal io.Writer
	due      time.Time // of the next update
	width    int
}

// Reached implements load.Sink.
func (p *progressLine) Reached(done, total int64) {
	p.Sink.Reached(done, total)
	if now := time.Now(); now.After(p.due) && total > 0 {
		p.width, _ = fmt.Fprintf(p.terminal, "\rraftscope: joining the recordings: %2d%%", min(99, 100*done/total))
		p.due = now.Add(slowAfter / 4)
	}
}

// unwatched has the methods of a load.Sink that only the cockpit needs.
type unwatched struct{}

// Reached implements load.Sink.
func (unwatched) Reached(_, _ int64) {}

// Waits implements load.Sink.
func (unwatched) Waits() {}
