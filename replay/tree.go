package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DepthMax is the largest depth of a tree. The tree of a write has about ten levels.
const DepthMax = 64

// Options say what a tree shows. Without Story and All, it has every effect, except for the entries of other
// writes in recordings of real servers.
type Options struct {
	Depth int      // levels below the root, 0 for all
	Kinds []string // if set, only machines of these kinds and their ancestors
	Story bool     // only the root's story, as on the screen: see TreeWalk. UpTree ignores it
	All   bool     // every effect, even if Story is set

	Waits []TreeWait // the first rows below the root. UpTree and Kinds leave them out
}

// TreeWait is time in which the root of a tree waited for something other than its own steps.
type TreeWait struct {
	From, Took sm.Time  // Took is the sum if it waited several times
	Cause      string   // "n2's disk"
	Text       string   // the whole sentence
	On         *Machine // the operation that blocked it; nil for a timer or a node that is down
	Partly     bool     // On only explains a part of the wait, so the row does not have its name
}

// Tree is a machine with its effects, their effects and so on, or with its causes. A machine that
// occurs twice is only shown in full the first time.
type Tree struct {
	root    *treeBranch // nil if the machine was not born yet
	size    int         // machines
	leftOut []string    // what Options.All adds to a story
	partial bool        // see TreeWalk
	waits   []TreeWait
	words   func(*Machine) (what, detail string)
}

// SetWords makes Text describe each machine in your words: what it is, and a detail such as its entries. The machines' names
// then get a column of their own. JSON does not change.
func (tr *Tree) SetWords(words func(*Machine) (what, detail string)) { tr.words = words }

// treeBranch is a row with those below it. The past of an older machine counts as Omitted, so Outside only has entries of other writes.
type treeBranch struct {
	TreeRow
	motion   Motion
	took     sm.Time
	children []*treeBranch
}

// Tree returns the tree of root's effects, in order of the links.
func (v View) Tree(root *Machine, o Options) *Tree {
	tr := v.tree(root, o, treeDirection{})
	if o.All = true; tr.leftOut != nil && v.tree(root, o, treeDirection{}).size <= tr.size {
		tr.leftOut = nil // the depth or the kinds would leave it out anyway
	}
	if len(o.Kinds) == 0 {
		tr.waits = o.Waits
	}
	return tr
}

// UpTree returns the tree of root's causes, in order of the links. It continues across restarts.
func (v View) UpTree(root *Machine, o Options) *Tree { return v.UpTreeToward(root, nil, o) }

// UpTreeToward is UpTree, but also follows an entry back through the snapshots that have delivered it: see [MachineView.AllCauses].
func (v View) UpTreeToward(root, entry *Machine, o Options) *Tree {
	o.Story = false
	return v.tree(root, o, treeDirection{up: true, toward: entry})
}

// treeDirection says where the links of a tree lead.
type treeDirection struct {
	up     bool     // to causes
	toward *Machine // the entry to which they lead from a snapshot, or nil
}

func (v View) tree(root *Machine, o Options, h treeDirection) *Tree {
	links := MachineView.Effects
	if h.up {
		links = MachineView.Causes
	}
	if o.Depth <= 0 || o.Depth > DepthMax {
		o.Depth = DepthMax
	}
	m := v.Of(root)
	if !m.Known() {
		return &Tree{}
	}
	w := TreeWalk{
		All:           func(int) bool { return o.All },
		links:         func(m MachineView) []Link { return distinct(links(m)) },
		treeDirection: h,
	}
	w.Place = func(at int, _ MachineView, _ int) Placement {
		if w.Rows[at].Depth == o.Depth {
			return PlaceOmit
		}
		return PlaceRow
	}
	if !o.Story {
		w.outside = m.outsideBatch()
	}
	w.Walk(m)
	tr := v.branches(w.Rows, o)
	tr.partial = w.partial
	if o.Story {
		tr.leftOut = w.outsidePhrases()
	}
	return tr
}

// distinct removes the second link to a machine that is linked in two roles.
func distinct(links []Link) []Link {
	seen := make(map[*Machine]bool)
	return slices.DeleteFunc(links, func(l Link) bool {
		again := seen[l.Machine]
		seen[l.Machine] = true
		return again
	})
}

// outsideBatch returns the only rule of a tree without Options.Story, on which programs rely: a
// real server's write leaves out the other entries of its batch.
func (m MachineView) outsideBatch() func(*TreeRow, *Machine) bool {
	entry := m.Machine
	if m.model() != catalog.Entry {
		_, entry = m.entryOf()
	}
	return func(r *TreeRow, effect *Machine) bool {
		return m.t().Records().BatchedWrites && entry != nil && r.model() == catalog.AppendFollower && effect.model() == catalog.Entry && !SameEntry(effect, entry)
	}
}

