package peek

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
	"unsafe"

	"github.com/hashicorp/raft"

	"raftscope/sm/raftvar"
)

// The functions in this file change a raft whose goroutines are all parked. They use reflection, which can draw random numbers.

// Why a raft cannot be changed.
var (
	ErrNoField = errors.New("this raft has no such field")
	errNoPeer  = errors.New("raft has no such peer")
	ErrBusy    = errors.New("raft's main goroutine is busy")
)

// Set gives a variable a new value, and returns the old one. It wakes no goroutine. It fails with ErrNoField or errNoPeer.
func Set(r *raft.Raft, f raftvar.Field, value uint64) (old uint64, err error) {
	return setIn(reflect.ValueOf(r).Elem(), f, value)
}

func setIn(r reflect.Value, f raftvar.Field, value uint64) (old uint64, err error) {
	path, inElement, isInMap := strings.Cut(f.Variable.Spec().Path, raftvar.AnyPeer)
	v := field(r, path)
	if !isInMap {
		return setNumber(v, value)
	}

	peer := raft.ServerID(f.Peer)
	if v.Kind() != reflect.Map || v.Type().Key() != reflect.TypeOf(peer) {
		return 0, ErrNoField
	}
	element := reflect.Indirect(v.MapIndex(reflect.ValueOf(peer)))
	if !element.IsValid() {
		return 0, errNoPeer
	}
	if inElement != "" {
		return setNumber(field(element, strings.TrimPrefix(inElement, ".")), value)
	}

	owner, _, _ := strings.CutLast(path, ".")
	lock := pointerTo[sync.Mutex](field(r, owner+".Mutex")) // only the race detector needs it
	numbers := pointerTo[map[raft.ServerID]uint64](v)
	if lock == nil || numbers == nil {
		return 0, ErrNoField
	}
	lock.Lock()
	defer lock.Unlock()
	(*numbers)[peer] = value
	return element.Uint(), nil
}

func setNumber(v reflect.Value, value uint64) (old uint64, err error) {
	number := pointerTo[uint64](v)
	if number == nil {
		return 0, ErrNoField
	}
	return swap(number, value), nil
}

// Expire makes the heartbeat timer of a follower expire. Raft forgets its last contact, and gets the signal with which ReloadConfig
// makes it check that (raft.go, runFollower). After ErrNoField or ErrBusy, nothing has changed.
func Expire(r *raft.Raft) error { return expireIn(reflect.ValueOf(r).Elem()) }

func expireIn(r reflect.Value) error {
	contact := pointerTo[time.Time](field(r, "lastContact"))
	notify := pointerTo[chan struct{}](field(r, "followerNotifyCh"))
	if contact == nil || notify == nil || cap(*notify) != 1 {
		return ErrNoField
	}
	if len(*notify) > 0 {
		return ErrBusy
	}

	// A signal only stays in the buffer if nobody waits for it. The request that raft is handling would then renew the contact first.
	last := swap(contact, time.Time{})
	*notify <- struct{}{}
	if len(*notify) > 0 {
		<-*notify
		swap(contact, last)
		return ErrBusy
	}

	// A heartbeat makes a node a follower without waking it. The first signal then only ends the loop of its former role.
	select {
	case *notify <- struct{}{}:
	default:
	}
	return nil
}

// ExpireElection makes the election timer of a candidate expire. That timer is a local variable of runCandidate, so it is
// found by the goroutine that also waits for followerNotifyCh. After ErrNoField or ErrBusy, nothing has changed.
func ExpireElection(r *raft.Raft) error {
	notify := hchan(field(reflect.ValueOf(r).Elem(), "followerNotifyCh"))
	if !notify.IsValid() {
		return ErrNoField
	}
	main := queued(notify, "recvq")
	if len(main) == 0 {
		return ErrBusy
	}

	for timer := range timers {
		c := field(timer, "arg")
		if slices.Equal(queued(hchan(c), "recvq"), main) {
			address := c.UnsafePointer() // reflection does not send on a private channel
			*(*chan time.Time)(unsafe.Pointer(&address)) <- time.Now()
			return nil
		}
	}
	return ErrNoField
}

// pointerTo returns the address of a field, which may be private. It is nil if the field is missing or has another type.
func pointerTo[T any](v reflect.Value) *T {
	if !v.CanAddr() || v.Type() != reflect.TypeFor[T]() {
		return nil
	}
	return (*T)(v.Addr().UnsafePointer())
}

// swap writes a variable. Its users are parked, which the race detector cannot know.
//
//go:norace
func swap[T any](variable *T, value T) (old T) {
	old = *variable
	*variable = value
	return old
}
