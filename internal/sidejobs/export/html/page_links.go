package html

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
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

// IsLink reports whether a part of a [linkedText] names a machine.
func (r labeledRef) IsLink() bool { return r.machineRef != nil }

// linkOn returns a link that says what a machine does, and where.
func (b *pageBuilder) linkOn(m *replay.Machine) labeledRef {
	return labeledRef{b.ref(m), b.label(m) + " on " + cleanLabel(m.Node())}
}

// linkedText is a text in parts. Those that name a machine have a reference.
type linkedText []labeledRef

var machineName = regexp.MustCompile(`\b([a-z][a-z-]*)#(\d{1,9})\b`)

// namedIn returns what some texts call by names like exec#12. A user's text can name a machine that does not exist.
func namedIn(texts ...string) (all []cond.Ref) {
	for _, text := range texts {
		for _, name := range machineName.FindAllStringSubmatch(text, -1) {
			id, _ := strconv.ParseUint(name[2], 10, 64)
			all = append(all, cond.Ref{Form: cond.ByID, Kind: name[1], ID: id})
		}
	}
	return all
}

// withLinks links the names in a clean text to the machines of the builder's view.
func (b *pageBuilder) withLinks(text string) (parts linkedText) {
	done := 0
	for _, at := range machineName.FindAllStringIndex(text, -1) {
		name := text[at[0]:at[1]]
		if m := b.rootNamed(namedIn(name)[0]); m != nil {
			parts = append(parts, labeledRef{Text: text[done:at[0]]}, labeledRef{b.ref(m), name})
			done = at[1]
		}
	}
	return append(parts, labeledRef{Text: text[done:]})
}

// rootNamed returns a machine of the builder's view that can have a tree, or nil. All that happens on a node is its effect.
func (b *pageBuilder) rootNamed(name cond.Ref) *replay.Machine {
	m := b.v.Machine(sm.ID(name.ID))
	if name.Form != cond.ByID || !m.Known() || m.Kind().Name() != name.Kind || facts.IsKind(m, catalog.Node) {
		return nil
	}
	return m.Machine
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
