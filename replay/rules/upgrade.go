package rules

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// runsRelease handles the attribute release of a node's life.
func (n *node) runsRelease(w *Watcher, release string, seq uint64) {
	w.app.twoReleases = true
	if release == catalog.ReleaseNew && n.upgradedAt == 0 {
		n.upgradedAt = seq
	}
}

// releaseAt returns what the node ran at an event.
func (n *node) releaseAt(seq uint64) string {
	if n.upgradedAt > 0 && n.upgradedAt <= seq {
		return catalog.ReleaseNew
	}
	return catalog.ReleaseOld
}

// releasesCompared ends a sentence about a node that differs from what another one, or itself, held at an earlier event.
func (w *Watcher) releasesCompared(n, other *node, seq uint64) string {
	here, there := n.releaseAt(w.seq), other.releaseAt(seq)
	switch {
	case !w.app.twoReleases:
		return ""
	case here == there:
		return ". Both ran " + here
	case n == other:
		return fmt.Sprintf(". %s runs %s, and ran %s before", n.name, here, there)
	}
	return fmt.Sprintf(". %s ran %s, and %s ran %s", n.name, here, other.name, there)
}

// releasesNow ends a sentence about a node that has failed, perhaps on the entries or snapshots of another release.
func (w *Watcher) releasesNow(n *node) string {
	if !w.app.twoReleases {
		return ""
	}
	here, there := n.releaseAt(w.seq), ""
	var others []string
	for _, o := range w.order {
		if release := o.releaseAt(w.seq); release != here && o.life > 0 {
			others, there = append(others, o.name), release
		}
	}
	if len(others) == 0 {
		return fmt.Sprintf(". %s runs %s", n.name, here)
	}
	return fmt.Sprintf(". %s runs %s, with %s on %s", n.name, here, there, human.JoinAnd(others))
}
