package gocmd

import (
	"slices"
	"strings"
	"testing"
)

func parse(t *testing.T, line string) *commandLine {
	t.Helper()
	c, err := parseCommandLine(strings.Fields(line))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestPackagesOfACommandLine(t *testing.T) {
	for line, want := range map[string]string{
		"build":                           "",
		"build -o x -race ./a ./b":        "./a ./b",
		"build --tags a,b -- ./a":         "./a",
		"build -o":                        "",
		"run -exec x . ./a -tags b":       ".",
		"run a.go b.go c d.go":            "a.go b.go",
		"run a.go":                        "a.go",
		"test -run X ./a ./b -v ./c":      "./a ./b",
		"test -test.run X -count=1 ./a":   "./a",
		"test -own value ./a":             "",
		"test -v -args ./a":               "",
		"test -C dir -json ./... -args x": "./...",
	} {
		if got := strings.Join(parse(t, line).packages, " "); got != want {
			t.Errorf("%s: the packages are %q, want %q", line, got, want)
		}
	}
}

func TestFlagsThatSelectFiles(t *testing.T) {
	c := parse(t, "test -race ./a -own value -tags x -v -args -mod=mod")
	if got, want := c.selecting(), []string{"-race=true", "-tags=x"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAddedFlagsReplaceTheUsers(t *testing.T) {
	for line, want := range map[string]string{
		"-C d test ./a -overlay o -v -args -overlay p": "-C d test -overlay=new ./a -v -args -overlay p",
		"run -C=d --overlay=o . -overlay p":            "-C d run -overlay=new . -overlay p",
	} {
		if got := strings.Join(parse(t, line).with("-overlay=new"), " "); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func TestCommandLineOverridesGOFLAGS(t *testing.T) {
	c := parse(t, "test -cover=false")
	c.setDefaults(`-cover '-toolexec=a b' -count=2`)
	if c.covers() || c.value("toolexec") != "a b" || c.value("count") != "2" {
		t.Errorf("the flags are %v and %v", c.defaults, c.flags)
	}
}

func TestQuotesRoundTrip(t *testing.T) {
	words := []string{"a b", "", "it's", `C:\x`}
	if got := splitQuoted(joinQuoted(words)); !slices.Equal(got, words) {
		t.Errorf("got %q, want %q", got, words)
	}
}
