package tui

import (
	"raftscope/internal/explain/voters"
	"raftscope/tui/internal/pane"
)

// viewNumber is the number of a view, which is also its key.
type viewNumber int

const (
	viewTree viewNumber = 1 + iota
	viewLogs
	viewMessages
	viewTime
	viewEvents
	viewSource
	viewsEnd
)

// hasCluster reports whether the cluster is above the view. The others show the nodes
// themselves, or need the room.
func (v viewNumber) hasCluster() bool { return v != viewLogs && v != viewTime }

// hasExplanation reports whether the explanation is next to the view.
func (v viewNumber) hasExplanation() bool { return v == viewTree || v == viewEvents }

// viewPage is one of the things that take turns in a view. The figure is a page of view 2, and all others are pages of view 1.
type viewPage uint8

const (
	noPage viewPage = iota // the view shows its only pane
	pageTree
	pageLists
	pageLive
	pageVoters
	pageRecap
	pageStory
	pageFigure
	pagesEnd
)

// pageTraits say how the rest of the screen treats a page.
type pageTraits uint8

const (
	listsMachines  pageTraits = 1 << iota // the keys of the selection apply to its rows
	explainsItself                        // it needs no explanation next to it
	sumsUp                                // its headline is about the cluster, so it already says what is wrong
	restless                              // its headline changes without a key, and the rows below must stay where they are
	framesTree                            // it has the frame of layout_tree_frame.go
	timeless                              // it is about no single moment, so it covers the cluster and the words
)

// viewPages has a row for each page.
var viewPages = [pagesEnd]struct {
	name string // in the header; empty: that of its view
	is   pageTraits
	pane func(*display) pane.View
}{
	pageTree:   {"", listsMachines | framesTree, func(d *display) pane.View { return d.panes.tree }},
	pageLists:  {"", listsMachines | framesTree, func(d *display) pane.View { return d.panes.tree }},
	pageLive:   {"live", explainsItself | sumsUp | restless, func(d *display) pane.View { return d.live }},
	pageVoters: {"", explainsItself | framesTree, func(d *display) pane.View { return d.panes.voters }},
	pageRecap:  {"list", explainsItself | sumsUp | timeless, func(d *display) pane.View { return d.panes.recap }},
	pageStory:  {"story", explainsItself, func(d *display) pane.View { return d.logged.story }},
	pageFigure: {"", 0, func(d *display) pane.View { return d.panes.figure }},
}

func (p viewPage) has(some pageTraits) bool { return viewPages[p].is&some != 0 }

// page returns the page on the screen.
func (d *display) page() viewPage { return d.pageOf(d.view) }

// pageOf returns the page that the key of a view shows.
func (d *display) pageOf(v viewNumber) viewPage {
	if v == viewTree && d.subjects.isCovered {
		return pageRecap
	}
	return d.panes.pages[v]
}

// viewPane returns the pane of the view on the screen.
func (d *display) viewPane() pane.View {
	if p := d.page(); p != noPage {
		return viewPages[p].pane(d)
	}
	return d.panes.views[d.view]
}

// subjectPane returns the pane of view 1 for the moment on the screen, even if the recap covers it.
func (d *display) subjectPane() pane.View { return viewPages[d.panes.pages[viewTree]].pane(d) }

// turnTo gives a view its page.
func (p *panes) turnTo(v viewNumber, page viewPage) { p.pages[v] = page }

// placePage turns view 1 to the page that fits the scene and what the user has asked for.
func (d *display) placePage() {
	d.panes.turnTo(viewTree, d.fittingPage())
	d.scene.HasVoters = d.page() == pageVoters
}

func (d *display) fittingPage() viewPage {
	s, u := d.scene, d.subjects
	switch {
	case d.derived():
		return pageStory
	case s.Traffic != nil:
		return pageLive
	case u.showsVoters(s.View):
		return pageVoters
	case s.Subject == 0:
		return pageLists
	case !u.wantsTreeOf(s.Subject) && voters.CanShow(s.View, s.View.Machine(s.Subject)):
		return pageVoters
	}
	return pageTree
}
