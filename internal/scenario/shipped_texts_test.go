//go:build slow

package scenario

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestTextsParse: the parsers of package catalog know what the shipped scenarios write, and what
// earlier releases have written. Readers would quietly show an unknown text as it is.
func TestTextsParse(t *testing.T) {
	tier.Slow(t)
	seen := map[string]int{}
	for _, path := range golden.Scenarios(t) {
		if !race.Enabled {
			checkTexts(t, path, runOnce(t, path).verdict.Kept, seen)
		}
	}
	released, _ := filepath.Glob(repo.Root + "/testdata/released/*/recordings/*.rsc")
	if len(released) == 0 {
		t.Fatal("there are no recordings of releases")
	}
	for _, path := range released {
		if strings.Contains(path, "http-dump") { // a server's calls, which only become events when they are joined
			continue
		}
		l, err := load.Open(path, load.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := l.Run(t.Context()); err != nil {
			t.Fatal(err)
		}
		checkTexts(t, path, l.Timeline(), seen)
		l.Close()
	}
	for _, what := range []string{"label", "rejection", "refusal", "configuration", "rollback", "hold"} {
		if seen[what] == 0 {
			t.Errorf("no %s was checked", what)
		}
	}
}

func checkTexts(t *testing.T, path string, tl *replay.Timeline, seen map[string]int) {
	for i := range tl.Events() {
		e := tl.Event(i)
		m := tl.Machine(e.Machine)
		if m == nil {
			continue
		}
		what, ok := parses(m.Kind().Model(), e)
		if seen[what]++; !ok {
			t.Errorf("%s: the %s %q of %s does not parse", path, what, e.Text, m.Name())
		}
	}
}

// parses returns the type of an event's text, and whether its parser knows the text.
func parses(kind *sm.Kind, e sm.Event) (what string, ok bool) {
	is := func(kinds ...*sm.Kind) bool { return slices.Contains(kinds, kind) }
	switch {
	case e.Type == sm.Born && is(catalog.Meta, catalog.Vote, catalog.VoteRPC, catalog.PreVoteRPC, catalog.Replication):
		return "label", catalog.ParseLabel(e.Text).Form != 0
	case e.Type != sm.Attributed:
	case e.Key == catalog.AttrReason && is(catalog.AppendFollower, catalog.Vote, catalog.Install):
		return "rejection", catalog.ParseRejection(e.Text).Cause != 0
	case e.Key == catalog.AttrReason && catalog.IsMessage(kind):
		return "refusal", catalog.ParseRefusal(e.Text).Cause != 0
	case e.Key == catalog.AttrConfig, e.Key == catalog.AttrConfigCommitted:
		_, ok := catalog.ParseConfig(e.Text)
		return "configuration", ok
	case e.Key == catalog.AttrRollsBack:
		_, ok := catalog.ParseRollback(e.Text)
		return "rollback", ok
	case e.Key == catalog.AttrHeldBy:
		_, unknown := catalog.ParseHolds(e.Text).Find(0)
		return "hold", !unknown
	}
	return "", true
}
