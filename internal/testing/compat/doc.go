// Package compat checks raftscope's readers against the libraries that write raft's files.
//
// Its tests write stores with raft-boltdb v1 and v2 and with raft-wal. Then they compare what
// internal/stores/store reads with what the library reads. Another test runs sim.Test on raft-wal. It is a module of its own, so that raftscope does not
// depend on everything that raft-wal needs.
package compat
