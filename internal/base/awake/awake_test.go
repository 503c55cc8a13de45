package awake_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/base/awake"
)

// A goroutine that does not read its ticks sees the same as a process that is stopped.
func TestPauseIsOneTick(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		watch := awake.Start()
		defer watch.Stop()

		for i, pause := range []time.Duration{0, time.Hour, 0, 2 * awake.Tick, time.Second} {
			time.Sleep(pause)
			<-watch.Ticks()
			total, paused := watch.Count()
			if want := time.Duration(i+1) * awake.Tick; total != want || paused != (pause >= time.Second) {
				t.Errorf("after a pause of %s: got %s (paused: %t), expected %s", pause, total, paused, want)
			}
		}

		watch.Reset()
		<-watch.Ticks()
		if total, _ := watch.Count(); total != awake.Tick {
			t.Errorf("after a reset: got %s, expected one tick", total)
		}
	})
}

func TestAfterFunc(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		called := make(chan time.Duration, 2)
		report := func() { called <- time.Since(began) }

		stop := awake.AfterFunc(time.Second, report)
		awake.AfterFunc(2*time.Second, report)
		time.Sleep(time.Second - awake.Tick/2)
		stop()
		stop()

		if after := <-called; after != 2*time.Second {
			t.Errorf("got a call after %s, expected only the one after 2s", after)
		}
	})
}

func TestWithTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		late, cancelLate := awake.WithTimeout(t.Context(), time.Minute)
		defer cancelLate()
		early, cancel := awake.WithTimeout(t.Context(), time.Minute)
		cancel()

		<-late.Done()
		if !errors.Is(context.Cause(late), context.DeadlineExceeded) || time.Since(began) != time.Minute {
			t.Errorf("got %v after %s, expected a timeout after 1m", context.Cause(late), time.Since(began))
		}
		if !errors.Is(context.Cause(early), context.Canceled) {
			t.Errorf("got %v, expected %v", context.Cause(early), context.Canceled)
		}
	})
}
