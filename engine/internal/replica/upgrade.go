package replica

import (
	"raftscope/engine/app"
	"raftscope/sm/catalog"
)

// Release returns the value of catalog.AttrRelease, or "" if the app has only one release.
func (f *FSM) Release() (name string) {
	if f.group.app.Old != nil {
		_, name = f.group.app.Constructor(f.node.Release)
	}
	return name
}

// inTwin ends a sentence about the twin, which runs the current release even before any node does.
func (g *Group) inTwin(rule app.TwinRule) string {
	if g.app.Old == nil || rule == app.Unseen { // that one ends with advice
		return ""
	}
	return ", in " + catalog.ReleaseNew
}

// against ends a sentence that compares an answer with the first one, which may be forgotten.
func (f *FSM) against(first *entryOutcome) string {
	if first == nil || first.release == "" {
		return ""
	}
	return " (" + f.Release() + " vs. " + first.release + ")"
}
