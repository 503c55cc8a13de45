package grammar

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/nodename"
)

func TestNamesOfNodes(t *testing.T) {
	const first = "cluster names=consul-1,10.0.0.2,6f1c2d90 voters=2"
	lines := []string{
		"crash consul-1",
		"cut consul-1 | 10.0.0.2 6f1c2d90",
		"drop append-rpc 10.0.0.2>6f1c2d90",
		"client node=6f1c2d90",
		"forge consul-1 6f1c2d90 term=3 vote=10.0.0.2@2",
		"expect count append 6f1c2d90 DONE > 1",
		"expect count append consul-1 > 1 and count append DONE > 1",
		"finish append@10.0.0.2@3",
		"finish entry 6f1c2d90:2/4",
		"break node:consul-1 kind:append",
	}
	f, err := ParseFile("names", strings.NewReader(first+"\n"+strings.Join(lines, "\n")))
	if err != nil {
		t.Fatal(err)
	}
	if got := f.Cluster.String(); got != first || f.Cluster.Nodes != 3 {
		t.Errorf("got %d nodes and %s", f.Cluster.Nodes, got)
	}
	for i, c := range f.Commands()[1:] {
		if again := Recorded(c.String()); c.String() != lines[i] || again == nil || again.String() != lines[i] {
			t.Errorf("%s: got %v, and from a recording %v", lines[i], c, again)
		}
	}
}

func TestWrongNamesOfNodes(t *testing.T) {
	for line, want := range map[string]string{
		"cluster names=a,leader":            `1:17: got "leader", expected a name that has no other meaning in raftscope`,
		"cluster names=a,A":                 `1:17: got "A", expected each name only once`,
		"cluster names=a,,b":                `1:17: got "", expected a name of 1 to 40 characters`,
		"cluster names=7":                   `1:15: got "7", expected a name that is not a number`,
		"cluster names=../a":                `1:15: got "../a", expected a name of letters and digits, with single hyphens, underscores or dots between them`,
		"cluster names=a,b,c,d,e,f,g,h,i,j": `1:33: got "j", expected 1 to 9 names`,
		"cluster names=a,b nodes=2":         `1:19: got "nodes=2", expected only one of names= and nodes=`,
		"cluster voters=3 names=a,b":        `1:18: got "names=a,b", expected at least 3 nodes for the voters and nonvoters`,
		"cluster names=a,b ; crash n1":      `1:27: got "n1", expected a node: one of a, b; or a disk operation like append`,
	} {
		if _, err := ParseLine(1, line); err == nil || err.Error() != want {
			t.Errorf("%s:\n got %v\nwant %s", line, err, want)
		}
	}
}

func TestNodesCalledLikeWordsOfPrint(t *testing.T) {
	p := Parser{Nodes: []string{"n1", "logs", "data"}, Kinds: kinds()}
	for line, want := range map[string]Print{
		"print n1":        {What: PrintNode, Node: "n1"},
		"print logs":      {What: PrintLogs},
		"print node logs": {What: PrintNode, Node: "logs"},
		"print data data": {What: PrintData, Node: "data"},
	} {
		all, err := p.Line(1, line)
		if err != nil {
			t.Fatal(err)
		}
		if got := all[0].(Print); got.What != want.What || got.Node != want.Node || got.String() != line {
			t.Errorf("%s: got %#v", line, got)
		}
	}
}

// A word that can stand where a node can must not be the name of a node.
func TestNoNodeIsCalledLikeAnotherChoice(t *testing.T) {
	p, word := Parser{Nodes: []string{"n1", "n2"}, Kinds: kinds()}, regexp.MustCompile(`^[a-zA-Z-]+$`)
	starts := []string{"forge n1 ", "forge n1 vote=", "client node=", "hold append ", "drop message n1>", "finish append@", "expect count append ", "expect commit "}
	for _, v := range verbs {
		if v.Name != "print" { // its words win, so that stored names stay valid
			starts = append(starts, v.Name+" ", v.Name+" n1 ")
		}
	}
	for _, start := range starts {
		offers, _ := p.Complete(start)
		var all []string
		for _, o := range offers.All {
			if o.Column > len(start) {
				all = append(all, o.Text)
			}
		}
		for _, text := range all {
			if slices.Contains(all, "n2") && word.MatchString(text) && nodename.Valid(text) {
				t.Errorf("%q can be followed by a node or by %s", start, text)
			}
		}
	}
}
