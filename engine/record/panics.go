package record

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"runtime"
	"sync"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/plug"
)

// panicDelayMax is how long a panic waits for the disk.
const panicDelayMax = time.Second

// raftItself is the method of a panic in raft's own code.
const raftItself = "raft"

// appCall is a call of the application's code.
type appCall struct {
	method      string
	first, last uint64 // its entries, or zero
	returned    bool
}

// guard makes a call that is about no entry. See watch.
func (l *life) guard(method string, call func()) { l.guardEntries(method, 0, 0, call) }

// guardEntries makes a call. See watch.
func (l *life) guardEntries(method string, first, last uint64, call func()) {
	s := appCall{method: method, first: first, last: last}
	defer l.watch(&s)
	call()
	s.returned = true
}

// watch is deferred before a call, and records its panic. Only a test recovers that, to read its value. The frames that raised it
// are still on the stack when it continues.
func (l *life) watch(s *appCall) {
	if s.returned || !plug.Panicking() || l.hasPanicked.Load() {
		return
	}
	if !l.server.InTest {
		l.panicked(*s, nil)
		return
	}

	value := recover()
	l.panicked(*s, value)
	panic(value)
}

// panicked records the first panic of a life. The process is about to end, so all its recorders write their files.
func (l *life) panicked(s appCall, value any) {
	record := calls.Panic{Method: s.method, First: s.first, Last: s.last}
	if l.server.InTest {
		record.Text = l.wholeOrLength(fmt.Sprint(value))
	}

	isFirst := l.hasPanicked.CompareAndSwap(false, true)
	if isFirst {
		l.lock()
		l.keep(keepAfterError)
		add(l, record)
		l.unlock()
	}

	all := reachableRecorders()
	for _, r := range all {
		r.flush()
	}
	ctx, cancel := context.WithTimeout(context.Background(), panicDelayMax)
	defer cancel()
	for _, r := range all {
		r.spool.Drain(ctx)
	}
}

// openRecorders maps each open *Recorder of the process to its bubble.
var openRecorders sync.Map

// reachableRecorders returns the open recorders that this goroutine may use. Using a channel of another bubble is a fatal error.
func reachableRecorders() (all []*Recorder) {
	own := currentBubble()
	for recorder, bubble := range openRecorders.Range {
		if bubble == own {
			all = append(all, recorder.(*Recorder))
		}
	}
	return all
}

var bubbleInStack = regexp.MustCompile(`synctest \w+ \d+`)

// currentBubble names the goroutine's bubble of testing/synctest, or returns "". Only the first line of a stack trace tells it.
func currentBubble() string {
	var head [128]byte
	state, _, _ := bytes.Cut(head[:runtime.Stack(head[:], false)], []byte("{")) // labels can have any words
	return string(bubbleInStack.Find(state))
}
