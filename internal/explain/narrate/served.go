package narrate

import (
	"cmp"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// servedDocs replace the docs of an exec's states, which describe a write of the built-in store.
var servedDocs = map[string]string{
	catalog.Start:    "The node has the client's request, and runs the app's handler (App.Serve).",
	catalog.Executed: "The handler has a command for raft.",
	catalog.Proposed: "The handler has called Raft.Apply, and the client waits for its answer.",
	catalog.Done:     "The handler has returned an answer.",
	catalog.Failed:   "The handler has returned an error, or the connection broke. The client cannot know whether its request has taken effect.",
}

// stateMeaning returns what a state of a machine means, or "".
func stateMeaning(m replay.MachineView, state sm.State) string {
	states := m.Kind().States()
	switch {
	case int(state) >= len(states):
		return ""
	case facts.IsServed(m):
		return servedDocs[states[state].Name]
	}
	return states[state].Doc
}

// answerWords says what a handler has returned: `answers "50"`.
func answerWords(call replay.MachineView) string {
	return "answers " + cmp.Or(clipLabel(call.Text(catalog.AttrResult)), "ok")
}

// comparison says how a handler's answer compares with that of a single server. It is empty until that is known.
func comparison(call replay.MachineView) string {
	if b, ok := catalog.ParseBroken(call.Text(catalog.AttrBroken)); ok {
		return "This breaks the invariant " + b.Rule + ": " + b.Sentence + "."
	}
	if why := call.Text(catalog.AttrUnchecked); why != "" {
		return "The answer is not checked, because " + why + "."
	}
	if call.Number(catalog.AttrChecked) > 0 {
		return "A single server gives the same answer."
	}
	return ""
}
