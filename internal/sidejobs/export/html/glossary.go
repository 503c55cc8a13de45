package html

import (
	"fmt"
	"slices"

	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
)

// Limits of the glossary. A recording can bring any number of kinds.
const (
	kindsMax  = 48
	statesMax = 20
	docsMax   = 100_000 // bytes of all explanations
)

// kindEntry explains a kind of machine and its states, in the words of the recording.
type kindEntry struct {
	stateEntry
	States []stateEntry
}

type stateEntry struct{ ID, Name, Doc string }

// kinds returns the kinds in the glossary.
func (b *pageBuilder) kinds() []*replay.Kind {
	used := slices.DeleteFunc(slices.Clone(b.t.Kinds()), func(k *replay.Kind) bool { return k.Machines() == 0 })
	return atMost(kindsMax, used)
}

// glossary also fills b.kindIDs.
func (b *pageBuilder) glossary() (all []kindEntry) {
	b.kindIDs = make(map[string]string)
	room := docsMax
	doc := func(text string) string {
		text = clean(text)
		if room -= len(text); room < 0 {
			return "…"
		}
		return text
	}
	for i, k := range b.kinds() {
		b.kindIDs[k.Name()] = fmt.Sprint("k", i)
		entry := kindEntry{stateEntry: stateEntry{b.kindIDs[k.Name()], cleanLabel(k.Name()), doc(k.Doc())}}
		for s, spec := range atMost(statesMax, k.States()) {
			entry.States = append(entry.States, stateEntry{b.stateID(k, sm.State(s)), cleanLabel(states.Name(k, sm.State(s))), doc(spec.Doc)})
		}
		all = append(all, entry)
	}
	return all
}

// stateID returns the id of a state in the glossary, or "".
func (b *pageBuilder) stateID(k *replay.Kind, s sm.State) string {
	if b.kindIDs[k.Name()] == "" || int(s) >= min(len(k.States()), statesMax) {
		return ""
	}
	return fmt.Sprint(b.kindIDs[k.Name()], "s", int(s))
}
