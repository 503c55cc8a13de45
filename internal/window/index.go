package window

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"os"
	"slices"

	"raftscope/internal/base/wire"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// recording is a file with the events of a run, its index, or both. It is only open while it is read, because Windows cannot
// save notes into an open file.
type recording struct {
	path    string
	header  string
	damage  int    // places, when it was first opened; -1 if it may have more
	suspect string // what to pass to markSuspect if it has more
}

func headerText(h wire.Header) string {
	return fmt.Sprint(h.Seed, h.Start.UnixNano(), h.Payload, h.Versions)
}

func (r *recording) open() (*frames.File, error) {
	file, err := frames.OpenFile(r.path)
	if err == nil && headerText(file.Header()) != r.header {
		return nil, errors.Join(ErrStale, file.Close())
	}
	return file, err
}

func (r *recording) each(after uint64, do func([]sm.Event) error) error {
	file, err := r.open()
	if err != nil {
		return err
	}
	defer file.Close()
	var room frames.Room
	isDamaged := func() bool { return r.damage >= 0 && file.Damaged() > r.damage }
	err = file.EachFrame(after+1, func(f frames.Frame) error {
		if err := room.Take(&f, file.Size(), 0); err != nil || isDamaged() {
			return cmp.Or(err, ErrStale)
		}
		return do(f.Events)
	})
	if isDamaged() {
		markSuspect(r.suspect)
		return ErrStale
	}
	return err
}

// Fingerprint identifies the events in a recording, or the calls in that of a server, by the checksums of their frames. It reads
// only the frames' headers, unless verify is set. Then damage changes the sum too, and intact is false. A cut is no damage.
func Fingerprint(path string, verify bool) (sum uint64, intact bool) {
	file, err := os.Open(path)
	if err != nil {
		return 0, false
	}
	defer file.Close()
	hash, head := fnv.New64a(), make([]byte, wire.FrameHeaderLen)
	var payload []byte
	intact = true
	for at := int64(0); ; {
		if _, err := file.ReadAt(head, at); err != nil {
			return hash.Sum64(), intact && errors.Is(err, io.EOF)
		}
		if skip, err := wire.ParseHeaderLen(head); err == nil || errors.Is(err, wire.ErrServer) { // a server's files can be appended
			at += int64(max(skip, wire.HeaderFixedLen))
			continue
		}
		h, err := wire.ParseFrameHeader(head)
		if err != nil {
			return hash.Sum64(), false
		}
		if h.Kind == wire.FrameEvents || h.Kind == wire.FrameKinds || h.Kind == wire.FrameCalls {
			hash.Write(head)
		}
		at += wire.FrameHeaderLen
		if verify {
			payload = slices.Grow(payload[:0], int(h.Length))[:h.Length]
			if _, err := file.ReadAt(payload, at); !errors.Is(err, io.EOF) && wire.Checksum(payload) != h.PayloadCRC {
				hash.Write(payload)
				intact = false
			}
		}
		at += int64(h.Length)
	}
}

func isIntact(path string) bool {
	_, intact := Fingerprint(path, true)
	return intact
}

func (r *recording) payload(kind wire.FrameKind, window int) (payload []byte, err error) {
	err = r.withIndex(func(file *os.File, all []wire.Located) error {
		payload, err = readPayload(file, all, kind, window)
		return err
	})
	return payload, err
}

func (r *recording) withIndex(use func(*os.File, []wire.Located) error) error {
	listed, err := r.open()
	if err != nil {
		return err
	}
	defer listed.Close()
	file, err := os.Open(r.path)
	if err != nil {
		return err
	}
	defer file.Close()
	return use(file, wire.WindowFrames(listed))
}

// summaries returns the summaries of an index for the events up to a number. It fails unless the whole index is intact.
func (r *recording) summaries(last uint64) (windows []Summary, err error) {
	err = r.withIndex(func(file *os.File, all []wire.Located) error {
		byWindow := map[int][]wire.Located{}
		for _, at := range all {
			if _, _, err := readFrame(file, at); err != nil {
				return err
			}
			byWindow[int(at.Count)] = append(byWindow[int(at.Count)], at)
		}
		for before := (Summary{}); !before.Final; {
			var s Summary
			own := byWindow[len(windows)]
			payload, err := readPayload(file, own, wire.FrameSummary, len(windows))
			if err != nil || decodeJSON(payload, &s) != nil || !s.follows(before) {
				return ErrStale
			}
			hasKeyframe := own[len(own)-1].Kind == wire.FrameKeyframe
			if !s.Final && !hasKeyframe { // the next window could not be loaded
				return ErrStale
			}
			windows, before = append(windows, s), s
		}
		if windows[len(windows)-1].To.Seq != last {
			return ErrStale
		}
		return nil
	})
	return windows, err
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
	s := RunOf(v.Timeline()).now()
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
			err = wire.Attach(to, all[i])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
