package archive

import (
	"bufio"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
)

// zstdWindowMax limits the memory for a file. The program zstd has the same limit.
const zstdWindowMax = 128 << 20

// ErrWindow means that a zstd file may be intact, but needs too much memory.
var ErrWindow = fmt.Errorf("its window is larger than %d MiB, so unpack it first with zstd -d --long=31", zstdWindowMax>>20)

// newZstdReader checks the window of the first frame itself, because the decoder has the same error for a damaged block.
func newZstdReader(src io.Reader) (io.Reader, error) {
	in := bufio.NewReader(src)
	window, err := firstWindow(in)
	if err != nil {
		return nil, err
	}
	if window > zstdWindowMax {
		return nil, ErrWindow
	}

	// Without goroutines, it needs no Close.
	return zstd.NewReader(in, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(zstdWindowMax))
}

// firstWindow discards skippable frames, and returns the window of the next frame in bytes.
func firstWindow(in *bufio.Reader) (uint64, error) {
	for {
		const magicAndHeader = 4 + zstd.HeaderMaxSize
		begin, err := in.Peek(magicAndHeader)
		if err != nil && !errors.Is(err, io.EOF) {
			return 0, err
		}

		var h zstd.Header
		switch err := h.Decode(begin); {
		case err != nil:
			return 0, err
		case h.SingleSegment:
			return h.FrameContentSize, nil
		case !h.Skippable:
			return h.WindowSize, nil
		}

		_, err = io.CopyN(io.Discard, in, int64(h.HeaderSize)+int64(h.SkippableSize))
		if err != nil && !errors.Is(err, io.EOF) { // after the end, the next header is cut off
			return 0, err
		}
	}
}
