package winners_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/inspect"
	"raftscope/internal/explain/winners"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

const (
	settled  = " leader=n1\nrun until leader ; run until logs equal and idle\n"
	twoMore  = "\nwrite n1 set x 1 x2 wait ; advance 200ms\n"
	oneCache = "cluster" + settled + "disk n2 nosync ; cut n3" + twoMore
)

func TestPowerCutsChangeTheWinners(t *testing.T) {
	tier.Slow(t)
	const byOneCut = "If n2 loses power, n2 or n3 can win without entries 3–4."
	for name, c := range map[string]struct{ lines, want string }{
		"one cache":         {oneCache, byOneCut},
		"while it is down":  {oneCache + "crash n2", byOneCut},
		"with a lone entry": {oneCache + "hold append n2 ; write n1 set y 1 ; advance 50ms", byOneCut},
		"after the flush":   {oneCache + "disk n2 heal", ""},
		"after the cut":     {oneCache + "crash n2 power", ""},
		"two synced copies": {"cluster" + settled + "disk n2 nosync" + twoMore, ""},
		"the only node":     {"cluster nodes=1" + settled + "disk n1 nosync" + twoMore, "If n1 loses power, n1 can win without entries 3–4."},
		"no synced copy": {
			"cluster" + settled + "disk all nosync" + twoMore,
			"If n1 and n2 lose power, n1 or n2 can win without entries 3–4. If all nodes do, no log has entries 3–4.",
		},
	} {
		if got := winners.At(scenariotest.Breaking(t, c.lines).View()).PowerText(); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestPowerRiskInLongRun(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, oneCache+"client rate=200/s ; advance 5s")
	v := windowtest.Roll(t, whole, 300, nil).Newest().View()
	got, want := winners.At(v).PowerText(), winners.At(whole.View()).PowerText()
	if got != want || !strings.Contains(got, "without entries 3–") || v.Timeline().FirstEvent() == 0 {
		t.Errorf("from event %d on: got %q, want %q", v.Timeline().FirstEvent(), got, want)
	}
}

func TestPrintsShowCaches(t *testing.T) {
	v := scenariotest.Lines(t, oneCache).View()
	var logs strings.Builder
	if err := inspect.PrintLogs(&logs, v, false); err != nil {
		t.Fatal(err)
	}

	got := squeezed(logs.String()) + answer(t, v)
	for _, want := range []string{
		"n1 ★ t2 [1] [2] [2] [2]", "n2 t2 [1] [2] [°2] [°2]", "°1 only cached If n2 loses power",
		"Only entries 1–2 are safe. If n2 loses power", "n3 n3 2 can only win if n2 loses power",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in: %s", want, got)
		}
	}
}
