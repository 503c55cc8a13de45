package replay_test

import (
	"testing"

	"raftscope/replay"
)

func TestWrittenKey(t *testing.T) {
	for args, want := range map[string]string{
		"x 1": "x", "x": "x", `"a b" 1`: "a b", "'a' 1": "'a'", `a "b c"`: "a", "": "",
	} {
		if got := replay.WrittenKey(args); got != want {
			t.Errorf("%q has the key %q, want %q", args, got, want)
		}
	}
}
