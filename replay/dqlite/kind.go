package dqlite

import (
	"slices"
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// inferredMax is the largest number of inferred states, of all kinds together.
const inferredMax = 256

// traceKind is a kind of machine in a trace.
type traceKind struct {
	spec    sm.KindSpec
	known   bool // package catalog has it, so moves can break its rules
	allowed [sm.StatesMax]uint64
	seen    [sm.StatesMax]uint64 // moves in the trace
	born    uint64               // states in which a machine was born
}

// traceKinds has the kinds that occur in a trace, in the order in which they occur.
type traceKinds struct {
	all      []*traceKind
	byName   map[string]*traceKind
	inferred int // states
}

// find returns the kind of a name and the number of its state. If they are unknown, it infers them. It returns false if
// there are too many, or if a derived kind has the name.
func (ks *traceKinds) find(name, state string) (*traceKind, sm.State, bool) {
	k := ks.byName[name]
	if k == nil {
		if name == catalog.Node.Name() || name == catalog.AppendRPC.Name() {
			return nil, 0, false
		}
		k = &traceKind{spec: sm.KindSpec{Name: name, Doc: "Inferred from a trace of dqlite: raftscope does not know this operation."}}
	}
	if k.index(state) < 0 {
		k.learn(modelOf(name, state))
	}
	if k.index(state) < 0 {
		if ks.inferred == inferredMax || len(k.spec.States) == sm.StatesMax {
			return nil, 0, false
		}
		ks.inferred++
		k.spec.States = append(k.spec.States, sm.StateSpec{Name: state, Doc: "Inferred from a trace of dqlite."})
	}
	if ks.byName[name] == nil {
		ks.byName[name] = k
		ks.all = append(ks.all, k)
	}
	return k, sm.State(k.index(state)), true
}

func (k *traceKind) index(state string) int {
	return slices.IndexFunc(k.spec.States, func(s sm.StateSpec) bool { return s.Name == state })
}

// learn adds the states of a kind in package catalog, if it is not nil and there is room. Two kinds there are named exec, of
// different versions of dqlite. If traces of both are imported together, they become one.
func (k *traceKind) learn(model *sm.Kind) {
	if model == nil || len(k.spec.States)+model.Len() > sm.StatesMax {
		return
	}
	if !k.known {
		k.known, k.spec = true, model.Spec()
	}
	for _, s := range model.States() {
		at := k.index(s.Name)
		if at < 0 {
			at = len(k.spec.States)
			k.spec.States = append(k.spec.States, s)
		}
		for _, next := range s.Next {
			if !slices.Contains(k.spec.States[at].Next, next) {
				k.spec.States[at].Next = append(k.spec.States[at].Next, next)
			}
		}
	}
	for i, s := range k.spec.States {
		for _, next := range s.Next {
			k.allowed[i] |= 1 << k.index(next)
		}
	}
}

// modelOf returns the kind in package catalog with this name, or nil. If there are two, it is the one that has the state.
func modelOf(name, state string) (model *sm.Kind) {
	for _, k := range catalog.Dqlite() {
		if k.Name() != name {
			continue
		}
		if _, ok := k.State(state); ok {
			return k
		}
		if model == nil {
			model = k
		}
	}
	return model
}

// initial says for each kind and state in package catalog whether machines are born in it.
var initial = func() map[[2]string]bool {
	all := make(map[[2]string]bool)
	for _, k := range catalog.Dqlite() {
		for _, s := range k.States() {
			all[[2]string{k.Name(), s.Name}] = s.Flags&sm.Initial != 0
		}
	}
	return all
}()

// stageOf reports whether a machine is only in a state when it is born, or only later. For an unknown state, both are false.
func stageOf(name, state string) (first, later bool) {
	first, known := initial[[2]string{name, state}]
	return first, known && !first
}

// birth notes a birth and returns which rule it breaks, or "".
func (k *traceKind) birth(s sm.State) string {
	k.born |= 1 << s
	if k.known && k.spec.States[s].Flags&sm.Initial == 0 {
		return "born in " + k.spec.States[s].Name + ", which is not an initial state"
	}
	return ""
}

// move notes a move and returns which rule it breaks, or "". It breaks none if it only skips states, because lines get lost.
func (k *traceKind) move(from, to sm.State) (broken string, skips bool) {
	k.seen[from] |= 1 << to
	reached := k.allowed[from]
	if !k.known || reached&(1<<to) != 0 {
		return "", false
	}
	for before := uint64(0); before != reached; {
		before = reached
		for s := range k.spec.States {
			if reached&(1<<s) != 0 {
				reached |= k.allowed[s]
			}
		}
	}
	if reached&(1<<to) != 0 {
		return "", true
	}
	return "moved " + k.spec.States[from].Name + " > " + k.spec.States[to].Name + ", which is not allowed", false
}

// fails reports whether a state means that the operation has failed. In traces, only its name says so.
func (k *traceKind) fails(s sm.State) bool {
	if k.spec.States[s].Flags != 0 {
		return k.spec.States[s].Flags&sm.Failure != 0
	}
	name := strings.ToUpper(k.spec.States[s].Name)
	return name == "FAILED" || name == "FAIL" || name == "ERROR"
}

// describe returns the kind with everything that the trace shows about its inferred states.
func (k *traceKind) describe() sm.KindSpec {
	spec := k.spec
	spec.States = slices.Clone(spec.States)
	for i := range spec.States {
		s := &spec.States[i]
		if s.Flags != 0 || len(s.Next) > 0 {
			continue // package catalog knows it
		}
		if !k.known && k.born&(1<<i) != 0 {
			s.Flags |= sm.Initial
		}
		if k.seen[i] == 0 {
			s.Flags |= sm.Final
		}
		if k.fails(sm.State(i)) {
			s.Flags |= sm.Failure
		}
		for to := range spec.States {
			if k.seen[i]&(1<<to) != 0 {
				s.Next = append(s.Next, spec.States[to].Name)
			}
		}
	}
	return spec
}

// specs describes all kinds. Nodes come with messages and entries, even if the trace has none.
func (ks *traceKinds) specs(hasNodes bool) (specs []sm.KindSpec) {
	for _, k := range ks.all {
		specs = append(specs, k.describe())
	}
	if !hasNodes {
		return specs
	}
	if ks.byName[catalog.DqliteEntry.Name()] == nil {
		specs = append(specs, catalog.DqliteEntry.Spec())
	}
	return append(specs, catalog.DqliteDerived()...)
}
