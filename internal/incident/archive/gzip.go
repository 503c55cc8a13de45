package archive

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io"

	"raftscope/internal/base/fsutil"
)

const gzipMagic = "\x1f\x8b"

func begins(file io.ReaderAt, magic string) bool {
	begin := make([]byte, len(magic))
	n, _ := file.ReadAt(begin, 0)
	return string(begin[:n]) == magic
}

// gunzipped returns the first size bytes of a file, decompressed if it has gzip's format.
func gunzipped(file io.ReaderAt, size int64) (io.Reader, error) {
	in := io.NewSectionReader(file, 0, size)
	if !begins(file, gzipMagic) {
		return in, nil
	}
	return gzip.NewReader(bufio.NewReaderSize(in, 64<<10))
}

// Head returns up to n bytes of what a regular file has, decompressed if it has gzip's format. cut says that gzip's end is missing
// within them. A file that cannot be read has nothing.
func Head(path string, n int64) (head []byte, compressed, cut bool) {
	file, info, err := fsutil.OpenRegular(path)
	if err != nil {
		return nil, false, false
	}
	defer file.Close()
	var b bytes.Buffer
	in, err := gunzipped(file, info.Size())
	if err == nil {
		_, err = b.ReadFrom(io.LimitReader(in, n))
	}
	return b.Bytes(), begins(file, gzipMagic), errors.Is(err, io.ErrUnexpectedEOF)
}

// Gunzip makes Real lead to the contents of a file that is compressed with gzip. It leaves other files alone.
func (c *Copies) Gunzip(ctx context.Context, path string) error {
	file, info, err := fsutil.OpenRegular(c.Real(path))
	if err != nil {
		return nil // its reader says why
	}
	defer file.Close()
	if !begins(file, gzipMagic) {
		return nil
	}
	in, err := gunzipped(file, info.Size())
	if err == nil {
		err = c.Spool(ctx, path, in)
	}
	return plainly(err)
}
