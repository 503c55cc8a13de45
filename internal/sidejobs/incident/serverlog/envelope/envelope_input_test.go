package envelope

import (
	"bufio"
	"strings"
	"testing"
)

func TestDamagedLinesAreCounted(t *testing.T) {
	intact := strings.Repeat("took 12µs\n", 9999)
	long := strings.Repeat("名", maxLine) + "\n"
	text := intact + "a\x00\x00b\x00\n" + intact + long + "12\xc2\n" + intact + "a\rb\n" + "\x00" + long[:len(long)-1] + "\x00\n" + intact + "\xe5\x90"
	in := chunkReader{src: bufio.NewReaderSize(strings.NewReader(text), maxLine)}
	for in.fill() {
		in.take()
	}
	if in.Damaged != 5 || in.FirstDamaged != 10000 {
		t.Errorf("got %d lines from line %d, want 5 from line 10000", in.Damaged, in.FirstDamaged)
	}
}
