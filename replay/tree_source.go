package replay

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
