//go:build unix

package engine

import (
	"errors"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/base/awake"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

var signalsFromOutside = []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGABRT, syscall.SIGSEGV}

// killedWith sends a signal, and returns the error of the command that notices it.
func killedWith(t *testing.T, s *Session, signal syscall.Signal) (err error) {
	t.Helper()
	if err := s.process.Signal(signal); err != nil {
		t.Fatal(err)
	}
	for err == nil { // while one thread dies, the others continue
		err = s.Do(grammar.Advance{Duration: time.Second})
	}
	return err
}

func TestKilledRunContinues(t *testing.T) {
	for _, signal := range signalsFromOutside {
		t.Run(signal.String(), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			s := beforeDeath(t, SessionOptions{Restarts: true})
			err := killedWith(t, s, signal)
			if a, ok := errors.AsType[*AccidentError](err); !ok || a.Kind != ErrDied || s.Death().Stacks != "" {
				t.Fatalf("got %v and %+v, expected an accident without stacks", err, s.Death())
			}

			next, err := s.Stored().Continue(t.Context(), s.Now(), SessionOptions{})
			if err != nil {
				t.Fatal(err)
			}
			defer next.Close()
			do(t, next, "write leader set x 2 wait")
			enginetest.Expect(t, next.Timeline(), "told exec@1 ok", "told exec@2 ok")
		})
	}
}

// The command run keeps the event, and its recording must still continue.
func TestJournalLeavesOutAKill(t *testing.T) {
	for _, signal := range signalsFromOutside {
		t.Run(signal.String(), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			s := beforeDeath(t, SessionOptions{})
			killedWith(t, s, signal)
			end := s.Timeline().View()
			if !EndsWithKill(end) || s.Stored().CanContinue() {
				t.Fatalf("the last event is %+v, expected a kill, after which no event can follow", s.Timeline().Event(end.Events()-1))
			}

			j, err := JournalOf(end)
			if err != nil {
				t.Fatal(err)
			}
			next, err := Resume(t.Context(), j, SessionOptions{})
			if err != nil {
				t.Fatal(err)
			}
			defer next.Close()
			if got := next.Timeline().Events(); got != end.Events()-1 {
				t.Errorf("got %d events, expected all %d but the kill", got, end.Events())
			}
		})
	}
}

func TestOwnDeathsAreNoAccidents(t *testing.T) {
	for name, die := range map[string]func(*testing.T, *Session){
		"a hang": func(_ *testing.T, s *Session) {
			s.opt.stuck = 2 * lookEvery
			s.process.Signal(syscall.SIGSTOP)
		},
		"a fatal fault":  truncateDatabase,
		"our own choice": func(_ *testing.T, s *Session) { s.Kill() },
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			s := beforeDeath(t, SessionOptions{Restarts: true})
			die(t, s)

			var err error
			for err == nil {
				err = s.doLine("write leader set x 2 wait")
			}
			if errors.As(err, new(*AccidentError)) {
				t.Errorf("got the accident %v", err)
			}
			dead(t, s, err, "")
		})
	}
}

// While only this process is stopped, an app works on. That is no endless loop.
func TestWorkDuringAPauseIsNotStuck(t *testing.T) {
	s := beforeDeath(t, SessionOptions{})
	s.silenceLimits = silenceLimits{asleep: time.Hour, busy: time.Second, growth: 1 << 40}

	synctest.Test(t, func(t *testing.T) {
		watch := awake.Start()
		defer watch.Stop()
		for pause, want := range map[time.Duration]time.Duration{0: time.Second, time.Minute: 0} {
			quiet := silenceState{length: lookEvery, first: threadActivity{used: -time.Minute}}
			time.Sleep(pause)
			<-watch.Ticks()
			if got := s.stuckFor(watch, &quiet); got != want {
				t.Errorf("after a pause of %s: got the limit %s, expected %s", pause, got, want)
			}
		}
	})
}
