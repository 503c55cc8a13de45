package debugger

import (
	"maps"
	"testing"

	"raftscope/engine"
)

func TestOtherBuild(t *testing.T) {
	ours := map[string]string{"raftscope": "(devel)", "go": "go1.27.3", "go.etcd.io/bbolt": "v1.5.1", engine.BuildKey: "aa"}
	for _, c := range []struct {
		theirs map[string]string
		want   string
	}{
		{nil, ""},
		{map[string]string{engine.BuildKey: "bb"}, "another build of raftscope"},
		{map[string]string{engine.BuildKey: "", "go.etcd.io/bbolt": "v1.5.0", "go": "go1.27.0"}, "another build of raftscope"},
		{map[string]string{engine.BuildKey: "", "go": "go1.26.8 X:boringcrypto"}, "another build of raftscope (built with go1.26 then, and with go1.27 now)"},
		{map[string]string{engine.BuildKey: "bb", "raftscope": "v1.0.0"}, `raftscope "v1.0.0", and this is "(devel)"`},
	} {
		theirs := maps.Clone(ours)
		maps.Copy(theirs, c.theirs)
		if got := otherBuild(theirs, ours); got != c.want {
			t.Errorf("%v: got %q, want %q", c.theirs, got, c.want)
		}
	}
}
