package peek

import (
	"reflect"
	"sync"
	"time"

	"raftscope/engine/internal/runtimeseed"
)

// selectCases has the cases of the select in which a goroutine is parked, as far as they have names.
type selectCases struct {
	receives, sends []string
	timer           time.Duration // until the first one fires; zero without one
}

// parkedSelects has the cases of goroutines, by their IDs. A traceback only says "select". But the runtime queues the goroutine
// at each of its channels (runtime/chan.go), and these queues are at rest while all goroutines are parked.
type parkedSelects map[uint64]selectCases

// addChannels adds the goroutines that wait for a channel among the fields of a struct.
func (all parkedSelects) addChannels(in reflect.Value) {
	if in.Kind() != reflect.Struct {
		return
	}
	for f, c := range in.Fields() {
		for _, id := range queued(hchan(c), "recvq") {
			s := all[id]
			s.receives = append(s.receives, f.Name)
			all[id] = s
		}
		for _, id := range queued(hchan(c), "sendq") {
			s := all[id]
			s.sends = append(s.sends, f.Name)
			all[id] = s
		}
	}
}

// addTimers adds the goroutines that wait for a timer of the caller's bubble.
func (all parkedSelects) addTimers() {
	for timer, left := range timers {
		for _, id := range queued(hchan(field(timer, "arg")), "recvq") {
			if s := all[id]; s.timer == 0 || left < s.timer {
				s.timer = left
				all[id] = s
			}
		}
	}
}

// timers yields the pending timers of the caller's bubble, and the time until they fire.
func timers(yield func(timer reflect.Value, left time.Duration) bool) {
	heap := field(hchan(reflect.ValueOf(make(chan int))), "bubble.timers.heap")
	if heap.Kind() != reflect.Slice {
		return
	}
	for _, entry := range heap.Seq2() {
		when := field(entry, "timer.when")
		if !when.CanInt() {
			return
		}
		if left := time.Until(time.Unix(0, when.Int())); left > 0 && !yield(field(entry, "timer"), left) {
			return
		}
	}
}

// hchan returns the runtime's struct behind a channel. For anything else, it returns the zero Value.
func hchan(c reflect.Value) reflect.Value {
	if c.Kind() != reflect.Chan || hchanType() == nil {
		return reflect.Value{}
	}
	return reflect.NewAt(hchanType(), c.UnsafePointer()).Elem()
}

var hchanType = sync.OnceValue(func() reflect.Type { return runtimeseed.RuntimeType("hchan") })

// queued returns the IDs of the goroutines in a queue of an hchan.
func queued(c reflect.Value, queue string) (ids []uint64) {
	for waiter := field(c, queue+".first"); waiter.IsValid(); waiter = field(waiter, "next") {
		if id := field(waiter, "g.goid"); id.CanUint() {
			ids = append(ids, id.Uint())
		}
	}
	return ids
}
