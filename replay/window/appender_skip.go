package window

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"math"

	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/replay/keyframe"
	"raftscope/replay/persist"
	"raftscope/sm"
)

var errBacklog = errors.New("a backlog has made the windows longer than foreseen")

// Skip brings the appender to the last replacement of a forecast, and continues as if it had got all events before Forecast.Skips.
// It only builds the run-up. Its run then reads older events from the lender, and lacks their commands and their overview.
//
// The run must have all events of a simulated cluster, and no options besides Size. If Skip fails, the appender is as it was.
func (r *Appender) Skip(ctx context.Context, f Forecast, lender Lender) error {
	answer, err := lender.ask(aboutStart, f.begins, f.Skips)
	if err != nil {
		return err
	}
	payload, rest := cutSection(answer)
	facts, rest := cutSection(rest)

	var past lentPast
	k, err := decodeKeyframe(payload)
	if err := cmp.Or(err, json.Unmarshal(facts, &past)); err != nil {
		return err
	}
	if r.run.size.after(k) > int(r.run.size) {
		return errBacklog
	}

	t, err := timelineFrom(r.run.currentState().kinds, k, past.Findings)
	if err != nil {
		return err
	}
	if err := lender.each(ctx, f.begins, f.Skips, t.AppendPart); err != nil {
		return err
	}
	t.EndInstant()
	if err := t.ResumeRules(imageOf(rest)); err != nil {
		return err
	}

	files := &borrowedWindows{lender: lender, windows: past.Windows, keyframe: bytes.Clone(payload), own: &windowSpool{file: new(Spool)}}
	*r = Appender{run: r.run, opt: r.opt, history: r.history, taken: f.Skips, at: f.at, due: f.due, closed: k.Point, scratch: files.own}
	r.run.updateState(func(s *runState) {
		s.windows = past.Windows
		s.events = files
		s.index = files
	})
	r.show(t, f.Skips)
	return nil
}

func imageOf(sections []byte) (image persist.Image) {
	image.Data, sections = cutSection(sections)
	for len(sections) > 0 {
		var blob []byte
		blob, sections = cutSection(sections)
		image.Blobs = append(image.Blobs, blob)
	}
	return image
}

// lentMax is how many events one request asks for.
const lentMax = 1 << 16

// each calls do with the lender's events between two positions, until it fails.
func (l Lender) each(ctx context.Context, from, to int, do func([]sm.Event) error) error {
	for ; from < to; from += lentMax {
		stream, err := l.ask(aboutEvents, from, min(from+lentMax, to))
		for r := frames.NewReader(bytes.NewReader(stream)); err == nil; {
			var f frames.Frame
			f, err = r.Next()
			if err == nil {
				err = cmp.Or(do(f.Events), ctx.Err())
			}
		}
		if !errors.Is(err, io.EOF) {
			return err
		}
	}
	return nil
}

// borrowedWindows has the windows of an appender that has skipped some. It asks by position, because a copy of this process has another
// lender.
type borrowedWindows struct {
	lender   Lender
	windows  []Summary    // those of the lender
	keyframe []byte       // after the last of them
	own      *windowSpool // has the later ones
}

func (b *borrowedWindows) each(ctx context.Context, after uint64, do func([]sm.Event) error) error {
	end := b.windows[len(b.windows)-1].To
	if err := b.lender.each(ctx, int(after), end.Events, do); err != nil {
		return err
	}
	return b.own.each(ctx, max(after, end.Seq), do)
}

func (b *borrowedWindows) payload(kind wire.FrameKind, window int) ([]byte, error) {
	switch last := len(b.windows) - 1; {
	case window > last:
		return b.own.payload(kind, window)
	case window == last:
		return b.keyframe, nil
	}
	position := b.windows[window].To.Events
	return b.lender.ask(aboutKeyframe, position, position)
}

// InstantBorder is a place in a run at which time advances.
type InstantBorder struct {
	Events int
	At     sm.Time // of the event before it
	Unsure bool    // a keyframe there may be impossible, or so large that it makes the next window longer
}

// Forecast is what an appender would do with events that it has not got yet.
type Forecast struct {
	Skips    int // the position at which it would last replace its timeline
	Replaced int // how often it would do so before that
	Until    int // the forecast ends at this position, because a border is unsure; else math.MaxInt

	// Its state at Skips.
	begins int // the first event of the new timeline
	at     sm.Time
	due    int
}

// Foresee follows the rules of turn without building anything. The borders must be all those from the appender's last event on.
func (r *Appender) Foresee(borders iter.Seq[InstantBorder]) Forecast {
	size := r.run.size
	first := r.now.FirstEvent()
	due := r.due
	began := r.began
	hasNext := r.next != nil

	f := Forecast{Until: math.MaxInt}
	replaced := 0
	for b := range borders {
		if hasNext && size.hasRunUp(began, b.Events, b.At) {
			first = began.Events
			hasNext = false
			f = Forecast{Skips: b.Events, Replaced: replaced, Until: math.MaxInt, begins: first, at: b.At, due: due}
			replaced++
		}

		if b.Events < due {
			continue
		}
		if b.Unsure {
			f.Until = b.Events
			break
		}

		due = b.Events + int(size)
		if !hasNext && b.Events-first >= windowsInMemory*int(size) {
			began = keyframe.Point{Events: b.Events, At: b.At}
			hasNext = true
		}
	}
	return f
}
