package archive

import (
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
)

// zstdWindowMax limits the memory for a file. The program zstd has the same limit.
const zstdWindowMax = 128 << 20

// ErrWindow means that a zstd file needs too much memory. The decoder has the same error for a damaged block.
var ErrWindow = fmt.Errorf("it is damaged, or its window is larger than %d MiB. Unpack it first with zstd -d --long=31", zstdWindowMax>>20)

func newZstdReader(in io.Reader) (io.Reader, error) {
	// Without goroutines, it needs no Close.
	r, err := zstd.NewReader(in, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(zstdWindowMax))
	return zstdReader{r}, err
}

// zstdReader puts ErrWindow in the place of the decoder's errors about sizes.
type zstdReader struct{ io.Reader }

// Read implements io.Reader.
func (r zstdReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if errors.Is(err, zstd.ErrWindowSizeExceeded) || errors.Is(err, zstd.ErrDecoderSizeExceeded) {
		err = ErrWindow
	}
	return n, err
}
