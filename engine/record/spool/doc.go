// Package spool takes the batches of a running server (see package calls), and keeps them in files and in memory.
//
// The server never waits for the disk. A batch passes through two queues, and each has a limit in bytes:
//
//	Put → inbox → compress ─┬→ backlog → write → n1.rsc → n1.TIME.rsc
//	                        └→ ring → Recent, or Dump → n1.TIME.dump.rsc
//
// One goroutine compresses, and another one does everything that touches the disk. So the ring stays current while the disk hangs.
// After an error, the backlog waits and the spool retries. When the backlog is full, Put drops whole batches and counts them.
//
// The spool never calls fsync, because raft may need the same disk. Its files survive kill -9, but a power failure can take their end.
package spool
