package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DepthMax is the largest depth of a tree. The tree of a write has about ten levels.
const DepthMax = 64

// Options say what a tree shows.
type Options struct {
	Depth int      // levels below the root, 0 for all
	Kinds []string // if set, only machines of these kinds and their ancestors
}

// Tree is a machine with its effects, their effects and so on, or with its causes. A machine that
// occurs twice is only shown in full the first time.
type Tree struct {
	root *branch // nil if the machine was not born yet
}

// branch is a machine in a tree.
type branch struct {
	m        MachineView
	motion   Motion
	took     sm.Time
	role     string // of its link to the parent
	children []*branch
	above    bool // it was shown in full further up
	more     int  // children that were left out because of the depth
	others   int  // entries that were left out, because they belong to other writes
}

// Tree returns the tree of root's effects, in order of the links.
func (v View) Tree(root *Machine, o Options) *Tree { return v.tree(root, o, MachineView.Effects) }

// UpTree returns the tree of root's causes, in order of the links.
func (v View) UpTree(root *Machine, o Options) *Tree { return v.tree(root, o, MachineView.Causes) }

func (v View) tree(root *Machine, o Options, links func(MachineView) []Link) *Tree {
	depth := o.Depth
	if depth <= 0 || depth > DepthMax {
		depth = DepthMax
	}
	m := v.Of(root)
	if !m.Known() {
		return &Tree{}
	}
	g := treeBuilder{v: v, shown: make(map[*Machine]bool), kinds: o.Kinds, links: links}
	if v.t.Joined() {
		if g.entry = root; m.model() != catalog.Entry {
			_, g.entry = m.entryOf()
		}
	}
	return &Tree{root: g.grow(m, "", depth)}
}

type treeBuilder struct {
	v     View
	shown map[*Machine]bool
	kinds []string
	links func(MachineView) []Link
	entry *Machine // of a real server's write; the other entries of its batch are left out
}

// grow returns the branch of m with everything below it. It marks m as shown first, so a circle of
// links ends.
func (g *treeBuilder) grow(m MachineView, role string, depth int) *branch {
	b := &branch{m: m, role: role}
	b.motion, b.took = g.v.Motion(m)
	g.shown[m.Machine] = true
	var seen map[*Machine]bool
	for _, link := range g.links(m) {
		child := link.Machine
		if seen[child] {
			continue // linked twice, in two roles
		}
		if seen == nil {
			seen = make(map[*Machine]bool)
		}
		seen[child] = true
		if g.entry != nil && m.model() == catalog.AppendFollower && child.model() == catalog.Entry && !SameEntry(child, g.entry) {
			b.others++
			continue
		}
		if depth == 0 {
			b.more++
			continue
		}
		if c := g.child(MachineView{child, g.v.n}, link.Role, depth-1); c != nil {
			b.children = append(b.children, c)
		}
	}
	return b
}

// child returns the branch of a child, nil if the options leave it out.
func (g *treeBuilder) child(m MachineView, role string, depth int) *branch {
	wanted := len(g.kinds) == 0 || slices.Contains(g.kinds, m.kindName())
	if g.shown[m.Machine] {
		if !wanted {
			return nil
		}
		return &branch{m: m, role: role, above: true}
	}
	c := g.grow(m, role, depth)
	if !wanted && len(c.children) == 0 {
		return nil
	}
	return c
}
