package dqlite

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"

	"raftscope/recorder"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// Header returns the header of the recording. It is valid after the first call of Next.
func (r *Reader) Header() recorder.Header {
	return recorder.Header{Start: r.Start(), Versions: map[string]string{"dqlite": "trace"}}
}

// Save writes everything that r reads into a new recording, which only its owner can read. It fails with the error of r or ctx, with
// fs.ErrExist if there is a file, or with an error of the system. Then it may leave a part of the recording.
//
// A recording begins with the kinds, and only the whole trace shows them. So the events go to another file first, whose name ends
// in ".events". Save removes it.
func Save(ctx context.Context, path string, r *Reader) error {
	part := path + ".events"
	defer os.Remove(part)
	if err := saveEvents(part, r); err != nil {
		return err
	}
	events, err := frames.OpenFile(part)
	if err != nil {
		return err
	}
	defer events.Close()
	rec, err := recorder.Create(path, recorder.FileOptions{Header: events.Header(), Plain: true})
	if err != nil {
		return err
	}
	err = rec.WriteKinds(r.Kinds())
	if err == nil {
		err = events.EachFrame(1, func(f frames.Frame) error { return cmp.Or(ctx.Err(), rec.Take(f.Events)) })
	}
	return errors.Join(err, rec.CloseAs(recorder.Ending{Complete: true, Damaged: r.IsDamaged()}))
}

func saveEvents(path string, r *Reader) error {
	events, err := r.Next() // the header has the time of the first event
	if err != nil {
		return err
	}
	rec, failed := recorder.Create(path, recorder.FileOptions{Header: r.Header()})
	if failed != nil {
		return failed
	}
	var frame []sm.Event
	taken := make(chan error)
	for err == nil && rec.Err() == nil { // encode one frame while the next is derived
		frame = append(frame[:0], events...)
		go func() { taken <- rec.Take(frame) }()
		events, err = r.Next()
		err = cmp.Or(<-taken, err)
	}
	if err == io.EOF {
		err = nil
	}
	return errors.Join(err, rec.Close())
}
