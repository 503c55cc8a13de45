package engine

import (
	"runtime/debug"
	"testing"
)

func TestVersionsIdentify(t *testing.T) {
	published := debug.Module{Version: "v1.7.3", Sum: "h1:a"}
	for name, c := range map[string]struct {
		main string
		dep  debug.Module
		want bool
	}{
		"release":   {"v1.0.0", published, true},
		"fork":      {"v1.0.0", debug.Module{Version: "v1.7.3", Replace: &published}, true},
		"no git":    {"(devel)", published, false},
		"dirty":     {"v1.0.0+dirty", published, false},
		"replaced":  {"v1.0.0", debug.Module{Version: "v1.7.3", Replace: &debug.Module{Path: "../raft", Version: "(devel)"}}, false},
		"workspace": {"v1.0.0", debug.Module{Version: "(devel)"}, false},
		"vendored":  {"v1.0.0", debug.Module{Version: "v1.7.3"}, false},
	} {
		if got := versionsIdentify(&debug.BuildInfo{Main: debug.Module{Version: c.main}, Deps: []*debug.Module{&published, &c.dep}}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
