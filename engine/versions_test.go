package engine

import (
	"maps"
	"os"
	"regexp"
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

func TestEveryBuildNamesTheRelease(t *testing.T) {
	const shop = "example.com/shop"
	checkout := []debug.BuildSetting{{Key: "vcs.revision", Value: "abc"}}
	for _, c := range []struct{ module, suffix, commit string }{
		{"", "", ""},
		{"(devel)", "", ""},
		{release, "", "abc"},
		{release + "+dirty", "+dirty", "abc"},
		{release + "-rc.1", "+" + release + "-rc.1", "abc"},
		{"v0.0.0-20261230080000-0123456789ab", "+0123456789ab", "abc"},
		{"v0.4.1-0.20261230080000-0123456789ab+dirty", "+0123456789ab.dirty", "abc"},
	} {
		own := debug.Module{Path: "raftscope", Version: c.module}
		got := map[string]string{}
		addModules(got, &debug.BuildInfo{Main: own, Settings: checkout})
		if got["raftscope"] != release+c.suffix || got[CommitKey] != c.commit {
			t.Errorf("%q: got %v", c.module, got)
		}
		for _, dep := range []*debug.Module{&own, {Path: own.Path, Version: "v0.0.0", Replace: &own}} {
			clear(got)
			addModules(got, &debug.BuildInfo{Main: debug.Module{Path: shop, Version: "v9.0.0"}, Deps: []*debug.Module{dep}, Settings: checkout})
			if want := map[string]string{"raftscope": release + c.suffix, shop: "v9.0.0"}; !maps.Equal(got, want) {
				t.Errorf("%q in a user's program: got %v, expected %v", c.module, got, want)
			}
		}
	}
}

func TestReleaseIsTheNewestInTheChangelog(t *testing.T) {
	text, err := os.ReadFile("../CHANGELOG.md")
	if err != nil {
		t.Fatal(err)
	}
	if newest := regexp.MustCompile(`(?m)^## \d\S+`).Find(text); string(newest) != "## "+release[1:] {
		t.Errorf("the release is %s, but the changelog begins with %q", release, newest)
	}
}
