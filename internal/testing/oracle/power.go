package oracle

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

// The product reads from notes which indexes are cached. The oracle does not. For it, a copy is cached if its node stores it after
// "stops syncing", and until a flush or a snapshot. The command "crash n2 power" takes it.

// powerChecks apply to a write that is the subject.
var powerChecks = []check{
	{"safe without a durable majority", safeButCached},
	{"wrong cached entries on the board", wrongCachedOnBoard},
	{"wrong cached copies in the tree", wrongCachedInTree},
	{"wrong lost copies in the tree", wrongLostInTree},
	{"lost copy not in prose", lossNotInProse},
	{"nosync blamed without a loss", noSyncBlamed},
}

// caches is what disks without syncs have done with a write. Its times count from the call.
type caches struct {
	cached    nodes                    // it stays set if raft removes the copy
	synced    map[string]time.Duration // later than it was stored
	forgotten map[string]time.Duration // the last loss
}

func newCaches() caches {
	return caches{nodes{}, map[string]time.Duration{}, map[string]time.Duration{}}
}

var powerCut = regexp.MustCompile(`^crash (n\d) power`)

func (t *truth) takeCache(e Event) {
	node, news, _ := strings.Cut(e.Text, " ")
	if news == "stops syncing" || news == "syncs again" {
		t.skipsSyncs[node] = news == "stops syncing"
	}

	op := t.byName[e.Machine]
	for _, w := range t.writes {
		switch {
		case e.Type == "moved" && e.To == "stored" && w.isCopy(op):
			w.cached[e.Node] = t.skipsSyncs[e.Node]
			delete(w.synced, e.Node)
		case news == "flushes its cache":
			w.sync(node, e.At)
		case e.Kind == "snapshot" && e.To == "DONE" && op != nil && op.index >= indexOf(w.position):
			w.sync(e.Node, e.At)
		case e.Type == "command" && powerCut.MatchString(e.Text):
			w.forget(nodeName.FindString(e.Text), e.At)
		}
	}
}

func (w *write) isCachedOn(node string) bool { return w.cached[node] && w.holders[node] }

func (w *write) hasLost(node string) bool {
	_, ok := w.forgotten[node]
	return ok
}

// isTakenBack reports whether a write is lost after a power cut, even if a node that is cut off still has it as applied.
func (w *write) isTakenBack() bool { return len(w.forgotten) > 0 && (w.Fate == lost || w.hasRival) }

func (w *write) sync(node string, at time.Duration) {
	if w.isCachedOn(node) {
		w.synced[node] = at - w.call.At
		delete(w.cached, node)
	}
}

func (w *write) forget(node string, at time.Duration) {
	if !w.isCachedOn(node) {
		return
	}

	w.forgotten[node] = at - w.call.At
	for _, set := range []nodes{w.cached, w.holders, w.committers, w.appliers} {
		delete(set, node)
	}
}

var safeWords = regexp.MustCompile(`✓ safe|was safe at|is safe, (but|and)|will take effect|can(not| no longer) be lost`)

func safeButCached(s *scene) string {
	durable := slices.DeleteFunc(s.write.holders.sorted(), s.write.isCachedOn)
	isWeakened := len(durable) < len(s.write.holders) || len(s.write.forgotten) > 0
	voters := len(boardRow.FindAllString(s.board, -1))
	if !isWeakened || len(durable) > voters/2 || s.hasCommand("^(add|remove|demote) ") {
		return ""
	}
	return safeWords.FindString(s.said())
}

func wrongCachedOnBoard(s *scene) string {
	for _, row := range boardRow.FindAllStringSubmatch(s.board, -1) {
		before, after, isShown := strings.Cut(row[0], s.write.cellText())
		hasOtherSign := strings.HasPrefix(after, "!") || strings.HasSuffix(before, "×")
		if isShown && !hasOtherSign && strings.HasSuffix(before, "°") != s.write.isCachedOn(row[1]) {
			return row[1]
		}
	}
	return ""
}

var (
	copyRow   = regexp.MustCompile(`^entry (\d+)`)
	lostState = regexp.MustCompile(` lost\b`)
)

// copyRows returns the rows of the write's entry on a node.
func (s *scene) copyRows(node string) []row {
	return slices.DeleteFunc(slices.Clone(s.tree), func(r row) bool {
		found := copyRow.FindStringSubmatch(r.label)
		return r.node != node || found == nil || number(found[1]) != indexOf(s.write.position)
	})
}

func wrongCachedInTree(s *scene) string {
	for _, node := range s.write.everStored.sorted() {
		for _, r := range s.copyRows(node) {
			contradiction := "cached"
			if s.write.isCachedOn(node) {
				contradiction = "✓"
			}
			if strings.Contains(r.text, contradiction) {
				return r.text
			}
		}
	}
	return ""
}

func wrongLostInTree(s *scene) string {
	isLost := func(r row) bool { return lostState.MatchString(r.text) }
	for _, node := range s.write.everStored.sorted() {
		if slices.ContainsFunc(s.copyRows(node), isLost) != s.write.hasLost(node) {
			return node
		}
	}
	return ""
}

var (
	powerWords  = regexp.MustCompile(`power`)
	noSyncWords = regexp.MustCompile(`nosync|stopped syncing|did not sync`)
)

func lossNotInProse(s *scene) string {
	for _, node := range s.write.everStored.sorted() {
		isSaid := saysOf(s.Prose, node, powerWords) && saysOf(s.Prose, node, noSyncWords)
		if s.write.hasLost(node) && !isSaid {
			return node
		}
	}
	return ""
}

func noSyncBlamed(s *scene) string {
	if len(s.write.forgotten) > 0 || strings.Contains(s.Prose, "invariant") {
		return ""
	}
	return noSyncWords.FindString(s.blame())
}

// wrongDurability checks the cell that says whether a node has stored the entry.
func wrongDurability(s *scene, c cell, _ course) string {
	w := s.write
	isGone := w.hasLost(c.node) && !w.holders[c.node] && !s.has(c.node, "install")
	switch {
	case c.sign == "°":
		return failIf(!w.cached[c.node], "it is not cached")
	case c.stage == "power cut":
		return failIf(!isGone, "it is not gone")
	case c.sign != "✓":
		return ""
	}

	standsForDisk := c.stage == "stored" || s.table.stages == nil
	return failIf(standsForDisk && (w.cached[c.node] || isGone), "it is not durable")
}
