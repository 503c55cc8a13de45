package scenario

import (
	"io/fs"
	"strings"
	"testing"
)

func TestEveryScenarioHasOneTopic(t *testing.T) {
	topics := map[string]int{}
	for _, topic := range Topics {
		for _, name := range topic.Scenarios {
			topics[name+".txt"]++
		}
	}
	files, err := fs.ReadDir(Shipped, ".")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if n := topics[f.Name()]; n != 1 {
			t.Errorf("%s is in %d topics, expected 1: see topics.go", f.Name(), n)
		}
		delete(topics, f.Name())
		if q := Question(strings.TrimSuffix(f.Name(), ".txt")); !strings.HasSuffix(q, "?") || len(q) > 88 {
			t.Errorf("%s begins with %q, expected a question of at most 88 characters", f.Name(), q)
		}
	}
	for name := range topics {
		t.Errorf("topics.go names %s, which does not exist", name)
	}
}
