package fault

import "raftscope/sm/catalog"

// DiskSpace says which writes a disk has room for.
type DiskSpace int

// The amounts of space.
const (
	Room     DiskSpace = iota
	NoGrowth           // files cannot grow, but their pages can be overwritten, as on a full ext4
	NoWrites           // the worst case. Removing entries is a write, too.
)

// fails reports whether a disk operation needs more space than there is.
//
// bbolt writes a term, a vote or a removal into pages that earlier transactions have freed. Some appends would fit there too,
// but the model lets the first one fail.
func (s DiskSpace) fails(w OpInfo) bool {
	if s == Room || w.Reads {
		return false
	}

	grows := w.Kind == catalog.Append.Name() || w.Kind == catalog.Snapshot.Name()
	return grows || s == NoWrites
}

// SetSpace fills a node's disk, or makes room.
func (b *Board) SetSpace(node string, s DiskSpace) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.space[node] = s
}

// Space returns what SetSpace has set.
func (b *Board) Space(node string) DiskSpace {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.space[node]
}

// Full reports whether some writes of a node fail for lack of space.
func (b *Board) Full(node string) bool { return b.Space(node) != Room }
