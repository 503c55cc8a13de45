//go:build slow

package scenario

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

func TestCallsBeyondTheirCallersTimeout(t *testing.T) {
	tier.Slow(t)
	const text = `cluster leader=n1
run until leader; hold fsm n1
client concurrency=2 calls=2 set=1 timeout=200ms
client rate=50 calls=2 set=1 timeout=200ms
client concurrency=1 calls=1 set=1 timeout=5s
advance 1s; clear 1; advance 100ms; crash n1 n2
client concurrency=1 calls=1 get=1 retry=on timeout=200ms
advance 500ms`
	for _, events := range []int{1 << 20, 200} {
		windowtest.Tiny(t, events)
		out, _, err := runText(t, text, Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{
			"client 1: 2 calls, 2 ok, 0 errors, 0 made again, 0 still open; 2 exceeded the caller's timeout\n",
			"client 2: 2 calls, 2 ok, 0 errors, 0 made again, 0 still open\n", // it has no caller that waits
			"client 3: 1 calls, 1 ok, 0 errors, 0 made again, 0 still open\n",
			"1 still open; 1 exceeded the caller's timeout\n", // a read between two attempts
		} {
			if !strings.Contains(out, want) {
				t.Errorf("in windows of %d events, the transcript lacks %q:\n%s", events, want, out)
			}
		}
	}
}
