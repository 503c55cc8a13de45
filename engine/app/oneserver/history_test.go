package oneserver_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/app/oneserver"
	"raftscope/internal/testing/planted/service"
)

// play runs a history of a planted server, and returns the verdict on its last answer. The others must not be wrong. Steps are:
//
//	A asks REQUEST
//	A applies COMMAND   (or "- applies", for an entry without a call)
//	A fails             (one attempt)
//	A gets ANSWER
func play(t *testing.T, name, steps string) (last string) {
	a := service.Named(name)
	h := oneserver.New(&a, t.TempDir(), func(int64) {})
	calls, index := map[string]*oneserver.Call{}, uint64(2)
	for step := range strings.SplitSeq(steps, "; ") {
		who, rest, _ := strings.Cut(step, " ")
		switch verb, text, _ := strings.Cut(rest, " "); verb {
		case "asks":
			calls[who] = h.Begin(oneserver.Request{Data: []byte(text)}, 0)
		case "applies":
			index++
			h.Applies(&raft.Log{Index: index, Term: 2, Data: []byte(text)}, calls[who])
		case "fails":
			calls[who].AttemptFailed()
		case "gets":
			if strings.HasPrefix(last, "X") {
				t.Fatalf("before %q: %s", step, last)
			}
			var answer any = text
			if n, err := strconv.Atoi(text); err == nil {
				answer = n
			}
			v := calls[who].Returns(app.Flatten(answer))()
			if last = string(v.Unchecked); v.Wrong != nil {
				last = v.Wrong.Sentence("X")
			}
		default:
			t.Fatalf("unknown step %q", step)
		}
	}
	return last
}

func TestVerdicts(t *testing.T) {
	const (
		set5  = "A asks set k 5; A applies set k 5; "
		twice = "A asks add k 5; A applies add k 5; A fails; A applies add k 5; "
		right = ""
		stale = "X answers 0, but a single server answers 5. The handler has read the state from before entry 2/3"
	)
	for i, c := range []struct{ app, steps, want string }{
		{"barrier", set5 + "A gets 5; B asks get k; B gets 5", right},
		{"barrier", set5 + "A gets 5; B asks get k; B gets 0", stale},
		{"barrier", set5 + "B asks get k; A gets 5; B gets 0", right}, // they overlap
		{"barrier", set5 + "B asks get k; B gets 0", right},           // no client knows of the write
		{"barrier", set5 + "B asks get k; B gets 5; C asks get k; C gets 0", stale},
		{"barrier", set5 + "A gets 5; B asks get k; B gets 7", "X answers 7, but a single server answers 5"},
		{"log-read", set5 + "A gets 5; B asks get k; B gets 5", right}, // a read need not go through the log
		{"stale-on-purpose", set5 + "A gets 5; B asks get k; B gets 0", right},
		{"stale-on-purpose", set5 + "A gets 5; B asks get k; B gets 7", "X answers 7, but a single server answers 5"},
		{"barrier", "A asks set k 5; A gets 5", "X answers 5 while its write is not applied, but a single server applies it and answers 5"},
		{"barrier", "A asks set k 5; - applies set k 5; A gets 5", string(oneserver.Unowned)},
		{"barrier", "A asks set k 5; - applies set k 5; A gets 5; B asks get k; B gets 0", stale},
		{"barrier", twice + "A gets 10", "X answers 10, but a single server answers 5. The request was applied 2 times"},
		{"barrier", twice + "A gets 5; B asks get k; B gets 10",
			"X answers 10, but a single server answers 5. Entry 2/3 has repeated a request, or was made from an old state"},
		{"barrier", set5 + "A fails; - applies set k 6; A applies set k 5; A gets 5; B asks get k; B gets 5", right},
		{"mutex", set5 + "B asks add k 1; B applies set k 1; B gets 1",
			"X answers 1, but a single server answers 6. The handler has read the state from before entry 2/3"},
		{"swap-loop", set5 + "B asks add k 1; B applies swap k 1; B applies swap k 6 0 5; B gets 6; C asks get k; C gets 6", right},
		{"stamped-command", "A asks set k 5; A applies stamp k 5 0 100; A gets 105; B asks get k; B gets 105", right},
		{"index-in-answer", "- applies get k; A asks set k 5; A applies set k 5; A gets 4", right},
		{"two-entries", "A asks set k 5; A applies add k0 1; A applies set k 5; A gets 5", string(oneserver.Several)},
	} {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				if got := play(t, c.app, c.steps); got != c.want {
					t.Errorf("%s: %s\n got %q\nwant %q", c.app, c.steps, got, c.want)
				}
			})
		})
	}
}

func TestNothingIsCheckedAfterStop(t *testing.T) {
	a := service.Named("barrier")
	h := oneserver.New(&a, t.TempDir(), func(int64) {})
	c := h.Begin(oneserver.Request{Data: []byte("get k")}, 0)
	h.Stop(oneserver.Replaced)
	if v := c.Returns(app.Flatten(7))(); v != (oneserver.Verdict{Unchecked: oneserver.Replaced}) {
		t.Errorf("got %+v", v)
	}
}
