package logdiff

import (
	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// traced is the Headline for a trace. That has no contents and not every term, so it cannot show that logs are the same.
func (l *Logs) traced() string {
	if l.Last == 0 || l.Best().Last() == 0 {
		return "The trace shows too few entries to compare the logs."
	}
	if n := l.firstDifferent(); n != nil {
		return l.differs(n).Text
	}
	if n := l.shortest(); n != nil {
		return l.lacks(n).Text
	}
	if h := l.writing(); h.Text != "" {
		return h.Text
	}
	var names []string
	last := l.Best().Last()
	for n := range l.eachNode {
		if n.Last() == last && !n.apart {
			names = append(names, n.Name)
		}
	}
	return human.Pick(len(names), "The log of ", "The logs of ") + human.JoinAnd(names) + human.Pick(len(names), " ends", " end") + " with " + entryRange{last, last}.String() + "."
}

// isApart reports whether a node of a trace belongs to another test, or has a log that no line has shown yet.
func (l *Logs) isApart(n *NodeLog) bool {
	if !l.View.Timeline().Traced() {
		return false
	}
	life := l.View.Newest(catalog.Node, n.Name)
	return !l.View.SameCluster(n.Name, l.Best().Name) || n.Last() == 0 && life.Known() && life.Resumed()
}
