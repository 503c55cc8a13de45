package main

import (
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/kv"
)

// slowFSM is a state machine that follows the node's rules for the kind fsm.
type slowFSM struct {
	*kv.Store
	rules *disk
	late  time.Duration // how much too long it has slept so far
}

// Apply implements raft.FSM. Every sleep takes a little too long, and over a queue of entries that would add up. So the
// next one is shorter.
func (f *slowFSM) Apply(log *raft.Log) any {
	if takes, _ := f.rules.apply("fsm"); takes > 0 {
		start := time.Now()
		time.Sleep(takes - f.late)
		f.late += time.Since(start) - takes
	}
	return f.Store.Apply(log)
}
