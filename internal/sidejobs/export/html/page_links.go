package html

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
)

// machineRef refers to a machine. All references to the same machine share one, because it is only known at the end if a tree has it.
type machineRef struct {
	Name   string // exec#12
	Anchor string // exec-12; empty if no tree has the machine
	id     sm.ID
}

// labeledRef is a reference in other words.
type labeledRef struct {
	*machineRef
	Text string
}

func (b *pageBuilder) ref(m *replay.Machine) *machineRef {
	if b.refs[m.ID()] == nil {
		b.refs[m.ID()] = &machineRef{Name: cleanLabel(m.Name()), Anchor: anchor(m), id: m.ID()}
	}
	return b.refs[m.ID()]
}

// anchor returns the id of a machine's row. Only these ids end in a hyphen and a number, so no kind can take the id of something else.
func anchor(m *replay.Machine) string {
	kind := strings.Map(func(r rune) rune {
		if 'a' <= r && r <= 'z' || '0' <= r && r <= '9' || r == '-' {
			return r
		}
		return '_'
	}, human.Clip(m.Kind().Name(), nameMax))
	return fmt.Sprintf("%s-%d", kind, m.ID())
}

// place decides which row has the anchor of a machine: the root of its own tree, or else its first row. It removes the anchors of
// machines without a row, and returns how many machines have one.
func (b *pageBuilder) place(groups []*treeGroup) int {
	placed := make(map[*machineRef]bool)
	var trees []*machineTree
	for _, g := range groups {
		trees = append(trees, g.Trees...)
	}
	for _, t := range trees {
		placed[t.Ref], t.Root.HasID = true, false
	}
	var visit func(*treeRow)
	visit = func(parent *treeRow) {
		for _, r := range parent.Children {
			r.HasID = !placed[r.Ref]
			placed[r.Ref] = true
			visit(r)
		}
	}
	for _, t := range trees {
		visit(t.Root)
	}
	for _, r := range b.refs {
		if !placed[r] {
			r.Anchor = ""
		}
	}
	return len(placed)
}
