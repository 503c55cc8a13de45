package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	stdhash "hash"
	"io"
	"io/fs"
	"path/filepath"
	"sync/atomic"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/internal/stores/evidence"
)

// checkFile compares a snapshot's file of any size with its checksum, which is nil if it has none. A problem begins with the name
// of the file. If ctx ends, the result means nothing.
func checkFile(ctx context.Context, path string, sum stdhash.Hash, want []byte) (_ evidence.Checksum, problem string) {
	f, info, err := fsutil.OpenRegular(path)
	if err != nil {
		return evidence.NoChecksum, cannotRead(path, err)
	}
	defer f.Close()

	if want == nil {
		return evidence.NoChecksum, ""
	}

	const nameWidth = 30 // a line of progress must not wrap
	doing := "verifying snapshot " + human.Clip(human.Clean(nameOf(filepath.Dir(path))), nameWidth)
	in := &countingReader{ctx: ctx, from: io.LimitReader(f, info.Size())}
	defer progress.Show(ctx, doing, func() float64 { return float64(in.bytes.Load()) / float64(max(1, info.Size())) })()

	if _, err := io.Copy(sum, in); err != nil {
		return evidence.NoChecksum, cannotRead(path, err)
	}
	if !bytes.Equal(sum.Sum(nil), want) {
		return evidence.NoChecksum, filepath.Base(path) + " does not match its checksum"
	}
	return evidence.ChecksumMatches, ""
}

// countingReader counts the bytes that it has read, and stops when its context ends.
type countingReader struct {
	ctx   context.Context
	from  io.Reader
	bytes atomic.Int64
}

func (r *countingReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := r.from.Read(p)
	r.bytes.Add(int64(n))
	return n, err
}

func cannotRead(path string, err error) string {
	if errors.Is(err, fs.ErrNotExist) {
		return filepath.Base(path) + " is missing"
	}
	return fmt.Sprintf("%s cannot be read: %v", filepath.Base(path), fsutil.Reason(err))
}
