// Package store finds and reads the files that a raft server keeps on its disk.
//
// Package engine/store offers it to other programs, and lists the layouts that it knows. Paths and other
// strings in results and errors come from outside. Clean them before you show them.
package store
