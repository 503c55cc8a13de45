package window

import (
	"context"
	"encoding/json"
	"math"

	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// indexedRecording is a file with the events of a run, its index, or both.
type indexedRecording struct {
	*File
	damage  int    // places, when it was opened, or anyDamage
	suspect string // what to pass to markSuspect if it has more
}

// anyDamage is for a run that was built from the intact events, so that its positions fit them.
const anyDamage = math.MaxInt

func (r *indexedRecording) each(ctx context.Context, after uint64, do func([]sm.Event) error) error {
	listed, err := r.Frames()
	if err != nil {
		return err
	}

	err = listed.EachFrame(after+1, bounded(ctx, listed.Size(), func(f frames.Frame) error {
		if listed.Damaged() > r.damage {
			return ErrStale
		}
		return do(f.Events)
	}))
	if listed.Damaged() > r.damage {
		markSuspect(r.suspect)
		return ErrStale
	}
	return err
}

func (r *indexedRecording) payload(kind wire.FrameKind, window int) ([]byte, error) {
	listed, err := r.Frames()
	if err != nil {
		return nil, err
	}
	return readPayload(r, listed.Attachments().Windows, kind, window)
}

// summaries returns the summaries of an index for the events up to a number. It fails unless the whole index is intact.
func (r *indexedRecording) summaries(last uint64) (windows []Summary, err error) {
	listed, err := r.Frames()
	if err != nil {
		return nil, err
	}

	byWindow := map[int][]wire.Located{}
	for _, at := range listed.Attachments().Windows {
		if _, _, err := readFrame(r, at); err != nil {
			return nil, err
		}
		byWindow[int(at.Count)] = append(byWindow[int(at.Count)], at)
	}

	for before := (Summary{}); !before.Final; {
		var s Summary
		own := byWindow[len(windows)]
		payload, err := readPayload(r, own, wire.FrameSummary, len(windows))
		if err != nil || decodeJSON(payload, &s) != nil || !s.follows(before) {
			return nil, ErrStale
		}

		hasKeyframe := own[len(own)-1].Kind == wire.FrameKeyframe
		if !s.Final && !hasKeyframe { // the next window could not be loaded
			return nil, ErrStale
		}
		windows = append(windows, s)
		before = s
	}

	if windows[len(windows)-1].To.Seq != last {
		return nil, ErrStale
	}
	return windows, nil
}

// follows reports whether s can be the summary after another one.
func (s *Summary) follows(before Summary) bool {
	for i, c := range s.Commands {
		if c.Event < s.From.Events || c.Event >= s.To.Events || i > 0 && c.Event <= s.Commands[i-1].Event {
			return false
		}
	}
	for _, f := range s.Findings {
		if f.Event < s.From.Events || f.Event > s.To.Events || f.Violation != nil && f.Violation.Rule == "" {
			return false
		}
	}
	if !s.Overview.Fits(s.From.Events, s.To.Events) {
		return false
	}
	grows := s.To.Events >= s.From.Events && s.To.Seq >= s.From.Seq && s.To.At >= s.From.At && s.To.Machine >= s.From.Machine
	return s.Version == version() && s.From == before.To && grows && uint64(s.To.Events) <= s.To.Seq
}

// Attach adds the index of a long run to a recording that has exactly the events up to a view, with all of their payload. It does
// nothing for a short run. Without an index, the recording is complete too, so a caller may ignore the error.
func Attach(to *recorder.File, v replay.View) error {
	s := RunOf(v.Timeline()).currentState()
	if !s.long() || s.index == nil {
		return nil
	}
	for n, summary := range s.upTo(v) {
		payload, err := json.Marshal(summary)
		all := framesOf(wire.FrameSummary, n, payload)
		if err == nil && !summary.Final {
			payload, err = s.index.payload(wire.FrameKeyframe, n)
			all = append(all, framesOf(wire.FrameKeyframe, n, payload)...)
		}
		for i := 0; i < len(all) && err == nil; i++ {
			err = to.Attach(all[i])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
