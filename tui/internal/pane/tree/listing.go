package tree

// Listing says which list a Tree shows if there is no subject.
type Listing struct {
	group  int
	diskOf string
}

// MainList returns the list of what people ask about.
func MainList() Listing { return Listing{} }

// FailedList returns the list of the failed writes.
func FailedList() Listing { return Listing{group: failedGroup} }

// DiskList returns the list of a node's disk operations.
func DiskList(node string) Listing { return Listing{diskGroup, node} }

// Listing returns the current list.
func (t *Tree) Listing() Listing { return Listing{t.roots.group, t.roots.diskOf} }

// List turns to a list.
func (t *Tree) List(l Listing) {
	t.roots.group = l.group
	t.roots.diskOf = l.diskOf
	t.Touch()
}
