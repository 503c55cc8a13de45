package dialog

import (
	"testing"

	"raftscope/replay/grammar"
)

func TestEveryVerbOfAFaultIsInTheMenu(t *testing.T) {
	s := startCluster(t, "cluster")
	carryOut(t, s, "run until leader ; run until idle ; write leader set x 1 ; run until kind:append-rpc state:sent")
	b, seen := &menuBuilder{View: s.Timeline().View()}, map[string]bool{}
	for _, it := range append(everything(b.View), b.nodeItems(b.group("n1"))...) { // everything leaves out the plans
		seen[grammar.VerbIn(it.Command).Name] = true
	}
	for _, v := range grammar.Verbs() {
		switch excused := v.NotInMenu != ""; {
		case v.Class != grammar.FaultClass:
		case !seen[v.Name] && !excused:
			t.Errorf("no menu offers %s. Add it as engine/internal/fault/doc.go describes, or say why not: NotInMenu in its row", v.Name)
		case seen[v.Name] && excused:
			t.Errorf("a menu offers %s. Delete NotInMenu from its row", v.Name)
		}
	}
}

func TestMenuEndsAThinLink(t *testing.T) {
	s := startCluster(t, "cluster")
	carryOut(t, s, "run until leader ; bandwidth n1 > n2 1Mbit")
	columns := (&menuBuilder{View: s.Timeline().View()}).nodeMenu("n1", 0).pages[0].Columns
	if got := columns[len(columns)-1].Items[0].Command; got != "bandwidth n1 > n2 none" {
		t.Errorf("the first active fault ends with %q", got)
	}
}
