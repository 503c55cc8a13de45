package dialog

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// TestGolden draws the menus at moments of real runs. The keys are pressed after they open.
func TestGolden(t *testing.T) {
	const writing = "run until leader ; run until idle ; write leader set x 10 ; run until kind:append state:writing"
	for _, c := range []struct {
		name, cluster, lines string
		on                   func(v replay.View) pane.Scene
		keys                 string
	}{
		{"node", "cluster seed=7", writing + " ; cut n3 | n1 n2", onNode("n2"), ""},
		{"node-leader", "cluster seed=7", writing, onNode("n1"), ""},
		{"node-crashed", "cluster seed=7", writing + " ; crash n2", onNode("n2"), "c"},
		{"node-frozen", "cluster seed=7", writing + " ; freeze n2 ; disk n2 full ; hold append n1", onNode("n2"), "z"},
		{"node-of-nine", "cluster nodes=9 seed=7", writing + " ; cut n3 n4 | n1 n2 n5 n6 n7 n8 n9 ; cut n1 > n2 ; cut n9 | n1 n2 n3 n4 n5 n6 n7 n8", onNode("n5"), "left up"},
		{"several", "cluster nodes=5 seed=7", writing, onNode("n1"), "space tab space"},
		{"all", "cluster seed=7", writing + " ; disk n1 nosync ; disk n2 nosync ; write leader set x 2 wait", onNode("n2"), "* g down"},
		{"membership", "cluster seed=7", writing, onNode("n2"), "m down"},
		{"more", "cluster seed=7", writing, onNode("n2"), "M down"},
		{"arrived", "cluster seed=7", writing + " ; run until count append-rpc n1 delivered = 2", onNewest(catalog.AppendRPC), ""},
		{"write", "cluster seed=7", writing, onNewest(catalog.Append), ""},
		{"write-every", "cluster seed=7", writing, onNewest(catalog.Append), "tab tab down"},
		{"request", "cluster seed=7", writing + " ; run until kind:append-rpc state:sent", onNewest(catalog.AppendRPC), "down"},
		{"answer", "cluster seed=7", writing + " ; run until kind:append-rpc state:answered", onNewest(catalog.AppendRPC), "T"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			s := startCluster(t, c.cluster)
			carryOut(t, s, c.lines)
			scene := c.on(s.Timeline().View())
			var b strings.Builder
			for _, size := range [...][2]int{{60, 16}, {80, 24}, {120, 36}} {
				d := FaultMenu(&scene)
				g := grid.New(size[0], size[1])
				d.Draw(g.All())
				for k := range strings.FieldsSeq(c.keys) {
					if r := d.Key(k, k); r.Close {
						t.Fatalf("%s closes the menu: %+v", k, r)
					}
					d.Draw(g.All())
				}
				g.Clear()
				d.Draw(g.All())
				fmt.Fprintf(&b, "%dx%d\n%s\n\n", size[0], size[1], strings.Trim(g.Plain(), "\n"))
				g.ASCII = theme.ASCII
				if text := g.Plain(); strings.Contains(text, "?") {
					t.Errorf("a sign has no ASCII form:\n%s", text)
				}
			}
			golden.Same(t, "testdata/"+c.name+".golden", b.String())
		})
	}
}

func onNode(name string) func(replay.View) pane.Scene {
	return func(v replay.View) pane.Scene { return pane.Scene{View: v, Node: name} }
}

func onNewest(kind replay.AnyKind) func(replay.View) pane.Scene {
	return func(v replay.View) pane.Scene { return pane.Scene{View: v, Selected: v.Newest(kind, "").ID()} }
}
