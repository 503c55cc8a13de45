package catalog

import (
	"slices"
	"strings"

	"raftscope/sm"
)

// passedAtOnce is the doc of a state that only takes time in a simulation.
const passedAtOnce = "On a real server, this state takes no time."

// serverDocs replace the docs that describe raftscope's own nodes. The key is a kind, or a kind and a state.
var serverDocs = map[string]string{
	"exec": "A client's write: one call of Raft.Apply. With the attribute inferred, the application did not report the call. " +
		"Then the write begins when the leader stores its entry, and its answer is derived from what raft does next.",
	"exec start":    "The application has a command for raft. " + passedAtOnce,
	"exec executed": "The command is ready for raft. " + passedAtOnce,
	"exec FAILED": "Raft reported an error. If the node was not the leader (ErrNotLeader), nothing was stored. " +
		"After other errors, the next leader may still commit the entry, if a node has it.",
	"entry APPLIED":          "The entry's change is in this node's data. Every node applies the same entries in the same order.",
	"append pending":         "The store has the entries. " + passedAtOnce,
	"truncate await-barrier": "The store has the range to delete. " + passedAtOnce,
	"node": "One life of a server, or a part of it that is recorded without a gap, with raft's role as its state (Raft.State). " +
		"Its disk survives a crash, its memory does not.",
	"node CRASHED": "The process ended without a shutdown. Its last moments are not recorded, so its disk may have more than you see.",
}

// onServers returns a kind with docs that are true for real servers.
func onServers(spec sm.KindSpec) sm.KindSpec {
	return withDocs(spec, func(key, usual string) string {
		if doc, ok := serverDocs[key]; ok {
			return doc
		}
		usual = strings.Replace(usual, rpcReal, " If the receiver did not record it, the next known state is the result of the call.", 1)
		return withoutSentences(usual, "simulated", "the store really")
	})
}

// WallSpecs is Specs for the embedded cluster on the wall clock. Its disks and state machines take real time.
func WallSpecs() []sm.KindSpec {
	specs := Specs()
	for i := range specs {
		specs[i] = withDocs(specs[i], func(_, usual string) string {
			return withoutSentences(usual, "takes is simulated", "took is simulated", "the store really")
		})
	}
	return specs
}

// withDocs returns a kind with other docs. doc gets the name of the kind, or that and the name of a state.
func withDocs(spec sm.KindSpec, doc func(key, usual string) string) sm.KindSpec {
	spec.Doc, spec.States = doc(spec.Name, spec.Doc), slices.Clone(spec.States)
	for i := range spec.States {
		s := &spec.States[i]
		s.Doc = doc(spec.Name+" "+s.Name, s.Doc)
	}
	return spec
}

// withoutSentences removes the sentences that have one of some phrases.
func withoutSentences(doc string, phrases ...string) string {
	kept := slices.DeleteFunc(strings.SplitAfter(doc, ". "), func(sentence string) bool {
		return slices.ContainsFunc(phrases, func(p string) bool { return strings.Contains(sentence, p) })
	})
	return strings.TrimSpace(strings.Join(kept, ""))
}
