package grammar

import (
	"slices"
	"sync"

	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Kinds returns all kinds of machines with their states. The caller must not change the states.
func Kinds() []cond.Kind { return slices.Clone(kinds()) }

// kinds is built once, because every parsed line needs it.
var kinds = sync.OnceValue(func() []cond.Kind {
	var all []cond.Kind
	for _, k := range catalog.All() {
		kind := cond.Kind{Name: k.Name()}
		for s := range k.Len() {
			kind.States = append(kind.States, k.StateName(sm.State(s)))
		}
		all = append(all, kind)
	}
	return all
})

// MessageKinds returns the kinds of messages that rules can select.
func MessageKinds() []string { return catalog.KindNames(catalog.MessageKinds()) }

// DiskKinds returns the kinds of disk operations that rules can select.
func DiskKinds() []string { return catalog.KindNames(catalog.DiskKinds()) }
