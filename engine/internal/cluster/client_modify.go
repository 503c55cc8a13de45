package cluster

import (
	"fmt"

	"raftscope/engine/kv"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// readModifyWrite runs a write that depends on the old value. To read the right value, it waits for
// its turn and for all earlier writes of the key. No virtual time passes between reading the value
// and proposing the new one, so no other write can get in between. On the wall clock, a lock ensures that.
func (c *call) readModifyWrite(cmd grammar.Write) {
	l := c.life
	select {
	case l.clientLocks.serial <- struct{}{}:
	default:
		c.machine.Move(catalog.ExecQueued)
		select {
		case l.clientLocks.serial <- struct{}{}:
		case <-l.dead:
			c.fail(errConnection, catalog.StoredNever)
			return
		}
	}
	defer func() { <-l.clientLocks.serial }()
	l.clientLocks.modifying.lock(cmd.Key)
	defer l.clientLocks.modifying.unlock()
	if err := c.awaitFSM(cmd.Key); err != nil {
		c.fail(err, catalog.StoredNever)
		return
	}
	old, exists := l.store.Get(cmd.Key)
	value, err := modify(cmd, old, exists)
	if err != nil {
		c.value, c.exists = old, exists
		c.fail(err, catalog.StoredNever)
		return
	}
	c.propose(kv.WriteSet{Op: kv.OpSet, Key: cmd.Key, Value: value})
}

// awaitFSM waits until the state machine has applied all earlier writes of the key. It is enough
// that no blind write is unfinished and that the log up to a barrier is applied: other writes of
// this kind wait for their turn. Under steady load, the whole log is never applied.
func (c *call) awaitFSM(key string) error {
	l := c.life
	wait := func() {
		if c.machine.State() != catalog.ExecAwaitFSM {
			c.machine.Move(catalog.ExecAwaitFSM)
		}
	}
	var term uint64 // of the last barrier
	for {
		n, changed := l.clientLocks.pending(key)
		if n > 0 {
			wait()
			select {
			case <-changed:
				continue
			case <-l.dead:
				return errConnection
			}
		}
		r, ok := l.running()
		if !ok {
			return errConnection
		}
		if term > 0 && term == currentTerm(r) || l.hasApplied(r.LastIndex()) {
			return nil
		}
		wait()
		began := currentTerm(r) // a new leader's log can contain other entries
		if err := c.barrier(); err != nil {
			return err
		}
		term = began
	}
}

// modify returns the new value.
func modify(cmd grammar.Write, old string, exists bool) (string, error) {
	switch cmd.Op {
	case grammar.Incr:
		sum, err := kv.Add(old, exists, addend(cmd))
		if err != nil {
			return "", fmt.Errorf("incr %s: %w", kv.Show(cmd.Key), err)
		}
		return sum, nil
	case grammar.CAS:
		if !exists || old != cmd.Args[0] {
			return "", fmt.Errorf("cas %s: %w: it is %s", kv.Show(cmd.Key), errCompare, kv.Show(old))
		}
		return cmd.Args[1], nil
	default:
		if len(old)+len(cmd.Args[0]) > grammar.ValueBytesMax {
			return "", fmt.Errorf("append to %s: %w", kv.Show(cmd.Key), errValueTooBig)
		}
		return old + cmd.Args[0], nil
	}
}

// addend returns the number that an incr or an add adds.
func addend(cmd grammar.Write) string {
	if len(cmd.Args) == 0 {
		return "1"
	}
	return cmd.Args[0]
}
