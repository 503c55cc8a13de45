package lint

import (
	"io/fs"
	"strings"
	"testing"

	"raftscope"
)

func TestEveryScenarioHasOneTopic(t *testing.T) {
	topics := map[string]int{}
	for _, topic := range raftscope.Topics {
		for _, name := range topic.Scenarios {
			topics[name+".txt"]++
		}
	}
	files, err := fs.ReadDir(raftscope.Scenarios, ".")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if n := topics[f.Name()]; n != 1 {
			t.Errorf("%s is in %d topics, expected 1: see topics.go", f.Name(), n)
		}
		delete(topics, f.Name())
		if q := raftscope.Question(strings.TrimSuffix(f.Name(), ".txt")); !strings.HasSuffix(q, "?") || len(q) > 88 {
			t.Errorf("%s begins with %q, expected a question of at most 88 characters", f.Name(), q)
		}
	}
	for name := range topics {
		t.Errorf("topics.go names %s, which does not exist", name)
	}
}
