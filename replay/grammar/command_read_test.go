package grammar

import (
	"strings"
	"testing"
)

func TestScenarioCannotRunBack(t *testing.T) {
	_, err := ParseFile("story.txt", strings.NewReader("run until leader\nrun back until idle\n"))
	if err == nil || !strings.Contains(err.Error(), "2:5: a scenario cannot go back in time") {
		t.Errorf("got %v", err)
	}
}
