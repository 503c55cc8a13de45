package save

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/progress"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Options say what to save, and how.
type Options struct {
	Header  recorder.Header  // a zero Start means now
	Payload recorder.Payload // which part of the users' data to keep

	Investigation Investigation // may be zero
	Original      *File         // the recording that the events come from, or nil. The copy has its digest
	Partial       bool          // the run has more events than were read, so the file must not look complete
	Damaged       bool          // the events come from a damaged recording, so the file must not look intact

	atOnce bool // nobody reads the file before it is complete, so its frames need not depend on the real time
}

// Write saves all events up to a view as a new recording, which only its owner can read. The file appears at path when it is
// complete. It fails with fs.ErrExist if there is a file, with ctx's error, or with an error of the system.
func Write(ctx context.Context, path string, v replay.View, opt Options) error {
	err := fsutil.WriteFile(path, false, func(draft string) error { return WriteDraft(ctx, draft, v, opt) })
	if err != nil {
		return fmt.Errorf("save %s: %w", path, err)
	}
	return nil
}

// WriteDraft is Write for a file that its caller moves into place. If it fails, it may leave a part of the file.
func WriteDraft(ctx context.Context, draft string, v replay.View, opt Options) error {
	opt.atOnce = true
	rec, err := Begin(draft, v.Timeline(), opt)
	if err != nil {
		return err
	}
	return errors.Join(fill(ctx, rec, v, opt.Investigation, opt.Payload), End(rec, v, opt))
}

// Begin creates a new recording with the kinds of a run. A Writer adds the events.
func Begin(path string, run *replay.Timeline, opt Options) (*recorder.File, error) {
	if opt.Original == nil {
		opt.Header.Payload = "" // only a recording's events can have been cut already
	}
	rec, err := recorder.Create(path, recorder.FileOptions{Header: opt.Header, Payload: opt.Payload, Copy: opt.atOnce || opt.Original != nil})
	if err != nil {
		return nil, err
	}
	return rec, rec.WriteKinds(KindsOf(run)) // it only fails after Close
}

// fill writes all events. If the recorder itself fails, only Close returns that error.
func fill(ctx context.Context, rec *recorder.File, v replay.View, work Investigation, payload recorder.Payload) error {
	w := NewWriter(rec)
	take, end := progress.Count(ctx, "saving", v.Events(), w.Take)
	defer end()

	if err := window.Events(ctx, v, 0, take); err != nil {
		if rec.Err() != nil {
			return nil
		}
		return err
	}
	Index(rec, v, payload)
	if len(work.Branches) == 0 {
		return nil
	}
	return w.Attach(ctx, work)
}

// Index adds the index of a long run to a recording that has all events up to a view. Readers build their own if that fails, or if
// the payload is cut: keyframes have all of it.
func Index(rec *recorder.File, v replay.View, payload recorder.Payload) {
	if payload == (recorder.Payload{}) && v.Missing() == 0 && rec.Err() == nil {
		window.Attach(rec, v)
	}
}

// End closes a recording from Begin that has all events up to a view.
func End(rec *recorder.File, v replay.View, opt Options) error {
	rec.SetEnd(v.Now())
	ending := recorder.Ending{Complete: !opt.Partial}
	if opt.Original != nil && !opt.Partial {
		ending = opt.Original.endingOf(v)
	}
	ending.Damaged = opt.Damaged
	return rec.CloseAs(ending)
}

// KindsOf returns the kinds of a run as a recording declares them.
func KindsOf(t *replay.Timeline) []sm.KindSpec {
	var specs []sm.KindSpec
	for _, k := range t.Kinds() {
		specs = append(specs, sm.KindSpec{Name: k.Name(), Doc: k.Doc(), States: k.States()})
	}
	return specs
}

// OfBranch returns the name of a branch's file, if that of the first branch is path: run.rsc, run-2.rsc, run-3.rsc.
func OfBranch(path string, branch int) string {
	if branch == 1 {
		return path
	}
	ext := filepath.Ext(path)
	return fmt.Sprintf("%s-%d%s", path[:len(path)-len(ext)], branch, ext)
}
