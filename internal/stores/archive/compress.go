package archive

import (
	"bufio"
	"bytes"
	"compress/bzip2"
	"compress/gzip"
	"context"
	"io"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/magic"
)

// magicSize is how many bytes tell the compression.
const magicSize = len("BZh91AY&SY")

// decoderOf returns the decoder for a file that begins with these bytes, or nil.
func decoderOf(begin []byte) func(io.Reader) (io.Reader, error) {
	switch {
	case bytes.HasPrefix(begin, []byte("\x1f\x8b")):
		return func(in io.Reader) (io.Reader, error) { return gzip.NewReader(in) }
	case bytes.HasPrefix(begin, []byte("BZh")) && bytes.HasSuffix(begin, []byte("1AY&SY")):
		return func(in io.Reader) (io.Reader, error) { return bzip2.NewReader(in), nil }
	case magic.IsZstd(begin):
		return newZstdReader
	}
	return nil
}

// Decompressed returns the contents of a stream that may be compressed with gzip, bzip2 or zstd.
func Decompressed(src io.Reader) (io.Reader, error) {
	in := bufio.NewReaderSize(src, 16<<10)
	begin, _ := in.Peek(magicSize) // the next read has the error
	if decode := decoderOf(begin); decode != nil {
		return decode(in)
	}
	return in, nil
}

func isCompressed(file io.ReaderAt) bool {
	begin := make([]byte, magicSize)
	n, _ := file.ReadAt(begin, 0)
	return decoderOf(begin[:n]) != nil
}

func begins(file io.ReaderAt, magic string) bool {
	begin := make([]byte, len(magic))
	n, _ := file.ReadAt(begin, 0)
	return string(begin[:n]) == magic
}

// contentsOf returns the first size bytes of a file, decompressed.
func contentsOf(file io.ReaderAt, size int64) (io.Reader, error) {
	in := io.NewSectionReader(file, 0, size)
	if !isCompressed(file) {
		return in, nil
	}
	return Decompressed(bufio.NewReaderSize(in, 64<<10))
}

// Head returns up to n bytes of what a regular file has, decompressed. err says why it has stopped early, and is
// io.ErrUnexpectedEOF if the end is missing within them. A file that cannot be read has nothing.
func Head(path string, n int64) (head []byte, compressed bool, err error) {
	file, info, err := fsutil.OpenRegular(path)
	if err != nil {
		return nil, false, err
	}
	defer file.Close()
	var b bytes.Buffer
	in, err := contentsOf(file, info.Size())
	if err == nil {
		_, err = b.ReadFrom(io.LimitReader(in, n))
	}
	return b.Bytes(), isCompressed(file), err
}

// Decompress makes Real lead to the contents of a file that is compressed. It leaves other files alone.
func (c *Copies) Decompress(ctx context.Context, path string) error {
	file, info, err := fsutil.OpenRegular(c.Real(path))
	if err != nil {
		return nil // its reader says why
	}
	defer file.Close()
	if !isCompressed(file) {
		return nil
	}
	in, err := contentsOf(file, info.Size())
	if err == nil {
		err = c.Spool(ctx, path, in)
	}
	return explainEOF(err)
}
