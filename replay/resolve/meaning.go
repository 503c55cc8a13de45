package resolve

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/raftvar"
)

// Meaning is what a user may have meant by a command, instead of what it does.
type Meaning struct {
	Line    string // it has only this meaning
	Purpose string // like "use the key"
	Usual   string // a sentence on how the usual meaning differs
}

// OtherMeaning returns the second meaning of a command whose verb also has an everyday sense that fits its arguments:
// set, get and del are about a key, a debugger sets variables, and a node recovers by starting again. keyed is grammar.Line.Keyed, and
// shown is as for NodeOfVariables.
func OtherMeaning(v replay.View, c grammar.Command, keyed []grammar.Command, shown string) (m Meaning, ok bool) {
	for _, call := range keyed {
		if call.Position() == c.Position() {
			return Meaning{Line: grammar.Typed(call), Purpose: "use the key", Usual: "This is not about a key."}, true
		}
	}
	if w, ok := grammar.Plain(c).(grammar.Write); ok {
		return asAssignment(v, w, shown)
	}
	if r, ok := grammar.Plain(c).(grammar.Recover); !ok || r.Peers != nil {
		return m, false
	}
	standard, err := Command(v, c)
	if err != nil {
		return m, false
	}
	var restarts []grammar.Command
	othersRun := false
	for _, name := range v.Roster() {
		if slices.Contains(standard[0].(grammar.Recover).Nodes, name) {
			restarts = append(restarts, grammar.Restart{Node: name})
		} else if IsUp(v, name) {
			othersRun = true
		}
	}
	const usual = "Like peers.json, this replaces the log and drops all other members."
	return Meaning{Line: Line(restarts), Purpose: "rejoin the running nodes", Usual: usual}, othersRun
}

// asAssignment returns the second meaning of a write whose key is the name of one of raft's variables.
func asAssignment(v replay.View, w grammar.Write, shown string) (m Meaning, ok bool) {
	if w.Op != grammar.Set || w.Node != grammar.LeaderNode || v.Timeline().WallClock() {
		return m, false
	}

	field, isVariable := raftvar.Lookup(w.Key)
	value, err := strconv.ParseUint(w.Args[0], 10, 64)
	if !isVariable || err != nil {
		return m, false
	}

	c := grammar.CorruptRaft{Node: NodeOfVariables(v, shown), Variable: field.Variable, Peer: field.Peer, Value: value}
	return Meaning{Line: c.String(), Purpose: "set raft's variable", Usual: "A client writes this key. Raft's variable stays as it is."}, true
}

// NodeOfVariables returns the node whose variables a user means: the one on the screen, which may be "", or else the leader or the first.
func NodeOfVariables(v replay.View, shown string) string {
	return cmp.Or(append([]string{shown, v.NewestLeader()}, v.Roster()...)...)
}
