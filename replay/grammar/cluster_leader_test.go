package grammar

import (
	"strings"
	"testing"
)

func TestFirstLeader(t *testing.T) {
	for line, want := range map[string]string{
		"cluster leader=n5 nodes=5":             "cluster nodes=5 leader=n5",
		"cluster leader=b names=a,b":            "cluster names=a,b leader=b",
		"cluster leader=none":                   "cluster",
		"cluster leader=n4":                     `1:9: got "leader=n4", expected a voter as the leader: one of n1, n2, n3`,
		"cluster nonvoters=1 leader=n3":         `1:21: got "leader=n3", expected a voter as the leader: one of n1, n2`,
		"cluster leader=n3 voters=2":            `1:9: got "leader=n3", expected a voter as the leader: one of n1, n2`,
		"cluster leader=2":                      `1:16: got "2", expected a value for leader: a voter's name, or none`,
		"cluster nodes=2 nonvoters=5 leader=n1": `1:17: got "nonvoters=5", expected at least 6 nodes for the voters and nonvoters`,
	} {
		got := ""
		if all, err := ParseLine(1, line); err != nil {
			got = err.Error()
		} else {
			got = all[0].String()
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}

func TestWithSeed(t *testing.T) {
	for text, want := range map[string]string{
		"cluster seed=7 nodes=5 # seed=7\nheal":      "cluster seed=42 nodes=5 # seed=7\nheal",
		"\ufeff\tcluster\tseed=007;heal\r\n\r\n":     "\ufeff\tcluster\tseed=42;heal\r\n\r\n",
		"# é\ncluster nodes=5   # seed=3, é\r\n":     "# é\ncluster nodes=5 seed=42   # seed=3, é\r\n",
		"cluster; note seed=1":                       "cluster seed=42; note seed=1",
		"cluster\r\n":                                "cluster seed=42\r\n",
		"\ufeffheal\r\nheal":                         "\ufeffcluster seed=42\r\nheal\r\nheal",
		"# cluster seed=3\n\nnote cluster seed=3\n":  "# cluster seed=3\n\ncluster seed=42\nnote cluster seed=3\n",
		"cluster   seed=042 # it has this one now\n": "cluster   seed=042 # it has this one now\n",
		"# nothing\n":                                "# nothing\n",
	} {
		f, err := ParseFile("a.txt", strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		if got := f.WithSeed(42); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
