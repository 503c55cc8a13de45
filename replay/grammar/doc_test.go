package grammar

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftscope/internal/base/nodename"
	"raftscope/internal/testing/golden"
	"raftscope/replay/cond"
)

const docFile = "../../docs/reference/language.md"

func readDoc(t *testing.T) string {
	t.Helper()
	data, err := os.ReadFile(docFile)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// blocks returns the code blocks of the documentation in one language.
func blocks(doc, language string) []string {
	var all []string
	for _, rest := range strings.Split(doc, "\n```"+language+"\n")[1:] {
		block, _, _ := strings.Cut(rest, "```")
		all = append(all, block)
	}
	return all
}

func TestEveryVerbIsDocumented(t *testing.T) {
	examples := blocks(readDoc(t), "raftscope")
	if len(examples) < 8 {
		t.Fatalf("%d blocks of examples", len(examples))
	}
	verbs := map[string]bool{}
	for _, block := range examples {
		if _, err := ParseFile("docs/reference/language.md", strings.NewReader(block)); err != nil {
			t.Errorf("%v in:\n%s", err, block)
		}
		for line := range strings.SplitSeq(block, "\n") {
			all, err := ParseLine(1, line)
			if err != nil {
				t.Errorf("%q: %v", line, err)
			}
			for _, c := range all {
				verbs[strings.Fields(c.String())[0]] = true
			}
		}
	}
	for _, v := range Verbs() {
		if !verbs[v.Name] {
			t.Errorf("%s has no example in docs/reference/language.md. Add one to a block of the language raftscope", v.Name)
		}
	}
}

// TestDocClientOptionsAreCurrent compares the table of a client's options with the code. With -update, it writes the table.
func TestDocClientOptionsAreCurrent(t *testing.T) {
	const begin = "<!-- client options: this table is written by go test ./replay/grammar -run Doc -update -->\n"
	const end = "<!-- end of client options -->"
	before, rest, ok := strings.Cut(readDoc(t), begin)
	_, after, alsoOK := strings.Cut(rest, end)
	if !ok || !alsoOK {
		t.Fatal("docs/reference/language.md has no place for the table of a client's options")
	}
	var table strings.Builder
	table.WriteString("| option | default | meaning |\n|---|---|---|\n")
	for _, o := range clientOptions(cond.Scope{}) {
		fmt.Fprintf(&table, "| `%s` | %s | %s |\n", o.Name, o.Default, o.Doc)
	}
	golden.Same(t, docFile, before+begin+table.String()+end+after)
}

func TestOptionDefaults(t *testing.T) {
	c := DefaultCluster()
	seen := map[string]bool{}
	for _, o := range Options() {
		if o.Name == "" || o.Unit == "" || o.Range == "" || o.Doc == "" || seen[o.Name] {
			t.Errorf("option %q is incomplete or twice there", o.Name)
		}
		seen[o.Name] = true
		if got := o.get(&c); got != o.Default {
			t.Errorf("%s: the default %q prints as %q", o.Name, o.Default, got)
		}
		for _, wrong := range []string{"", "x", "-1", "0x10", "1e400", "99999999999999999999999", "1,5s"} {
			if o.Name == AppOption && validApp(wrong) {
				continue
			}
			if (o.Name != namesOption && o.Name != LeaderOption || !nodename.Valid(wrong)) && o.set(&c, wrong) {
				t.Errorf("%s=%s is accepted", o.Name, wrong)
			}
		}
	}
	if c.String() != "cluster" || strings.Join(c.NodeNames(), " ") != "n1 n2 n3" {
		t.Errorf("default cluster is %q of %v", c, c.NodeNames())
	}
}

func TestClientOptionDefaults(t *testing.T) {
	c := DefaultClient()
	for _, o := range clientOptions(cond.Scope{}) {
		if o.Name == "" || o.Range == "" || o.Doc == "" {
			t.Errorf("option %q is incomplete", o.Name)
		}
		if got := o.get(&c); got != o.Default {
			t.Errorf("%s: the default %q prints as %q", o.Name, o.Default, got)
		}
		for _, wrong := range []string{"", "x", "-1", "0x10", "1e400", "99999999999999999999999", "1,5"} {
			if _, err := ParseLine(1, "client "+o.Name+"="+wrong); err == nil {
				t.Errorf("%s=%s is accepted", o.Name, wrong)
			}
		}
	}
}