// branches returns the tree of the rows. It drops those that o.Kinds leave out.
func (v View) branches(rows []TreeRow, o Options) *Tree {
	all := make([]treeBranch, len(rows))
	tr := &Tree{root: &all[0]}
	for i, r := range slices.Backward(rows) {
		b := &all[i]
		if i > 0 && len(b.children) == 0 && len(o.Kinds) > 0 && !slices.Contains(o.Kinds, r.kindName()) {
			continue
		}
		b.TreeRow = r
		if r.InferredLink && b.role != catalog.InferProposes {
			b.role += catalog.InferredSuffix
		}
		if o.Story && r.Older {
			b.Omitted, b.Outside = r.Omitted+r.Outside, 0
		}
		b.motion, b.took = v.Motion(r.MachineView)
		slices.Reverse(b.children)
		if i > 0 {
			all[r.Parent].children = append(all[r.Parent].children, b)
		}
		if !r.above {
			tr.size++
		}
	}
	return tr
}

// rowSource is what a row must say about where its machine comes from.
type rowSource uint8

const (
	sourcePlain      rowSource = iota // the rows around it say that
	sourceReloaded                    // an earlier life of its node has written it
	sourceRevived                     // a power cut has undone its removal
	sourceSurvived                    // a power cut has left it on the disk
	sourceFound                       // it was on the disk, and no event says who wrote it
	sourceUnrecorded                  // no event says who sent it
	sourceNotLoaded                   // the events that may say it are in another part of a long run
)

// Source says where an entry or a snapshot comes from, if no recorded link does: "reloaded after a restart". brief has at most
// three words. Both are empty for other rows.
func (r *TreeRow) Source() (long, brief string) { return r.source.words() }

// sourceOf returns the source of a row's machine.
func (w *TreeWalk) sourceOf(m MachineView) rowSource {
	if !m.isRaftEntry() && m.model() != catalog.Restore && m.model() != catalog.InstallRPC {
		return sourcePlain
	}

	h := w.derived.source(m)
	isTraced := h.from != nil && h.role != linkUntraced
	wasOnDisk := h.role == linkReloaded || h.role == linkResent || m.isLoaded()
	switch {
	case m.isRevived():
		return sourceRevived
	case m.isOnlyListed():
		return sourceSurvived
	case isTraced && h.role == linkReloaded:
		return sourceReloaded
	case isTraced, !wasOnDisk && h.role == "" && !m.cause(catalog.Brings).Known():
		return sourcePlain
	case w.partial:
		return sourceNotLoaded
	case wasOnDisk:
		return sourceFound
	}
	return sourceUnrecorded
}

// words returns nothing for sourcePlain. brief has at most three words.
func (s rowSource) words() (long, brief string) {
	switch s {
	case sourceReloaded:
		return "reloaded after a restart", "reloaded"
	case sourceRevived:
		return "back after a power cut", "back again"
	case sourceSurvived:
		return "survived a power cut", "survived"
	case sourceFound:
		return "found on disk, write not recorded", "found on disk"
	case sourceUnrecorded:
		return "its way here is not recorded", "way not recorded"
	case sourceNotLoaded:
		return "its way here is not loaded", "way not loaded"
	}
	return "", ""
}

// LacksTree reports whether the keyframe may have left out a part of a machine's tree.
func (t *Timeline) LacksTree(root sm.ID) bool {
	if t.FirstEvent() == 0 || t.hasTree(root) {
		return false
	}

	m := t.machine(root)
	switch {
	case m == nil:
		return t.isForgotten(root)
	case m.model() == catalog.Node, m.model() == catalog.Replication: // their trees only have the newest effects
		return false
	case m.BornEvent() < t.FirstEvent():
		return true
	case catalog.IsCall(m.model()):
		earlier := m.Now().retried(false)
		return earlier.Known() && t.LacksTree(earlier.ID())
	case m.isRaftEntry():
		return !t.hasOriginalOf(m)
	}
	h := m.Now().snapshotHop()
	return h.role != "" && h.from == nil
}

// hasOriginalOf reports whether a leader has created an entry after the keyframe. Then all of its copies are here.
func (t *Timeline) hasOriginalOf(entry *Machine) bool {
	var oldest MachineView
	for c := range t.View().eachCopy(entry) {
		oldest = c
	}
	return oldest.Known() && oldest.BornEvent() >= t.FirstEvent() && oldest.isOriginal()
}

// SetHasTree says that the timeline has the whole tree of a machine. See LacksTree.
func (t *Timeline) SetHasTree(root sm.ID) {
	t.origin.treesMu.Lock()
	defer t.origin.treesMu.Unlock()

	if t.origin.trees == nil {
		t.origin.trees = map[sm.ID]bool{}
	}
	t.origin.trees[root] = true
}

func (t *Timeline) hasTree(root sm.ID) bool {
	t.origin.treesMu.Lock()
	defer t.origin.treesMu.Unlock()

	return t.origin.trees[root]
}
