package load

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync/atomic"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/fsutil"
	"raftscope/recorder"
	"raftscope/replay/dqlite"
	"raftscope/sm"
)

// Trace is the path of a trace of dqlite. It is a Source.
type Trace string

// IsTrace reports whether the file at path is a trace of dqlite, and can be read.
func IsTrace(path string) bool {
	start, _ := fsutil.ReadHead(path, bounds.TraceHead)
	return dqlite.IsTrace(start)
}

// Header returns the header that the trace gets when it is imported.
func (t Trace) Header() (recorder.Header, error) {
	return Traces{Paths: []string{string(t)}}.Header(context.Background())
}

// Read implements Source.
func (t Trace) Read(ctx context.Context, to Sink) error {
	return Traces{Paths: []string{string(t)}}.Read(ctx, to)
}

// Traces are the traces of several processes of dqlite. As a Source, they are one run on the clock of the first.
type Traces struct {
	Paths []string     // required
	Warn  func(string) // at the end of Read, gets each sentence about what is missing or was corrected

	Damaged func() // is called at the end of Read if a trace has damaged lines; may be nil
}

// Header returns the header that the traces get when they are imported.
func (t Traces) Header(ctx context.Context) (h recorder.Header, err error) {
	err = t.with(ctx, func(files *traceFiles) error {
		r := files.clocks.NewReader(files.rewind(ctx)...)
		_, err := r.Next()
		h = r.Header()
		return err
	})
	return h, err
}

// Read implements Source. It derives the events twice, because only all of them show the kinds.
func (t Traces) Read(ctx context.Context, to Sink) error {
	return t.with(ctx, func(files *traceFiles) error {
		r, err := files.pass(ctx, to, func([]sm.Event) error { return nil })
		if err == nil {
			err = to.AddKinds(r.Kinds())
		}
		if err == nil {
			r, err = files.pass(ctx, to, to.Take)
		}
		if err == nil && t.Damaged != nil && r.IsDamaged() {
			t.Damaged()
		}
		if err == nil && t.Warn != nil {
			for _, text := range r.Warnings(t.Paths) {
				t.Warn(text)
			}
		}
		return err
	})
}

// with opens the traces for use, and compares their clocks.
func (t Traces) with(ctx context.Context, use func(*traceFiles) error) (err error) {
	var files traceFiles
	for _, path := range t.Paths {
		file, err := os.Open(path)
		if err != nil {
			return err // it already names the file
		}
		defer file.Close()
		info, err := file.Stat()
		if err != nil {
			return err
		}
		files.all, files.size = append(files.all, io.NewSectionReader(file, 0, info.Size())), files.size+info.Size()
	}
	if files.clocks, err = dqlite.CompareClocks(files.rewind(ctx)...); err == nil {
		files.read.Store(0)
		err = use(&files)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", strings.Join(t.Paths, ", "), err)
	}
	return nil
}

// traceFiles are open traces. Each pass reads the same bytes, even if the files grow.
type traceFiles struct {
	all    []*io.SectionReader
	clocks dqlite.Clocks
	size   int64
	read   atomic.Int64 // bytes, in both passes. Each trace is read on its own goroutine
}

func (f *traceFiles) rewind(ctx context.Context) (traces []io.Reader) {
	for _, file := range f.all {
		traces = append(traces, countedReader{ctx, io.NewSectionReader(file.Outer()), &f.read})
	}
	return traces
}

// pass gives all events to take, and tells the sink how far it is.
func (f *traceFiles) pass(ctx context.Context, to Sink, take func([]sm.Event) error) (*dqlite.Reader, error) {
	for r := f.clocks.NewReader(f.rewind(ctx)...); ctx.Err() == nil; {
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
		to.Reached(f.read.Load()/2, f.size)
	}
	return nil, ctx.Err()
}

// countedReader adds up the bytes that it reads, and fails when its context ends.
type countedReader struct {
	ctx context.Context
	in  io.Reader
	sum *atomic.Int64
}

// Read implements io.Reader.
func (r countedReader) Read(b []byte) (int, error) {
	n, err := r.in.Read(b)
	r.sum.Add(int64(n))
	return n, cmp.Or(r.ctx.Err(), err)
}
