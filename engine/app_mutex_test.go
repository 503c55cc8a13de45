package engine

import (
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/testing/race"
)

// contend lets three goroutines sleep under a mutex, again and again, and returns the order in which they got it.
func contend(mu *sync.Mutex) string {
	var order []byte
	var all sync.WaitGroup
	for _, name := range []byte("abc") {
		all.Go(func() {
			for range 4 {
				mu.Lock()
				order = append(order, name)
				time.Sleep(2 * time.Millisecond)
				mu.Unlock()
			}
		})
	}
	all.Wait()
	return string(order)
}

func TestAppSleepsUnderAMutex(t *testing.T) {
	if !runtimeseed.CanIdleMutexes() {
		t.Skip("here a mutex stops virtual time")
	}
	line := withApp(t)
	s, again := start(t, line, SessionOptions{}), start(t, line, SessionOptions{})
	for _, s := range []*Session{s, again} {
		do(t, s, "run until leader", `write n1 apply "lock" wait`, `write n1 apply "contend" wait`, "advance 11s")
	}
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" || race.Enabled {
		return
	}
	if s.Digest() != again.Digest() {
		t.Errorf("got the digests %v and %v", s.Digest(), again.Digest())
	}
	// Each wait is longer than 1 ms in virtual time only. On the real clock, a goroutine would keep the mutex for all its turns.
	s.Close()
	if order := s.stderr.String(); !strings.Contains(order, "order ") || regexp.MustCompile("aaaa|bbbb|cccc").MatchString(order) {
		t.Errorf("got %q, expected the goroutines to take turns", order)
	}
}
