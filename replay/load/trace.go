package load

import (
	"context"
	"fmt"
	"io"
	"os"

	"raftscope/internal/dqlite"
	"raftscope/internal/files/safefile"
	"raftscope/recorder"
	"raftscope/sm"
)

// Trace is the path of a trace of dqlite. It is a Source.
type Trace string

// sniffed is how many bytes of a file decide whether it is a trace.
const sniffed = 64 << 10

// IsTrace reports whether the file at path is a trace of dqlite, and can be read.
func IsTrace(path string) bool {
	start, _ := safefile.Head(path, sniffed)
	return dqlite.IsTrace(start)
}

// Header returns the header that the trace gets when it is imported.
func (t Trace) Header() (recorder.Header, error) {
	file, err := os.Open(string(t))
	if err != nil {
		return recorder.Header{}, err // it already names the file
	}
	defer file.Close()
	r := dqlite.NewReader(file)
	if _, err := r.Next(); err != nil {
		return recorder.Header{}, fmt.Errorf("read %s: %w", t, err)
	}
	return r.Header(), nil
}

// Read implements Source.
func (t Trace) Read(ctx context.Context, to Sink) error {
	file, err := os.Open(string(t))
	if err != nil {
		return err // it already names the file
	}
	defer file.Close()
	if err := readTrace(ctx, file, to); err != nil {
		return fmt.Errorf("read %s: %w", t, err)
	}
	return nil
}

// readTrace reads a trace twice, because only all of it shows the kinds.
func readTrace(ctx context.Context, file *os.File, to Sink) error {
	info, err := file.Stat()
	if err != nil {
		return err
	}
	size := info.Size()
	pass := func(before int64, take func([]sm.Event) error) (*dqlite.Reader, error) {
		in := io.NewSectionReader(file, 0, size)
		for r := dqlite.NewReader(in); ctx.Err() == nil; {
			events, err := r.Next()
			if err == io.EOF {
				return r, nil
			}
			if err == nil {
				err = take(events)
			}
			if err != nil {
				return nil, err
			}
			read, _ := in.Seek(0, io.SeekCurrent) // this cannot fail
			to.Reached((before+read)/2, size)
		}
		return nil, ctx.Err()
	}
	r, err := pass(0, func([]sm.Event) error { return nil })
	if err == nil {
		err = to.AddKinds(r.Kinds())
	}
	if err == nil {
		_, err = pass(size, to.Take)
	}
	return err
}
