package grammar

import (
	"strings"
	"testing"
)

func TestAddNamesSpareNodes(t *testing.T) {
	p := Parser{Nodes: []string{"n1", "n2", "n3"}}
	for line, hint := range map[string]bool{"add voter n4": true, "add nonvoter n7 wait": true, "add voter": false, "add n4": false, "remove n4": false} {
		if _, err := p.Line(1, line); err == nil || strings.Contains(err.Error(), "--nodes 4 --voters 3") != hint {
			t.Errorf("%s: %v", line, err)
		}
	}
}
