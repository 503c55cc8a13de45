package frames

import (
	"raftscope/internal/base/human"
	"raftscope/recorder/wire"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Clean returns s without characters that could control a terminal, or make a line read as something else.
func Clean(s string) string { return human.Clean(s) }

func cleanHeader(h *wire.Header) {
	cleaned := make(map[string]string, len(h.Versions))
	for name, version := range h.Versions {
		cleaned[Clean(name)] = Clean(version)
	}
	h.Versions, h.Payload = cleaned, Clean(h.Payload)
}

// cleanKinds also gives states of older recordings the names that they have today.
func cleanKinds(kinds []sm.KindSpec) {
	for i := range kinds {
		k := &kinds[i]
		k.Name, k.Doc = Clean(k.Name), Clean(k.Doc)
		name := func(state string) string { return catalog.CurrentName(k.Name, Clean(state)) }
		for j := range k.States {
			s := &k.States[j]
			s.Name, s.Doc, s.Unreached = name(s.Name), Clean(s.Doc), Clean(s.Unreached)
			for n := range s.Next {
				s.Next[n] = name(s.Next[n])
			}
		}
	}
}
