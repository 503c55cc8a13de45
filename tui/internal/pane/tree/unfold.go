package tree

import "raftscope/tui/internal/pane"

// canUnfold reports whether a line stands for several rows, or has rows folded into it.
func (t *Tree) canUnfold(at int) bool {
	return t.isRow(at) && (len(t.body[at].alike) > 0 || hiddenEffects(&t.rows[t.rowAt(at)]) > 0)
}

// unfold unfolds a line, and shows what has come out of it. The cursor stays on its row.
func (t *Tree) unfold(s *pane.Scene, at int) {
	r, alike := t.rows[t.rowAt(at)], t.body[at].alike
	if len(alike) > 0 {
		t.apart = true
	} else {
		t.folds[r.Machine] = r.Shown + childrenAdd
	}
	t.build(s, t.size.H)

	t.list.At = max(0, t.findLine(r.Machine))
	last := t.lastBelow(t.list.At)
	for _, m := range alike {
		last = max(last, t.findLine(m.Machine))
	}
	t.reveal(last)
}

// unfoldList replaces a line that counts the folded rows of a list with those rows.
func (t *Tree) unfoldList(s *pane.Scene, at int) {
	after, firstStep := t.lines()-at, t.transaction.firstRow()
	isStep := t.transaction.folded == 0 && at < t.tableStart()
	t.disk.unfolded = append(t.disk.unfolded, partName(t.foldAt(at)))
	t.build(s, t.size.H)

	if isStep { // a longer transaction has a tighter heading
		t.list.At += t.transaction.firstRow() - firstStep
	}
	t.reveal(t.lines() - after)
}

// lastBelow returns the last line that hangs below a line, or else that line.
func (t *Tree) lastBelow(at int) int {
	last := at
	for last+1 < len(t.body) && t.body[last+1].depth > t.body[at].depth {
		last++
	}
	return last
}

// reveal scrolls down to a line, as far as the cursor stays on the screen.
func (t *Tree) reveal(last int) {
	if t.isDrawn {
		t.list.Top = min(t.list.At, max(t.list.Top, last-t.window()+1))
	}
}
