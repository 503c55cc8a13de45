package inspect

import (
	"context"
	"fmt"
	"io"
	"math"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// printMachine prints the fields of a machine. It fails if there is no such machine.
func printMachine(w io.Writer, v replay.View, name cond.Ref) error {
	m := v.Find(name)
	if !m.Known() {
		return fmt.Errorf("there is no %s at this moment", name)
	}
	state := m.StateName()
	if m.Abandoned() {
		state += ", abandoned"
	}
	return Machine(v, m).print(w, Title(v, m)+between+m.Name()+" "+state)
}

// PrintNode prints the fields of a node, or of "leader". It fails if nobody leads.
func PrintNode(w io.Writer, v replay.View, node string) error {
	node, err := v.ResolveNode(node)
	if err != nil {
		return err
	}
	return Node(v, node).print(w, NodeTitle(v, node))
}

// PrintData is PrintNode for the node's keys and values. For an app, it prints the fields of all nodes.
func PrintData(ctx context.Context, w io.Writer, v replay.View, node string) error {
	if app := v.Timeline().App(); app != "" {
		var s FieldSheet
		s.states(v, math.MaxInt)
		return s.print(w, "the state of "+app+" on all nodes")
	}
	node, err := v.ResolveNode(node)
	if err != nil {
		return err
	}
	d, err := DataOf(ctx, v, node)
	if err != nil {
		return err
	}
	if d.Unknown != "" {
		return FieldSheet{}.print(w, node+"'s data is "+d.Unknown)
	}
	title := node + " has " + human.Count(len(d.Pairs), "key")
	if !v.Node(node).Up {
		title = node + " is down. It had " + human.Count(len(d.Pairs), "key")
	}
	if d.Applied > 0 {
		title += " after entry " + Number(d.Applied).String()
	}
	if d.Cut {
		title += ". Long keys and values are cut, so they are not checked against its state hash"
	} else if len(d.Pairs) > 0 && d.Hash != "" {
		title += ", checked against its state hash " + d.Hash
	}
	var s FieldSheet
	for _, p := range d.Pairs {
		s.add(Field{Value: p})
	}
	return s.print(w, title)
}

// between separates the fields of a line.
const between = "   "

func (s FieldSheet) print(w io.Writer, title string) error {
	var b strings.Builder
	b.WriteString(human.Clean(title) + "\n")
	for _, line := range s {
		if t, ok := line[0].Value.(NodeTable); ok {
			b.WriteString(t.String() + "\n")
			continue
		}
		texts := make([]string, len(line))
		for i, f := range line {
			texts[i] = human.Clean(f.String())
		}
		b.WriteString(strings.Join(texts, between) + "\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}
