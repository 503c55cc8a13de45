//go:build slow

package window_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// plainRecording returns a long recording that is neither compressed nor closed, so a test can change its texts.
func plainRecording(t *testing.T) (path string) {
	whole := scenariotest.Lines(t, "run until leader\nwrite leader set x first wait\nclient rate=20 set=1\nadvance 5s")
	windowtest.Tiny(t, 500)
	var b bytes.Buffer
	enc := recorder.NewEncoder(&b)
	err := errors.Join(enc.WriteHeader(recorder.Header{}), enc.WriteKinds(catalog.Specs()))
	for i := range whole.Events() {
		e := whole.Event(i)
		err = errors.Join(err, enc.Add(&e))
	}
	path = filepath.Join(t.TempDir(), "run.rsc")
	if err := errors.Join(err, enc.Flush(), os.WriteFile(path, b.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestOtherEventsOfTheSameSizeGetTheirOwnIndex(t *testing.T) {
	tier.Slow(t)
	path := plainRecording(t)
	open(t, path)
	if _, indexed := open(t, path); !indexed {
		t.Fatal("the index is not cached")
	}
	rewrite(t, path, func(b []byte) []byte {
		at := bytes.Index(b, []byte("x first"))
		copy(b[at:], "x other")
		frame := b[bytes.LastIndex(b[:at], []byte(wire.FrameMagic)):]
		h, _ := wire.ParseFrameHeader(frame)
		wire.Seal(frame[:wire.FrameHeaderLen+h.Length], h)
		return b
	})
	if _, indexed := open(t, path); indexed {
		t.Error("it has the index of the other recording")
	}
}

func TestReadingFromTheCacheRemovesOldFiles(t *testing.T) {
	tier.Slow(t)
	path := plainRecording(t)
	open(t, path)
	for days, stays := range map[int]bool{29: true, 31: false} {
		other := window.CachePath(days)
		if err := errors.Join(os.WriteFile(other, nil, 0o600), os.Chtimes(other, time.Time{}, time.Now().AddDate(0, 0, -days))); err != nil {
			t.Fatal(err)
		}
		_, indexed := open(t, path)
		if _, err := os.Stat(other); !indexed || (err == nil) != stays {
			t.Errorf("a file that is %d days old: %v, and the run has its index: %t", days, err, indexed)
		}
	}
}
