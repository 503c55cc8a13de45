//go:build slow

package serverlog

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestLabelsChangeNothing(t *testing.T) {
	tier.Slow(t)
	const calls = "\nexample.com/db/store.(*fsm).Apply(0xc0, {0x1, 0x2})\n\t/src/fsm.go:12 +0x2f\n"
	for _, end := range []string{
		`]:`, `] {job: flush}:`, ` labels:{"job": "flush"}]:`, `] {"a b": "x] {y} \"z\" [running]:", c: }:`, `] {k: "[select]"}:`,
		`] {last: "panic: created by me", err: "raft: failed to contact quorum of nodes, stepping down"}:`,
		` labels:{"msg": "entering leader state", "k": "}]: [running"}]:`,
	} {
		for _, prefix := range []string{"", "Mar 09 10:00:05 box db[7]: "} {
			for _, c := range []struct{ crash, state, blamed string }{
				{"panic: nil map", "running", "store.(*fsm).Apply"},
				{"fatal error: all goroutines are asleep - deadlock!", "chan receive", ""},
			} {
				var log string
				for line := range strings.Lines(c.crash + "\n\ngoroutine 7 [" + c.state + end + calls) {
					log += prefix + line
				}
				s := storyIn(t, log)
				if !Recognize([]byte(log)) || len(s.Events) != 1 || s.Events[0].Crash.Function != c.blamed || s.Files[0].Unread != nil {
					t.Errorf("%s: got %d events, the first with %+v, and unread %v", log, len(s.Events), s.Events[0].Crash, s.Files[0].Unread)
				}
			}
		}
	}
}
