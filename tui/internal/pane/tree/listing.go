package tree

// ListChoice says which list a Tree shows if there is no subject.
type ListChoice struct {
	group  int
	diskOf string
}

// MainList returns the list of what people ask about.
func MainList() ListChoice { return ListChoice{} }

// FailedList returns the list of the failed writes.
func FailedList() ListChoice { return ListChoice{group: failedGroup} }

// DiskList returns the list of a node's disk operations.
func DiskList(node string) ListChoice { return ListChoice{diskGroup, node} }

// Listing returns the current list.
func (t *Tree) Listing() ListChoice { return ListChoice{t.roots.group, t.roots.diskOf} }

// List turns to a list.
func (t *Tree) List(l ListChoice) {
	t.roots.group = l.group
	t.roots.diskOf = l.diskOf
	t.Touch()
}
