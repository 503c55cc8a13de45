package rules_test

import (
	"strings"
	"testing"

	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMembersOfSnapshots(t *testing.T) {
	for _, c := range []struct {
		name, why string
		index     int64
		members   string
		want      string
	}{
		{"the last one", catalog.WhyAsked, 4, "n1", ""},
		{"the last one that it covers", catalog.WhyAsked, 3, "n1 n2", ""},
		{"an older one", catalog.WhyAsked, 4, "n1 n2", rules.StoredConfiguration},
		{"one that it does not cover", catalog.WhyThreshold, 3, "n1", rules.StoredConfiguration},
		{"of a backup", catalog.WhyBackup, 9, "n1", ""},
		{"from another log", catalog.WhyInstall, 9, "n2 n3", ""},
		{"before all known ones", catalog.WhyAsked, 1, "n1 n2 n3", ""},
	} {
		s := newInventedRun(t, 1)
		label := func(members string) string {
			return catalog.Label{Form: catalog.LabelConfiguration, Text: members}.String()
		}
		for i, entry := range []string{"1/2 " + label("n1 n2"), "1/3 no-op", "1/4 " + label("n1")} {
			s.stores(entry, "n1")
			s.commits(uint64(i+2), "n1")
		}
		m := s.nodes["n1"].buf.Born(catalog.Snapshot, catalog.SnapshotStart, sm.Lane(2), "", "")
		m.AttrText(catalog.AttrWhy, c.why)
		m.Attr(catalog.AttrIndex, c.index)
		m.AttrText(catalog.AttrConfiguration, c.members)
		s.tick()
		if got := strings.Join(found(s), " "); got != c.want {
			t.Errorf("%s: got %q, expected %q", c.name, got, c.want)
		}
	}
}
