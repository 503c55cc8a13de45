package forkproc

import (
	"os"

	"raftscope/internal/base/datadir"
)

// Orders is a process's own end of its link. The zero value is ready.
type Orders struct {
	buf [2 << 12]byte // reused, because a process that only takes orders never collects garbage
}

// Order asks a process to copy itself.
type Order struct {
	Note string // as given to Link.Order

	dir   datadir.Name
	files []int // the copy's link, and perhaps the stdio of Link.Order
}

// Dir returns the folder of the copy. Only the copy may call it.
func (o *Order) Dir() string { return o.dir.Of(os.Getpid()) }

// Size is the memory that a copy needs, in bytes.
type Size struct {
	Memory int64 // at most: a copy shares pages with its original until one of them writes
	Folder int64
}
