package explore

import (
	"encoding/json"
	"testing"
)

func TestAnOlderFolderKeepsItsShortestScenario(t *testing.T) {
	var b foundBug
	err := json.Unmarshal([]byte(`[
		{"seed": 1, "stage": "shrunk", "original": 30, "commands": 12, "long": true},
		{"seed": 2, "stage": "shrunk", "original": 40, "commands": 4}
	]`), &b.Specimens)
	if err != nil {
		t.Fatal(err)
	}

	if got := b.best().Commands; got != 4 {
		t.Errorf("the best scenario has %d commands, want 4", got)
	}
}
