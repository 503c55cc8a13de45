package window

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
)

// Backlog has machines with a value each, until that is final. So a machine that crosses a border counts once. The zero value is ready.
// After Settle, a copy continues on its own.
type Backlog[T any] struct {
	open  []backlogItem[T]
	added []*replay.Machine // see AddAll
}

type backlogItem[T any] struct {
	id    sm.ID
	value T
}

// Add adds a machine with its value so far.
func (b *Backlog[T]) Add(m *replay.Machine, value T) {
	b.open = append(b.open, backlogItem[T]{m.ID(), value})
}

// AddAll adds machines with the zero value, after the others. Call it once, right before Settle.
func (b *Backlog[T]) AddAll(all []*replay.Machine) { b.added = all }

// Settle updates each value for the end of a part, and hands the final ones to take. All are final in the last part, and so are
// those of the machines that the part has forgotten.
func (b *Backlog[T]) Settle(p Part, update func(m replay.MachineView, value *T) (final bool), take func(T)) {
	var left []backlogItem[T]
	var value, zero T
	settle := func(id sm.ID, m replay.MachineView) {
		if !m.Known() || update(m, &value) || p.Last {
			take(value)
		} else {
			left = append(left, backlogItem[T]{id, value})
		}
	}
	for _, w := range b.open {
		value = w.value
		settle(w.id, p.Machine(w.id))
	}
	for _, m := range b.added {
		value = zero
		settle(m.ID(), p.Of(m))
	}
	b.open, b.added = slices.Clip(left), nil
}
