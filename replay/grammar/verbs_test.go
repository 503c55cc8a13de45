package grammar

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"raftscope/replay/cond"
)

func TestEveryVerbIsDeclared(t *testing.T) {
	const row = "its row in replay/grammar/verbs.go"
	for _, v := range Verbs() {
		t.Run(v.Name, func(t *testing.T) {
			if v.Class == UnknownClass || v.Doc == "" || !strings.HasPrefix(v.Usage, v.Name) || VerbIn(v.Name).Doc != v.Doc {
				t.Errorf("%s needs a name of its own, a class, a usage and a sentence", row)
			}
			all, err := ParseLine(1, v.Example)
			if len(all) == 0 {
				t.Fatalf("%s needs an example that parses: %v", row, err)
			}
			c := all[len(all)-1]
			line, back := c.String(), Recorded(c.String())
			if VerbOf(c).Name != v.Name || !strings.HasSuffix(v.Example, line) {
				t.Fatalf("%q prints as %q. Correct %T.String, or the example in %s", v.Example, line, c, row)
			}
			if back == nil || !reflect.DeepEqual(unplaced(back), unplaced(c)) {
				t.Errorf("%#v parses back as %#v. Print all fields in %T.String", c, back, c)
			}
			if c.Position().Line != 1 {
				t.Errorf("%T has no position. Give it Reader.At in its reader", c)
			}
			if ends := Recorded(line + " for=1s"); is[Timed](ends) != v.Lasts || strings.Contains(v.Usage, forPrefix) && !v.Lasts {
				t.Errorf("with for=, it parses as %T. Correct Lasts in %s", ends, row)
			}
			if strings.Contains(v.Usage, "CONDITION") != (v.Label == cond.TextLabel) {
				t.Errorf("a verb with a condition needs cond.TextLabel. Correct Label in %s", row)
			}
			if strings.Contains(v.Usage, "[wait]") && fmt.Sprint(WithoutWait(c), " wait") != line {
				t.Errorf("%T needs a field Wait, and the example in %s must end with wait", c, row)
			}
			if v.onNode && NodeOf(c) == "" {
				t.Errorf("%T needs a field Node, because %s has onNode", c, row)
			}
			if v.onNode && (NodeStatus{}).Refuses(c) == nil && (NodeStatus{Up: true, Full: true}).Refuses(c) == nil {
				t.Errorf("%s has onNode, but no node refuses it. Add it to NodeStatus.Refuses in replay/grammar/node.go", row)
			}
			if v.needsKeys && (Cluster{App: "bank"}).Refuses(c) == nil {
				t.Errorf("%s has needsKeys, but an app accepts it. Add it to onlyBuiltIn in replay/grammar/app.go", row)
			}
		})
	}
}

// The shell offers these words without checking them.
func TestEveryOptionAcceptsItsWords(t *testing.T) {
	for _, o := range Options() {
		for _, word := range o.Words {
			c := DefaultCluster()
			if err := o.Set(&c, word); err != nil || o.Value(c) != word {
				t.Errorf("%s=%s gives %s: %v", o.Name, word, o.Value(c), err)
			}
		}
	}
}
