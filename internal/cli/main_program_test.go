package cli

import (
	"strings"
	"testing"
)

func TestStartedAs(t *testing.T) {
	for _, c := range []struct{ path, pkg, want string }{
		{"./debug", "shop/debug", "./debug"},
		{"my tools/debug", "shop/debug", "'my tools/debug'"},
		{"/tmp/go-build123/b001/exe/debug", "shop/debug", "go run shop/debug"},
		{"/cache/ab/" + strings.Repeat("ab", 32) + "-d/debug", "shop/debug", "go run shop/debug"},
		{"/tmp/go-build123/b001/exe/main", "command-line-arguments", "go run main.go"},
	} {
		if got := startedAs(c.path, c.pkg); got != c.want {
			t.Errorf("%s: got %q, expected %q", c.path, got, c.want)
		}
	}
}
