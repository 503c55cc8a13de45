// Package store finds and reads the files that a raft server keeps on its disk.
//
// [Find] says what the files in a folder are. [Read] turns those of one server into an evidence.Store.
// Both recognize files by their contents. They never write, and never wait for a lock or a pipe.
//
// These layouts are known:
//
//	any program    raft.db, or a log and a stable store in two files, or a folder of raft-wal
//	               snapshots/TERM-INDEX-TIME/{meta.json,state.bin}
//	Consul, Nomad  raft/{raft.db or wal/, snapshots/}, node-id
//	Vault          raft/{raft.db or wal/}, vault.db, node-id
//	rqlite         raft.db, rsnapshots/TERM-INDEX-TIME/meta.json, rsnapshots/TERM-INDEX-TIME.db
//
// Paths and other strings in results and errors come from outside. Clean them before you show them.
package store
