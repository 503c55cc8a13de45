package draw_test

import (
	"testing"

	"raftscope/internal/draw"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestTextsAreReadable checks the colors of texts and of what is behind them, and that texts stay in
// their boxes.
func TestTextsAreReadable(t *testing.T) {
	run := scenariotest.Run(t, "truncation")
	v := run.View()
	pictures := []*draw.Scene{
		sceneOfMessages(t, v, 0, 0, draw.Options{}),
		draw.Logs([]replay.View{run.AtTime(v.Now() * 9 / 10), v}, draw.Options{}),
	}
	for _, kind := range []replay.AnyKind{catalog.Exec, catalog.AppendFollower, catalog.Election} {
		for _, m := range v.ByKind(kind) {
			pictures = append(pictures, draw.Tree(v, m, draw.Options{}))
		}
	}
	for _, s := range pictures {
		for _, theme := range []draw.Theme{draw.Light, draw.Dark} {
			for _, mistake := range s.Mistakes(theme) {
				t.Errorf("%s: %s: %s", s.Title, theme, mistake)
			}
		}
	}
}

func sceneOfMessages(t testing.TB, v replay.View, from, to sm.Time, opt draw.Options) *draw.Scene {
	t.Helper()
	s, err := draw.Messages(t.Context(), v, from, to, opt)
	if err != nil {
		t.Fatal(err)
	}
	return s
}
