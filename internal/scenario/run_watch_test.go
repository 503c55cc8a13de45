package scenario

import (
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
)

func TestWatch(t *testing.T) {
	text, _, err := runText(t, `cluster leader=n1
run until commit all >= 2
watch n2 commitIndex ; write n1 set x 1 ; run
expect changed n2 commit and not changed n2 term
disable 1 ; write n1 set x 2 ; run until changed n2 commit
watch n3 role ; crash n3 ; restart n3 ; advance 100ms ; print breaks ; delete 2
watch n2 term once ; elect n3 ; run
run until changed n2 snapshot timeout=1ms`, Options{})
	if err == nil {
		t.Error("a field that stays has ended a run")
	}
	matchAll(t, text,
		`stopped by breakpoint 1 \(changed n2 commit\) at event \d+: n2's commit index went from 2 to 3, because of append-rpc#\d+`,
		`not changed n2 term\n +ok`,
		`n3's role went from follower to crashed`, `from crashed to follower when it started`,
		`changed n2 commit \(met 1 time, disabled\)`, `changed n3 role \(met 2 times\)`,
		`n2's term went from 2 to 3, because of vote-rpc#\d+`,
		`n2's snapshot index is still 0`)
}

func TestStoryWithWatch(t *testing.T) {
	if race.Enabled {
		t.Skip("runs cannot be repeated with the race detector")
	}
	j := byHand(t, "cluster leader=n1", []string{"watch n2 commit", "run", "write n1 set x 1", "run"}, engine.SessionOptions{})
	text, _ := saved(t, j, nil, engine.SessionOptions{})
	matchAll(t, text, "set x 1\nrun until changed n2 commit\n")
}

func TestFollowerAppliesBecauseOfTheCommitIndex(t *testing.T) {
	needsRepeatableRuns(t)
	causeOf := func(field string) string {
		text, _, err := runText(t, "cluster leader=n1 apply=5ms\nrun until leader ; advance 1s\nwrite n1 set x 1 wait ; watch n2 "+field+" ; run", Options{})
		_, cause, isNamed := strings.Cut(text, ", because of ")
		if err != nil || !isNamed {
			t.Fatalf("an error (%v), or no cause in:\n%s", err, text)
		}
		return strings.Fields(cause)[0]
	}

	if got, want := causeOf("applied"), causeOf("commit"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
