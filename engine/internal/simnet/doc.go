// Package simnet simulates the network between the nodes of a cluster. It implements
// raft.Transport. Its messages take time, can be lost or changed by faults, and are
// reported to the probes of both ends.
//
// Each message is encoded in raft's own msgpack format and decoded on the other side, so nodes
// share no memory and sizes are real. Each direction of a link has its own random stream of
// latencies. A request waits until raft's main goroutine takes it. Only heartbeats go straight to
// raft's heartbeat handler, as with raft's own NetworkTransport.
//
// Every call has its own connection, so calls can overtake each other. A pipeline is one ordered
// connection, and a lost message breaks it. With Options.Retransmit, a cut only delays a message: see linkCrossing.
//
// A link can have a rate, which its connections share: see linkCapacity. Modeled sizes only count there, and take no memory.
//
// Deadlines work as in NetworkTransport. InstallSnapshot gets one timeout per 256 KiB, and at least one. A request on a pipeline
// gets one to hand its bytes to the kernel, and another for the response. A timeout closes the pipeline, but a rejection does not.
//
// The model has no tail loss probe, and lacks the shorter pauses of newer kernels between attempts to connect. TCP never
// retransmits what the faults drop and duplicate have lost or added. A pipeline opens at once, whereas real raft may fail to
// dial, and then sends one request at a time.
//
// The package starts goroutines. Use it inside a synctest bubble, or set Options.Wall.
package simnet
