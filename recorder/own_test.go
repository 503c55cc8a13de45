package recorder

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"raftscope/sm"
)

func TestOverwrittenFileIsLeftAlone(t *testing.T) {
	for name, change := range map[string]func(own []byte) []byte{
		"emptied":   func([]byte) []byte { return []byte{} },
		"cut":       func(own []byte) []byte { return own[:len(own)-1] },
		"longer":    func(own []byte) []byte { return append(own, 'x') },
		"same size": func(own []byte) []byte { return bytes.Repeat([]byte{'x'}, len(own)) },
	} {
		path := filepath.Join(t.TempDir(), "run.rsc")
		f, err := Create(path, FileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		f.Take([]sm.Event{{Seq: 1, Type: sm.Note, Text: "before"}})
		f.Flush()

		own, _ := os.ReadFile(path)
		if !f.IsIn(bytes.NewReader(own)) {
			t.Fatal("the recording is not in its own file")
		}
		other := change(own)
		os.WriteFile(path, other, 0o600)

		f.Take([]sm.Event{{Seq: 2, Type: sm.Note, Text: "after"}})
		err = f.Close()
		if now, _ := os.ReadFile(path); !errors.Is(err, ErrChanged) || !bytes.Equal(now, other) {
			t.Errorf("%s: got %v and %d bytes, want ErrChanged and %d", name, err, len(now), len(other))
		}
	}
}
