package draw_test

import (
	"strings"
	"testing"

	"raftscope/internal/draw"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func wordsOf(s *draw.Scene) string {
	var all []string
	for text := range s.Texts() {
		all = append(all, text.Text)
	}
	return strings.Join(strings.Fields(strings.Join(all, " ")), " ")
}

func TestLogsShowAnElection(t *testing.T) {
	run := scenariotest.Run(t, "truncation")
	won := run.View().Newest(catalog.Election, "n2").Since()

	s := draw.Logs([]replay.View{run.AtTime(won - 1e9), run.AtTime(won), run.View()}, draw.Options{})
	check(t, s, "--view logs")
	words := wordsOf(s)
	if strings.Count(words, " wins ") != 1 || !strings.Contains(words, "s: n2 wins term 3") || !strings.Contains(words, "voted for the winner") {
		t.Errorf("the picture says: %s", words)
	}
	if !strings.Contains(s.Desc, "n2 wins term 3, voted for by n1.\n") {
		t.Errorf("the description is:\n%s", s.Desc)
	}
}

func TestLongTitleStaysWhole(t *testing.T) {
	title := strings.Repeat("A violation has a cause. ", 12) + "It has a remedy too."
	s := draw.Logs([]replay.View{scenariotest.Run(t, "truncation").View()}, draw.Options{Title: title})
	if words := wordsOf(s); !strings.Contains(words, title) {
		t.Errorf("the picture says: %s", words)
	}
}
