package replica

// Release returns the value of catalog.AttrRelease, or "" if the app has only one release.
func (f *FSM) Release() (name string) {
	if f.group.app.Old != nil {
		_, name = f.group.app.Constructor(f.node.Release)
	}
	return name
}
