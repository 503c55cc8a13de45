package peek

import (
	"errors"
	"reflect"
	"testing"

	"raftscope/sm/raftvar"
)

// A changed raft can lack a field, or give it another type.
func TestAnotherRaftIsNotWritten(t *testing.T) {
	type state struct{ commitIndex uint32 }
	type leader struct{ replState map[int]*state }
	r := reflect.ValueOf(&struct {
		raftState   state
		leaderState leader
		lastContact int64
	}{state{commitIndex: 1}, leader{replState: nil}, 1}).Elem()

	for _, v := range raftvar.All() {
		if _, err := setIn(r, raftvar.Field{Variable: v, Peer: "n2"}, 7); !errors.Is(err, ErrNoField) {
			t.Errorf("%s: got %v", v.Spec().Name, err)
		}
	}
	if err := expireIn(r); !errors.Is(err, ErrNoField) {
		t.Errorf("the timer: got %v", err)
	}
}
