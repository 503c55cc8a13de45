package random

import (
	"context"
	"errors"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// modelTrials plays trials of 10 s of virtual time, and notes how many run at once.
type modelTrials struct {
	takes func(number int) time.Duration // on the test's clock
	fails int                            // the number of a trial that returns errModel

	mu                     sync.Mutex
	started, running, most int
}

var errModel = errors.New("this computer cannot run a cluster")

func (m *modelTrials) play(ctx context.Context, number int) finishedTrial {
	m.count(1)
	defer m.count(-1)

	result := finishedTrial{Number: number, Virtual: 10 * time.Second}
	select {
	case <-ctx.Done():
		result.err = ctx.Err()
	case <-time.After(m.takes(number)):
		if number == m.fails {
			result.err = errModel
		}
	}
	return result
}

func (m *modelTrials) count(change int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.started += max(change, 0)
	m.running += change
	m.most = max(m.most, m.running)
}

// run returns the numbers of the trials that a seed of 55 s reports.
func (m *modelTrials) run(ctx context.Context, jobs int) (numbers []int, err error) {
	trials := newPool(ctx, func() int { return jobs }, m.play)
	err = trials.spend(55*time.Second, &Options{}, func(t Trial) { numbers = append(numbers, t.Number) })
	return numbers, err
}

func TestPoolKeepsTheOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for jobs := 1; jobs < 10; jobs++ {
			m := &modelTrials{takes: func(int) time.Duration { return time.Second + rand.N(time.Minute) }}
			got, err := m.run(t.Context(), jobs)
			if !slices.Equal(got, []int{1, 2, 3, 4, 5, 6}) || err != nil {
				t.Errorf("%d jobs: got %v, %v", jobs, got, err)
			}
			if m.most != jobs || m.running != 0 || m.started >= 6+jobs {
				t.Errorf("%d jobs: %d started, %d ran at once, %d still run", jobs, m.started, m.most, m.running)
			}
		}
	})
}

func TestPoolReportsAnErrorInItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := &modelTrials{fails: 3, takes: func(number int) time.Duration { return []time.Duration{9, 5, 1, 99}[number-1] }}
		got, err := m.run(t.Context(), 4)
		if !slices.Equal(got, []int{1, 2}) || !errors.Is(err, errModel) || m.running != 0 {
			t.Errorf("got %v, %v, and %d still run", got, err, m.running)
		}
	})
}

func TestPoolKeepsFinishedTrialsAtADeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		m := &modelTrials{takes: func(number int) time.Duration {
			if number == 2 {
				return time.Hour
			}
			return time.Second
		}}

		got, err := m.run(ctx, 2)
		if !slices.Equal(got, []int{1, 3, 4, 5, 6, 7}) || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v, %v", got, err)
		}
	})
}

func TestPoolSurvivesGoexit(t *testing.T) {
	m := &modelTrials{takes: func(int) time.Duration {
		runtime.Goexit()
		return 0
	}}
	if _, err := m.run(t.Context(), 2); !errors.Is(err, errGoexit) {
		t.Errorf("got %v", err)
	}
}
