package scenario

import (
	"errors"
	"io"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/testing/race"
	"raftscope/replay"
	"raftscope/sm"
)

// TestRecorded: the scenario of a session gives the same run, although the session has commands that were
// refused or timed out.
func TestRecorded(t *testing.T) {
	_, failed := recordedAgain(t, `write leader set x 1 ; run until leader ; step ; step 2 ; write leader set "a b" "it's; ok"
		step exec@last ; advance 3ms ; restart n1 ; finish exec@last ; finish exec@last ; step exec@last ; run until last n2 = 99 timeout=20ms
		crash n1 ; crash n1 ; write n1 set x 2 ; cut n2 | n3 ; run ; run until idle ; heal ; restart n1 ; run until leader
		stop n3 ; write n2 set x 3 ; run until idle ; stop n3 ; restart n3 ; run until leader`)
	if failed < 5 {
		t.Errorf("only %d commands failed", failed)
	}
}

// The cockpit runs with many short commands. In an idle cluster, its steps time out.
func TestRecordedAddsUp(t *testing.T) {
	const begin = "run until leader ; run until idle ; advance 1s\n"
	steps, advances := strings.Repeat("step\n", 30), strings.Repeat("advance 4ms\n", 30)
	for session, most := range map[string]int{
		"client rate=200\n" + steps + advances + steps + advances:                    9,
		"step ; step ; write leader set x 1 ; step 1000 ; step\n":                    7,
		"break kind:exec type:born ; client rate=20\n" + advances + steps + advances: 20,
	} {
		if lines, _ := recordedAgain(t, begin+session+"write leader set y 1 ; advance 20ms"); len(lines) > most+2 {
			t.Errorf("expected at most %d lines:\n%s", most+2, strings.Join(lines, "\n"))
		}
	}
}

// recordedAgain runs a session, and checks that its scenario gives the same run. It also returns how many commands failed.
func recordedAgain(t *testing.T, session string) (lines []string, failed int) {
	t.Helper()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	cmds, err := grammar.ParseLine(1, strings.ReplaceAll(session, "\n", ";"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Start(clusterOf(3), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, cmd := range cmds {
		var refused *engine.CommandError
		if err := s.Do(cmd); errors.As(err, &refused) {
			failed++
		} else if err != nil {
			t.Fatal(err)
		}
	}
	lines, err = Recorded(s.Timeline().View())
	if err != nil {
		t.Fatal(err)
	}
	text := strings.Join(lines, "\n")
	file, err := grammar.ParseFile("recorded", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	again, err := Run(t.Context(), file, io.Discard, Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	if got, want := happened(again.Kept), happened(s.Timeline()); got != want {
		t.Errorf("the scenario gives another run:\n%s", text)
	}
	return lines, failed
}

// happened returns the events of a run without its commands.
func happened(t *replay.Timeline) string {
	var b strings.Builder
	for i := range t.Events() {
		if e := t.Event(i); e.Type != sm.Command {
			b.WriteString(human.Seconds(e.At) + " " + t.Describe(i, false) + "\n")
		}
	}
	return b.String()
}
