package dialog

import (
	"strings"
	"testing"

	"raftscope/internal/explain/paper"
)

func TestHelpPaper(t *testing.T) {
	for _, help := range []*Help{NewHelp(paper.Topic, someVerbs, someMaps()), NewFilesHelp(paper.Topic, someMaps(), someVerbs)} {
		words := strings.Join(strings.Fields(help.pages[help.page].text()), " ")
		for _, d := range paper.Differences {
			if !strings.Contains(words, d.Raft) {
				t.Errorf("the open page lacks %q", d.Raft)
			}
		}
	}
}
