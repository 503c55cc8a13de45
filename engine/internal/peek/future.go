package peek

import (
	"reflect"
	"sync"
	"unsafe"

	"github.com/hashicorp/raft"
)

// Future is the future of a Raft.Apply or Raft.Barrier. Its type is private (future.go, logFuture).
type Future struct{ v reflect.Value }

// futureType returns nil for a raft that has no such type.
var futureType = sync.OnceValue(func() reflect.Type {
	queue, ok := reflect.TypeFor[raft.Raft]().FieldByName("applyCh")
	if !ok {
		return nil
	}
	t := queue.Type.Elem().Elem()
	for name, want := range map[string]reflect.Type{
		"log": reflect.TypeFor[raft.Log](), "errCh": reflect.TypeFor[chan error](), "err": reflect.TypeFor[error](), "responded": reflect.TypeFor[bool](),
	} {
		if f, ok := t.FieldByName(name); !ok || f.Type != want {
			return nil
		}
	}
	return t
})

// HasFutures reports whether FutureOf works with this raft.
func HasFutures() bool { return futureType() != nil }

// SeesFutures reports whether FutureOf and Waiters work with this raft and this runtime.
func SeesFutures() bool { return HasFutures() && hchanType() != nil }

// FutureOf returns the future that contains an entry. Only dispatchLogs passes such entries to a store.
func FutureOf(log *raft.Log) Future {
	f, _ := futureType().FieldByName("log")
	return Future{reflect.NewAt(futureType(), unsafe.Add(unsafe.Pointer(log), -int(f.Offset))).Elem()}
}

// Waiters returns the pprof labels of the goroutines that are parked in the future's method Error.
func (f Future) Waiters() (labels []unsafe.Pointer) {
	for waiter := field(hchan(f.v.FieldByName("errCh")), "recvq.first"); waiter.IsValid(); waiter = field(waiter, "next") {
		if l := field(waiter, "g.labels"); l.Kind() == reflect.UnsafePointer {
			labels = append(labels, l.UnsafePointer())
		}
	}
	return labels
}

// Result returns what Error has returned to a waiter. Only one goroutine runs at a time, so there is no data race.
//
//go:norace
func (f Future) Result() (answered bool, err error) {
	if !*(*bool)(f.address("responded")) || f.v.FieldByName("errCh").Len() > 0 {
		return false, nil
	}
	return true, *(*error)(f.address("err"))
}

// Index returns that of its entry.
func (f Future) Index() uint64 { return field(f.v, "log.Index").Uint() }

// IsOpen reports whether raft still owes an answer. A leader's no-op gets none. An outdated true does no harm.
//
//go:norace
func (f Future) IsOpen() bool {
	return *(*chan error)(f.address("errCh")) != nil && !*(*bool)(f.address("responded"))
}

// Fail answers an open future in raft's place. Call it on the goroutine on which raft would.
//
//go:norace
func (f Future) Fail(err error) {
	if f.IsOpen() {
		*(*bool)(f.address("responded")) = true
		answer := *(*chan error)(f.address("errCh"))
		answer <- err
		close(answer)
	}
}

// address names the embedded struct, because the search for a promoted field makes a map, which draws a random number.
func (f Future) address(name string) unsafe.Pointer {
	return f.v.FieldByName("deferError").FieldByName(name).Addr().UnsafePointer()
}

// HasQueuedApplies reports whether a call of Apply or Barrier waits for raft's main goroutine.
func HasQueuedApplies(r *raft.Raft) bool {
	queue := reflect.ValueOf(r).Elem().FieldByName("applyCh")
	return queue.Len() > 0 || field(hchan(queue), "sendq.first").IsValid()
}
