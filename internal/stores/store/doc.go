// Package store finds and reads the files that a raft server keeps on its disk.
//
// Package engine/store offers it to other programs, and lists the layouts that it knows. Paths and other
// strings in results and errors come from outside. Clean them before you show them.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - find: which files are a server's data, and which belong together
//   - read: reading one server's files into a store
//   - log: the raft log, in raft-boltdb or raft-wal
//   - decode: entries and configurations in MessagePack
//   - snapshot: reading and verifying snapshots, including those of rqlite and Vault
package store
