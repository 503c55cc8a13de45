package replica

import (
	"bytes"
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

func TestACopyLeavesOutZeros(t *testing.T) {
	const block, size = len(zeros), 20*len(zeros) + 7
	for name, c := range map[string]struct {
		written bool  // the zeros are no holes
		data    []int // offsets
	}{
		"holes":         {false, []int{0, block - 1, block, 5*block + 4097}},
		"only a hole":   {false, nil},
		"data last":     {false, []int{size - 1}},
		"written zeros": {true, []int{3, 4 * block}},
	} {
		t.Run(name, func(t *testing.T) {
			d, want := dataDir{path: filepath.Join(t.TempDir(), "log")}, make([]byte, size)
			d.open()
			path := filepath.Join(d.path, "segment")
			file, err := os.Create(path)
			if err != nil {
				t.Fatal(err)
			}
			if file.Truncate(int64(size)); c.written {
				file.Write(want)
			}
			for _, at := range c.data {
				want[at] = 1
				file.WriteAt([]byte{1}, int64(at))
			}
			d.freeze()
			file.WriteString("after the crash")
			file.Close()
			if err := d.rollBack(); err != nil {
				t.Fatal(err)
			}
			if got, err := os.ReadFile(path); !bytes.Equal(got, want) {
				t.Errorf("the copy differs: %d bytes, %v", len(got), err)
			}
			if file, err = os.Open(path); err != nil {
				t.Fatal(err)
			}
			defer file.Close()
			if next := nextData(file, int64(8*block), int64(size)); runtime.GOOS == "linux" && next < int64(19*block) {
				t.Errorf("the copy has zeros at %d, want a hole", next)
			}
		})
	}
}
