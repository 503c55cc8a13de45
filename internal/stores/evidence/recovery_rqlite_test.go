package evidence_test

import (
	"strings"
	"testing"

	"raftscope/internal/stores/evidence"
)

func TestRecoveryDeletesCleanSnapshotFirst(t *testing.T) {
	const step = "delete the file clean_snapshot on "
	files := evidence.Files{Stores: []*evidence.Store{
		store("a", five, "1 2x9", snapshot(5, 2)),
		store("b", five, "1 2x9", snapshot(10, 2)), // as after an orderly stop
		store("c", five, "1 2x9", snapshot(5, 2)),
		store("d", five, "1 2x6", snapshot(5, 2)),
		store("e", five, "1 2x6"),
	}}
	files.CleanSnapshots = map[string]bool{"incident/a": true, "incident/b": true, "incident/d": true}

	for _, c := range []struct{ keep, on, betterOn string }{
		{"a", "a", ""},
		{"b", "", ""},
		{"c", "", ""},
		{"a b c", "a", ""}, // they need no recovery
		{"a d", "a and d", ""},
		{"d", "d", "a"},
		{"e", "", "a"},
	} {
		r, err := evidence.New(files).Recover(strings.Fields(c.keep))
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.TrimPrefix(r.FirstStep(), step); got != c.on {
			t.Errorf("keep %s: got the step for %q, want it for %q", c.keep, got, c.on)
		}

		headline, more := r.Headline()
		beforeAllClear, _, _ := strings.Cut(headline+more, "log keeps")
		for _, text := range []string{beforeAllClear, strings.Join(stepTexts(r), " ")} {
			if strings.Contains(text, step+c.on) != (c.on != "") {
				t.Errorf("keep %s: want the step for %q in %q", c.keep, c.on, text)
			}
		}
		if steps := strings.Join(stepTexts(r), " "); strings.Contains(steps, "can stay on b,") != strings.Contains(c.keep, "b") {
			t.Errorf("keep %s: only b can keep the file, but the steps are: %s", c.keep, steps)
		}
		if c.betterOn != "" && !strings.Contains(r.Better[0].Why, step+c.betterOn+".") {
			t.Errorf("keep %s: the better choice lacks its step: %s", c.keep, r.Better[0].Why)
		}
	}
}

func stepTexts(r *evidence.Recovery) (all []string) {
	for _, step := range r.Steps {
		all = append(all, step.Text)
	}
	return all
}
