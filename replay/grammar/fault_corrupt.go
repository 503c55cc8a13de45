package grammar

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/replay/cond/words"
	"raftscope/sm/raftvar"
)

// CorruptRaft sets one variable in the memory of a running raft.
type CorruptRaft struct {
	Pos
	Node     string
	Variable raftvar.Variable
	Peer     string // see raftvar.Field
	Value    uint64
}

// Field returns what the command sets.
func (c CorruptRaft) Field() raftvar.Field { return raftvar.Field{Variable: c.Variable, Peer: c.Peer} }

// String returns the command as text.
func (c CorruptRaft) String() string {
	return "corrupt raft " + c.Node + " " + c.Field().String() + "=" + strconv.FormatUint(c.Value, 10)
}

// corrupt reads raft NODE NAME=VALUE, or a fault of applies.
func (r *Reader) corrupt() Command {
	if !r.Word("raft", "NODE NAME=VALUE: set one of raft's variables") {
		return fault(Corrupt)(r)
	}

	node := r.Node()
	r.Cursor = r.Split("=")
	field := r.settableField(node)
	if r.Err != nil {
		return CorruptRaft{}
	}

	if equals := r.Take(); !equals.Is("=") {
		r.Fail(equals, "= and the new value")
	}
	value := r.Uint("a number", field.Variable.Spec().Min, raftvar.Max)
	return CorruptRaft{Pos: r.At, Node: node, Variable: field.Variable, Peer: field.Peer, Value: value}
}

// settableField reads the name of one of a node's variables.
func (r *Reader) settableField(node string) raftvar.Field {
	if r.Err != nil {
		return raftvar.Field{}
	}

	w := r.Take()
	field, known := raftvar.Lookup(w.Text)
	if !known || w.Quoted {
		r.unknownField(w, node)
		return raftvar.Field{}
	}

	if field.Variable.PerPeer() {
		key := wordPart(field.Peer, w.Column+strings.Index(w.Text, "[")+1)
		inBrackets := Reader{Cursor: words.NewCursor(r.Line(), []words.Word{key}, key.Column), script: r.script}
		field.Peer = inBrackets.otherNode(noPeersOf(field.Variable, node)...)
		r.Err = inBrackets.Err
	}
	return field
}

// noPeersOf returns the nodes for which a leader never has a variable. It counts its own copy, but sends itself nothing.
func noPeersOf(v raftvar.Variable, leader string) []string {
	if v == raftvar.NextIndex {
		return []string{leader}
	}
	return nil
}

// unknownField offers a node's variables in place of a word, and fails.
func (r *Reader) unknownField(w words.Word, node string) {
	var names []string
	for _, v := range raftvar.All() {
		names = append(names, v.Spec().Name)

		peers := []string{""}
		if v.PerPeer() {
			peers = r.script.scope.Nodes
		}
		for _, peer := range peers {
			if !slices.Contains(noPeersOf(v, node), peer) {
				r.suggest(w, raftvar.Field{Variable: v, Peer: peer}.String()+"=", v.Spec().Rule)
			}
		}
	}
	r.Fail(w, "a variable that can be set: "+words.OneOf(names))
}
