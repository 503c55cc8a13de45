package debugger

import (
	"strings"
	"testing"

	"raftscope/engine"
)

func TestMaker(t *testing.T) {
	ours := map[string]string{"raftscope": "v2.0.0", "go": "go1.27.5"}
	for _, c := range []struct{ release, goVersion, want string }{
		{"v1.0.0", "go1.26.8 X:boringcrypto", "raftscope v1.0.0 built with go1.26.8"},
		{"v2.0.0", "go1.28.1", "raftscope v2.0.0 built with go1.28.1"},
		{"(devel)", "go1.26.8", "the build that made it, or try raftscope 1.1.0 built with Go 1.26"},
		{"v2.0.0", "go1.27.3", "the build that made it"},
		{"", "", "the build that made it"},
	} {
		if got := maker(map[string]string{"raftscope": c.release, "go": c.goVersion}, ours); got != c.want {
			t.Errorf("%s with %s: got %q, want %q", c.release, c.goVersion, got, c.want)
		}
	}
}

func TestMissingBranchOfOldGoNamesTheMigration(t *testing.T) {
	for goVersion, want := range map[string]bool{"go1.26.8": true, "go1.27.5": false} {
		from := RunOrigin{Versions: map[string]string{"raftscope": "v0.5.0", "go": goVersion}}
		got := from.explainMissing(engine.ErrDiverged).Error()
		if strings.Contains(got, "in raftscope 1.1.0 built with Go 1.26, and save it") != want {
			t.Errorf("%s: got %q", goVersion, got)
		}
	}
}
