package outcome_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
)

func surveyOf(t *testing.T, options, commands string) *health.Survey {
	t.Helper()
	s := new(health.Survey)
	if err := window.Scan(t.Context(), runOf(t, options, commands).View(), func(p window.Part) error { return s.Add(t.Context(), p) }); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestErrorOfTheFSMIsQuoted(t *testing.T) {
	tier.Slow(t)
	for _, options := range []string{"", "fsm-batch=on"} {
		s := surveyOf(t, options, "client rate=60 set=1; advance 1s; write n1 set a 1; advance 1ms; fail fsm n1 with=EIO for=500ms; advance 1500ms")
		failed := 0
		for _, p := range s.Table(100).Periods {
			failed += p.Failed
			isQuoted := len(p.Errors) == 1 && p.Errors[0].Error == "input/output error" && p.Errors[0].Writes == p.Failed
			if p.Failed > 0 && (!isQuoted || p.ByValue > 0) {
				t.Errorf("%q: %d failed by their values, and the errors are %v", options, p.ByValue, p.Errors)
			}
		}
		if got := strings.Join(s.Outcome.Texts(), "\n"); failed < 20 || !strings.Contains(got, `after "fail fsm n1`) {
			t.Errorf("%q: %d writes failed, and the outcome is:\n%s", options, failed, got)
		}
	}
}

func TestRecoveryIsNoStartAndNoShutdown(t *testing.T) {
	tier.Slow(t)
	s := surveyOf(t, "", "write n1 set a 1 wait; advance 200ms; crash all; recover n1 n2 n3; start n2 n3; run until leader; "+load)
	var got []string
	for _, e := range s.Table(100).Events {
		if e.Kind == periods.Start || e.Kind == periods.Stop {
			got = append(got, fmt.Sprint(e.Kind, " ", e.Node))
		}
	}
	if want := []string{"start n2", "start n3"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
