package join

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/human"
	"raftscope/recorder/wire"
	"raftscope/sm"
)

// small returns the batches of a short history with a restart and a change of the leader.
func small(t testing.TB) (all []*calls.Batch) {
	w, n1, n2, n3 := three(t, 800*ms)
	n1.dead = 400 * ms
	w.lead(n1, 2, 10*ms, 400*ms, 90*ms, n2, n3)
	w.lead(n2, 3, 510*ms, 800*ms, 90*ms, w.restart(n1, 500*ms, 800*ms), n3)
	for _, p := range w.procs {
		all = append(all, w.batches(p)...)
	}
	return all
}

func readAll(t *testing.T, path string, data []byte) {
	if err := os.WriteFile(path, append([]byte(calls.Magic), data...), 0o600); err != nil {
		t.Fatal(err)
	}
	r, err := Open(t.Context(), []string{path}, Options{})
	if err != nil {
		if human.Clean(err.Error()) != err.Error() {
			t.Fatalf("%q", err)
		}
		return
	}
	defer r.Close()
	o := newOrder(t)
	for s, err := range r.Steps(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		o.check(s)
	}
	if len(o.current) > 0 {
		t.Fatalf("%d stretches have no end", len(o.current))
	}
}

// FuzzFile damages frames.
func FuzzFile(f *testing.F) {
	path := filepath.Join(f.TempDir(), "n.rsc")
	f.Add(encode(f, small(f)...))
	f.Fuzz(func(t *testing.T, data []byte) { readAll(t, path, data) })
}

// FuzzBatches changes what intact frames say. Each change has five bytes: the batch, the kind of change, where, and a value.
func FuzzBatches(f *testing.F) {
	path, batches := filepath.Join(f.TempDir(), "n.rsc"), small(f)
	for kind := range byte(5) {
		f.Add([]byte{1, kind, 20, 1, 58, 7, kind, 130, 255, 30})
	}
	f.Fuzz(func(t *testing.T, changes []byte) {
		var headers []wire.FrameHeader
		var payloads [][]byte
		for _, b := range batches {
			frame := plain(b)
			h, _ := wire.ParseFrameHeader(frame)
			headers, payloads = append(headers, h), append(payloads, frame)
		}
		for ; len(changes) >= 5; changes = changes[5:] {
			i, value := int(changes[0])%len(headers), time.Duration(int8(changes[3]))<<(changes[4]%64)
			switch h, payload := &headers[i], payloads[i][wire.FrameHeaderLen:]; changes[1] % 5 {
			case 0:
				payload[(int(changes[2])+int(changes[4])<<8)%len(payload)] = changes[3]
			case 1:
				h.From, h.To = h.From+sm.Time(value), h.To+sm.Time(value)
			case 2:
				h.To += sm.Time(value)
			case 3:
				h.First += uint64(value)
			case 4:
				headers, payloads = append(headers, *h), append(payloads, slices.Clone(payloads[i]))
			}
		}
		for i, frame := range payloads {
			wire.Seal(frame, headers[i])
		}
		readAll(t, path, slices.Concat(payloads...))
	})
}
