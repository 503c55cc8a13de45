package cli

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestWildcards(t *testing.T) {
	t.Chdir(t.TempDir())
	files := fstest.MapFS{"a.log": {}, "b.LOG": {}, ".c.log": {}, "-d.txt": {}, "n1/raft.db": {}, "n2/e[1].rsc": {}, "notes": {}}
	if err := os.CopyFS(".", files); err != nil {
		t.Fatal(err)
	}
	cases := map[string]string{ // empty: the line stays
		"open --text n*/raft.db ?.log": "open --text n1/raft.db a.log b.LOG",
		"open n*/":                     "open n1/ n2/",
		"open -- *.txt":                "open -- ./-d.txt",
		"tree */e[1]* exec@1":          "tree n2/e[1].rsc exec@1",
		"events a* --filter a* b*":     "events a.log --filter a* b.LOG",
		"merge a* -o b* --output=b*":   "merge a.log -o b* --output=b*",
		"recover n? --keep n1 n?":      "recover n1 n2 --keep n1 n?",
		"recover --keep n1 n?":         "recover --keep n1 n1 n2",
		"bug why no leader?":           "",
		"open --help *.none":           "",
		"__complete open *.none":       "",
	}
	if os.WriteFile("note?", nil, 0o600) == nil {
		cases["open note?"] = ""
	}
	root := newRoot(streams{})
	for _, c := range root.Commands() {
		line := c.Name() + " *.log"
		if cases[line] = ""; !slices.Contains([]string{"bug", "completion", "go", "help", "version"}, c.Name()) {
			cases[line] = c.Name() + " a.log b.LOG"
		}
	}
	for line, expanded := range cases {
		for system, want := range map[string]string{"linux": line, "windows": cmp.Or(expanded, line)} {
			got, err := expandWildcards(system, root, strings.Fields(line))
			if err != nil || filepath.ToSlash(strings.Join(got, " ")) != want {
				t.Errorf("%s on %s: got %q, want %s: %v", line, system, got, want, err)
			}
		}
	}
	var out strings.Builder
	status := executeBare(t.Context(), []string{"info", "*.rsc"}, streams{out: &out, err: &out, system: "windows"})
	if status != statusInput || out.String() != "raftscope: no file matches *.rsc\n" {
		t.Errorf("without a match: status %d, %q", status, &out)
	}
}
