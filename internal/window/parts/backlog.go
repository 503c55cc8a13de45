package parts

import (
	"raftscope/replay"
	"raftscope/sm"
)

// Backlog has machines with a value each, until that is final. So a machine that crosses a border counts once. The zero value is ready.
type Backlog[T any] struct{ open []waiting[T] }

type waiting[T any] struct {
	id    sm.ID
	value T
}

// Add adds a machine with its value so far.
func (b *Backlog[T]) Add(m *replay.Machine, value T) {
	b.open = append(b.open, waiting[T]{m.ID(), value})
}

// AddAll adds machines with the zero value.
func (b *Backlog[T]) AddAll(all []*replay.Machine) {
	var zero T
	for _, m := range all {
		b.Add(m, zero)
	}
}

// Settle updates each value for the end of a part, and hands the final ones to take. All are final in the last part, and so are
// those of the machines that the part has forgotten.
func (b *Backlog[T]) Settle(p Part, update func(m replay.MachineView, value *T) (final bool), take func(T)) {
	var left []waiting[T]
	for i := range b.open {
		w := &b.open[i]
		if m := p.Machine(w.id); !m.Known() || update(m, &w.value) || p.Last {
			take(w.value)
		} else {
			left = append(left, *w)
		}
	}
	b.open = left
}
