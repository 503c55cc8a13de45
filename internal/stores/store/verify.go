package store

import (
	"bytes"
	"errors"
	"fmt"
	stdhash "hash"
	"io"
	"io/fs"
	"path/filepath"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/evidence"
)

// verifier compares the snapshots of one server with their checksums.
type verifier struct {
	budget int64 // bytes that it may still read
}

// check compares a file with its checksum, which is nil if it has none. A problem begins with the name of the file.
func (v *verifier) check(path string, sum stdhash.Hash, want []byte) (_ evidence.Checksum, problem string) {
	f, info, err := fsutil.OpenRegular(path)
	if err != nil {
		return evidence.NoChecksum, cannotRead(path, err)
	}
	defer f.Close()

	if want == nil {
		return evidence.NoChecksum, ""
	}
	if info.Size() > v.budget {
		return evidence.ChecksumSkipped, ""
	}
	v.budget -= info.Size()

	if _, err := io.Copy(sum, io.LimitReader(f, info.Size())); err != nil {
		return evidence.NoChecksum, cannotRead(path, err)
	}
	if !bytes.Equal(sum.Sum(nil), want) {
		return evidence.NoChecksum, filepath.Base(path) + " does not match its checksum"
	}
	return evidence.ChecksumMatches, ""
}

func cannotRead(path string, err error) string {
	if errors.Is(err, fs.ErrNotExist) {
		return filepath.Base(path) + " is missing"
	}
	return fmt.Sprintf("%s cannot be read: %v", filepath.Base(path), fsutil.Reason(err))
}
