package app

import (
	"fmt"
	"reflect"

	"github.com/hashicorp/raft"
)

// Comparable fails if the state of a node's state machine cannot be compared with that of the current release.
// Fields of different types may have the same meaning under other names, or the reverse.
func (t *Twin) Comparable(fsm raft.FSM, r Release) error {
	if r == Current || t.app.State != nil || reflect.TypeOf(fsm) == reflect.TypeOf(t.own.FSM) {
		return nil
	}
	return fmt.Errorf("App.Old returns a %T, but App.New a %T. Set App.State to a function that returns the data of both in the same form", fsm, t.own.FSM)
}
