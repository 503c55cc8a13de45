package debugger

import (
	"bytes"
	"errors"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
	"raftscope/sm"
)

// eventful returns a run with a refused command, an interrupted one, and one whose event has another text.
func eventful(t *testing.T) replay.View {
	s, err := engine.Start(grammar.Recorded("cluster seed=7").(grammar.Cluster), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, line := range []string{"run until leader", `write leader set x "a # b" wait`, "stop n2 abruptly", "crash n2"} {
		s.Do(grammar.Recorded(line))
	}
	s.DoUntil(grammar.Advance{Duration: time.Hour}, engine.Moment{At: sm.Time(3 * time.Second)})
	return s.Timeline().View().Later(s.Now())
}

func TestRestore(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector runs are not equal")
	}
	run, p := eventful(t), NewPool(PoolOptions{})
	defer p.Close()
	for value, want := range map[string]error{"a # b": nil, "other": engine.ErrDiverged} {
		j, err := ParseJournal(bytes.Replace(journalText(run), []byte("a # b"), []byte(value), 1))
		if err != nil {
			t.Fatal(err)
		}
		got, _, err := p.Restore(t.Context(), j, 2)
		if !errors.Is(err, want) || err == nil && (got.Events() != run.Events() || got.Now() != run.Now()) {
			t.Errorf("%s: got %d events and %v, want %d and %v", value, got.Events(), err, run.Events(), want)
		}
	}
}

func TestAutosaveReportsItsLimitOnce(t *testing.T) {
	tier.Slow(t)
	s := &Saver{}
	c := &kept.Copy{Path: filepath.Join(t.TempDir(), "run.rsc"), From: s, BytesMax: 100}
	work := save.InvestigationOf(eventful(t))
	for _, reported := range []bool{true, false} {
		s.work.report(c.Update(t.Context(), work))
		if err := s.work.failure(); (err != nil) != reported {
			t.Errorf("got %v, want an error: %v", err, reported)
		}
	}
}

func TestAutosaveWakesTheClientAtEachChange(t *testing.T) {
	d := &Debugger{saver: &Saver{}}
	fails := make(chan bool)
	d.saver.OnAutosaveChange(func() { fails <- d.AutosaveFails() })

	for _, err := range []error{errors.New("the disk is full"), nil} {
		d.saver.work.report(err)
		if got := <-fails; got != (err != nil) {
			t.Errorf("after %v, it fails: %t", err, got)
		}
	}
	if err := d.TakeAutosaveError(); err != nil {
		t.Errorf("it works again, but says %v", err)
	}
}

func FuzzJournal(f *testing.F) {
	f.Add("9 -5 cluster seed=7\n9 100 advance 1s\n")
	f.Add("9 5 cluster clock=wall")
	f.Add("1 1 heal")
	f.Fuzz(func(t *testing.T, text string) {
		j, err := ParseJournal([]byte(text))
		if err == nil && (j.cluster.Wall || len(j.lines) != strings.Count(strings.TrimSuffix(text, "\n"), "\n")) {
			t.Errorf("got %+v", j)
		}
	})
}
