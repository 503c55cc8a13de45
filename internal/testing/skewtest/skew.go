// Package skewtest gives a server's recording a wrong clock, so that tests on one machine can check how clocks are aligned.
// It can also add a pause, which virtual time never has.
package skewtest

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/recorder/wire"
)

// Skew returns the path of a copy of the recording at path. In the copy, the server's clock is ahead at the first batch, and runs
// faster by ppm parts per million. Torn frames are left out.
func Skew(t testing.TB, path string, ahead time.Duration, ppm float64) string {
	t.Helper()
	faster := func(d time.Duration) time.Duration { return d + time.Duration(float64(d)*ppm/1e6) }
	batches := read(t, path)
	out := []byte(calls.Magic)
	var e calls.Encoder
	for _, b := range batches {
		head, start := b.Head, batches[0].Wall
		head.At, head.Wall = faster(b.At), start.Add(ahead+faster(b.Wall.Sub(start)))
		e.Begin(nil, &head)
		for _, r := range b.Records {
			calls.Add(&e, faster(r.At), r.Call)
		}
		out = append(out, e.Finish(faster(b.Until))...)
	}
	return writeCopy(t, path, out)
}

// writeCopy writes a temporary file with the name of another one, and returns its path.
func writeCopy(t testing.TB, original string, data []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), filepath.Base(original))
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func read(t testing.TB, path string) (batches []*calls.Batch) {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var unpacker wire.Unpacker
	for {
		i := bytes.Index(data, []byte(wire.FrameMagic))
		if i < 0 {
			return batches
		}
		h, err := wire.ParseFrameHeader(data[i:])
		start, end := i+wire.FrameHeaderLen, i+wire.FrameHeaderLen+int(h.Length)
		if err != nil || end > len(data) || wire.Checksum(data[start:end]) != h.PayloadCRC {
			data = data[i+1:]
			continue
		}
		payload, err := unpacker.Unpack(h, data[start:end])
		if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		b, err := calls.Decode(h, payload, nil)
		if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		batches, data = append(batches, b), data[end:]
	}
}
