//go:build slow

package scenario

import (
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// onStage runs lines after enginetest.Stage.
func onStage(t *testing.T, lines string) (end replay.View, transcript string) {
	t.Helper()
	file, err := grammar.ParseFile("example", strings.NewReader(enginetest.Stage+lines))
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	v, err := Run(t.Context(), file, &out, Options{})
	if err != nil {
		t.Fatalf("%v. Carry it out in World.do in engine/internal/cluster/do.go, or correct its example", err)
	}
	return v.Kept.View(), out.String()
}

func TestEveryVerbIsRecordedAndRepeats(t *testing.T) {
	tier.Slow(t)
	enginetest.EachExample(t, func(t *testing.T, line string, c grammar.Command) {
		end, _ := onStage(t, line+"\nadvance 1100ms")
		var texts []string
		for _, at := range end.Commands() {
			text := end.Timeline().Event(int(at)).Text
			if end.Timeline().CommandAt(int(at)).Done() == nil {
				t.Errorf("readers take %q for refused. Correct replay/command.go", text)
			}
			texts = append(texts, text)
		}
		_, isPlan := c.(grammar.Truncate) // its commands are recorded instead
		want := !isPlan && grammar.VerbOf(c).Class != grammar.QueryClass
		if slices.Contains(texts, c.String()) != want {
			t.Errorf("the run has recorded %q. Correct its class, or EventText in replay/grammar/effect.go", texts)
		}
		if _, timed := c.(grammar.Timed); timed && !slices.ContainsFunc(texts, grammar.IsExpiry) {
			t.Errorf("%s never ends. Undo it in engine/internal/cluster/effects.go", c)
		}
		if race.Enabled { // the scheduler picks at random
			return
		}
		journal, err := engine.JournalOf(end)
		if err == nil {
			_, err = journal.Rerun(t.Context(), engine.SessionOptions{})
		}
		if err != nil {
			t.Errorf("%v. See \"If runs differ\" in engine/internal/cluster/doc.go", err)
		}
	})
}

func TestEveryVerbWithWaitStopsAtBreakpoints(t *testing.T) {
	tier.Slow(t)
	enginetest.EachExample(t, func(t *testing.T, line string, c grammar.Command) {
		if grammar.WithoutWait(c) == nil {
			return
		}
		before := strings.TrimSuffix(line, c.String())
		if _, out := onStage(t, before+"break type:moved ; "+c.String()); !strings.Contains(out, "stopped by breakpoint 1") {
			t.Errorf("the transcript does not say that it was stopped:\n%s", out)
		}
	})
}
