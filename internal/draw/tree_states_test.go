package draw_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/draw"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
)

// The description has the moves of a machine in their order, and no others.
func TestTreeDescribesEveryMove(t *testing.T) {
	durations := regexp.MustCompile(` [\d.]+\pZ\S?s\b| \(usually.*\)`)
	for _, run := range []*replay.Timeline{scenariotest.Run(t, "truncation"), timelinetest.Recorded(t, repo.Root+"/testdata/traces/dqlite.trace")} {
		v := run.View()
		for _, m := range v.Machines() {
			var moves []string
			for _, move := range v.Of(m).Moves() {
				moves = append(moves, strings.ToLower(m.Kind().StateName(move.State)))
			}
			if len(moves) > 12 {
				moves = append([]string{"…"}, moves[len(moves)-12:]...)
			}

			row, _, _ := strings.Cut(draw.Tree(v, m, draw.Options{Depth: 1}).Desc, "\n")
			want := regexp.MustCompile(": " + strings.Join(moves, " → ") + "[;.]")
			if !want.MatchString(durations.ReplaceAllString(row, "")) {
				t.Errorf("%s has the moves %v, but its row says %q", m.Name(), moves, row)
			}
		}
	}
}

// A PNG has no tooltips, so the states of an entry and its disk operations must be texts.
func TestTreeNamesStates(t *testing.T) {
	v := scenariotest.Run(t, "truncation").View()
	for write, want := range map[int][]string{
		5: {"created", "stored", "committed", "applying", "applied", "writing"},
		2: {"…", "created", "stored", "truncated", "writing", "removes", "deleting"},
	} {
		var words []string
		for text := range draw.Tree(v, v.Exec(write).Machine, draw.Options{Title: "title"}).Texts() {
			words = append(words, strings.Fields(text.Text)...)
		}
		for _, word := range want {
			at := slices.Index(words, word)
			if at < 0 {
				t.Fatalf("write %d lacks %q in %q", write, word, words)
			}
			words = words[at+1:]
		}
	}
}

// The legend only explains the marks that a picture has.
func TestOnlyAMessageThatArrivedHasAHead(t *testing.T) {
	marks := []string{"message that arrived", "on its way", "lost"}
	for commands, want := range map[string][]string{
		"advance 500us":              {"on its way"},
		"advance 20ms":               {"message that arrived"},
		"cut n1 > n2 ; advance 10ms": {"lost"},
		"cut n2 > n1 ; advance 10ms": {"message that arrived", "lost"},
	} {
		v := scenariotest.Lines(t, "cluster nodes=2 leader=n1\nrun until leader ; advance 200ms ; run until idle\n"+
			"write n1 set x 1 ; run until kind:append-rpc state:sent ; "+commands).View()

		var got []string
		for text := range draw.Tree(v, v.Exec(1).Machine, draw.Options{}).Texts() {
			if slices.Contains(marks, text.Text) {
				got = append(got, text.Text)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the legend has %q, want %q", commands, got, want)
		}
	}
}
