package replay

import (
	"strconv"

	"raftscope/sm/catalog"
)

const blockMachines = 256

// fromBlock returns room for a machine or a key. They come from blocks, to save allocations.
func fromBlock[T any](free *[]T) *T {
	if len(*free) == 0 {
		*free = make([]T, blockMachines)
	}
	room := &(*free)[0]
	*free = (*free)[1:]
	return room
}

func (t *Timeline) newKey(p catalog.Position) *machineKey {
	k := fromBlock(&t.keys)
	k.Position = p
	return k
}

// register adds a new machine to the indexes that questions use.
func (t *Timeline) register(m *Machine, event uint32) {
	if t.Traced() {
		t.addTracedNodes(m, event)
	}
	//raftscope:covers clientCallKind replicatingKind
	switch m.model() {
	case catalog.Exec:
		t.registerClient(m, event, &t.lastExecs)
	case catalog.DqliteExec, catalog.DqliteNewExec: // they have no ordinals
		set(&t.lastExecs, event, m)
	case catalog.Read:
		t.registerClient(m, event, &t.lastReads)
	case catalog.Node:
		set(&m.life.machines, event, m)
	case catalog.AppendRPC, catalog.InstallRPC:
		if to := t.replicationTo(m); to != nil {
			push(&to.requests, m)
		}
	case catalog.Restore:
		if p, ok := catalog.ParsePosition(m.subject); ok {
			m.key = t.newKey(p)
		}
	case catalog.FSMApply:
		if p, ok := catalog.ParsePosition(m.subject); ok {
			m.key = t.newKey(p)
			t.fsmApplies.add(m)
			m.life.commit(event, p.Index)
		}
	case catalog.Entry, catalog.DqliteEntry:
		if p, ok := catalog.ParsePosition(m.subject); ok {
			m.key = t.newKey(p)
			if t.Records().InferredState && len(m.life.log.now) == 0 {
				m.life.beginsAt(p.Index, event)
			}
			m.life.entryBorn(m, event)
			t.entries.add(m)
			t.noteTwin(m)
		}
	}
	m.life.noteRead(m, event)
}

// registerClient adds a client's request, whose subject is its ordinal.
func (t *Timeline) registerClient(m *Machine, event uint32, lasts *appendList[valueStep[*Machine]]) {
	n, err := strconv.ParseUint(m.subject, 10, 64)
	if err != nil {
		return
	}
	m.key = t.newKey(catalog.Position{Index: n})
	t.clients.add(m)
	if last, ok := lastItem(lasts); !ok || n >= last.value.key.Index {
		set(lasts, event, m)
	}
}
