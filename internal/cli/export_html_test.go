//go:build slow

package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

// undone matches the only count for which the table of a long run has a lower bound.
var undone = regexp.MustCompile(`which undoes (at least )?\d+`)

// samePageInWindows compares the pages of a whole run with those in tiny windows. The first of these also builds the index.
func samePageInWindows(t *testing.T, inputs ...string) {
	t.Helper()
	page := func(input string) []string {
		text := succeeds(t, strings.Fields("export --to html -o - "+input)...)
		return strings.Split(undone.ReplaceAllString(text, ""), "\n")
	}
	var whole [][]string
	for _, input := range inputs {
		whole = append(whole, page(input))
	}

	windowtest.Tiny(t, 3000)
	for i, input := range inputs {
		got, want := page(input), whole[i]
		for n := range min(len(got), len(want)) {
			if got[n] != want[n] {
				t.Fatalf("%s: line %d is\n%.2000s\nbut for the whole run\n%.2000s", input, n+1, got[n], want[n])
			}
		}
		if len(got) != len(want) {
			t.Errorf("%s: the page has %d lines, but for the whole run %d", input, len(got), len(want))
		}
	}
	wantCached(t, "after the pages of a long run", 1)
}

func TestPageOfLongRun(t *testing.T) {
	tier.SlowSweep(t)
	const start = "cluster leader=n1\nrun until leader\nclient rate=20\nadvance 4s\n"
	for i, c := range []struct {
		name, commands string
		inputs         []string
	}{
		{"failover", "cut n1\nadvance 4s\nheal\nadvance 4s\ncrash n2\nadvance 3s\nstart n2\nadvance 12s", []string{"run.rsc", "run.rsc --from 5s --to 20s"}},
		{"late loss", "snapshot n1 wait\nadvance 12s\nrestore from=n1\nadvance 12s", []string{"run.rsc"}},
		{"no writes in the part", "advance 16s\nclient stop\nadvance 1s\ncrash n3\nadvance 1s", []string{"run.rsc --from 22s"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Sample(t, i)
			t.Chdir(filepath.Dir(windowtest.Save(t, scenariotest.Lines(t, start+c.commands))))
			samePageInWindows(t, c.inputs...)
		})
	}
}

func TestPageOfLongServers(t *testing.T) {
	tier.FullOnly(t)
	recordLongServers(t)
	samePageInWindows(t, ".")
}
