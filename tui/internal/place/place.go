// Package place says where the user of the cockpit is, and remembers the way back.
//
// Nobody tells the [History] what a key means. It compares the places before and after each input, so it knows every move:
//
//	keys          what differs         way     backspace restores
//	enter         the subject          Open    the subject and the cursor. Steps since then stay
//	/vote enter   the moment too       Jump    the moment too
//	3             only the view        Look    the view and the cursor. A newer subject stays
//	tab           only the pane        Aside   the same
//	down          only the row         Stay    there is no waypoint
//
// Steps and commands change the moment too, but they are no moves. The cockpit arrives before it begins them, or calls [History.Step].
// If a command or a hit opens a subject between two inputs, [History.Replace] keeps the old one.
package place

import (
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/recap"
	"raftscope/tui/internal/pane/times"
	"raftscope/tui/internal/pane/tree"
)

// Place is the view, the subject, the time range and the cursor. The cursor has the selected row, the folds and the scrolling.
// A place has no timeline and no moment, so it outlasts the windows of a long run, and can be restored at any time.
type Place struct {
	View   int // its number
	Wish   ViewRequest
	Via    sm.ID           // the request through which the user has reached a subject that several share
	List   tree.ListChoice // that view 1 shows without a subject
	Range  pane.TimeRange
	Cursor Cursor
}

// treeView is the number of the view that shows the subject.
const treeView = 1

// Page is one of the cockpit's pages of a view. 0 lets the subject decide.
type Page uint8

// ViewRequest is what the user wants to see in view 1. The moment may not have it.
type ViewRequest struct {
	Chosen    sm.ID // 0: a rule chooses the subject
	Copy      sm.ID // of the chosen entry, that the user has opened; 0: that entry itself
	Page      Page
	Since     int  // for the voters and the live view: the number of events from which on the page exists
	IsCovered bool // by the outcome
}

// Cursor is where the keys act.
type Cursor struct {
	Is       CursorPlacement
	Selected pane.Select
	Pane     int // the cockpit's number for it; only if it Is Kept
	Depth    CursorDepth

	// Some panes have more than the selection.
	Tree    tree.Arrangement
	Times   times.Bookmark
	Outcome recap.Bookmark
	Event   int
}

// CursorPlacement says how a cursor gets to its row.
type CursorPlacement uint8

// The placings.
const (
	Kept  CursorPlacement = iota // it is where the user had it
	Given                        // it is on what is selected
	Free                         // the view decides, and may select something else
)

// CursorDepth says how far the cursor is from the view.
type CursorDepth uint8

// The depths.
const (
	InView CursorDepth = iota
	InOtherPane
	InInspector
)

// entering returns the place with the cursor in its view.
func (p Place) entering(is CursorPlacement, selected pane.Select) Place {
	p.Cursor.Is = is
	p.Cursor.Selected = selected
	p.Cursor.Depth = InView
	return p
}

// Opening returns the place at which an operation is the subject, and selected.
func (p Place) Opening(id sm.ID, page Page) Place {
	p.View = treeView
	p.Wish = ViewRequest{Chosen: id, Page: page}
	return p.entering(Given, pane.Select{Machine: id})
}

// Overview returns the place with a page that has no subject.
func (p Place) Overview(page Page, list tree.ListChoice) Place {
	p.View = treeView
	p.Wish = ViewRequest{Chosen: p.Wish.Chosen, Page: page}
	p.List = list
	return p.entering(Free, p.Cursor.Selected)
}

// Outcome returns the place at which the outcome covers view 1.
func (p Place) Outcome() Place {
	p.View = treeView
	p.Wish.IsCovered = true
	return p.entering(Free, p.Cursor.Selected)
}

func (p Place) isOnOutcome() bool { return p.View == treeView && p.Wish.IsCovered }

// Showing returns the place in another view, whose cursor starts from a selection.
func (p Place) Showing(view int, selected pane.Select) Place {
	p.View = view
	return p.entering(Free, selected)
}

// Within returns the place with another range. Its periods and its outcome have other rows.
func (p Place) Within(r pane.TimeRange) Place {
	p.Range = r
	p.Cursor.Times = times.Bookmark{}
	p.Cursor.Outcome = recap.Bookmark{}
	return p.entering(Free, p.Cursor.Selected)
}
