package scenario

import (
	"errors"
	"io"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/human"
	"raftscope/internal/testing/race"
	"raftscope/replay"
	"raftscope/sm"
)

// TestRecorded: the scenario of a session gives the same run, although the session has commands that were
// refused or timed out.
func TestRecorded(t *testing.T) {
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	const session = `write leader set x 1 ; run until leader ; step ; step 2 ; write leader set "a b" "it's; ok"
		step exec@last ; advance 3ms ; restart n1 ; finish exec@last ; finish exec@last ; step exec@last ; run until last n2 = 99 timeout=20ms
		crash n1 ; crash n1 ; write n1 set x 2 ; cut n2 | n3 ; run ; run until idle ; heal ; restart n1 ; run until leader
		stop n3 ; write n2 set x 3 ; run until idle ; stop n3 ; restart n3 ; run until leader`
	cmds, err := grammar.ParseLine(1, strings.ReplaceAll(session, "\n", ";"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Start(clusterOf(3), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	failed := 0
	for _, cmd := range cmds {
		var refused *engine.CommandError
		if err := s.Do(cmd); errors.As(err, &refused) {
			failed++
		} else if err != nil {
			t.Fatal(err)
		}
	}
	lines, err := Recorded(s.Timeline().View())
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
	if got, want := happened(again.Kept), happened(s.Timeline()); got != want || failed < 5 {
		t.Errorf("%d commands failed; the scenario gives another run:\n%s", failed, text)
	}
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
