// Package calls is the format of a server's recording: the calls that raft made to its stores, its transport, its state machine
// and its logger, and when each returned.
//
// Package engine/record writes it inside a production server, where every microsecond counts. So it has only what happened, and no
// state machines and no links. Package join works these out when the recording is opened.
//
// A file is [Magic], followed by frames of package wire. Each frame holds one [Batch]. A batch needs no other one: it names its
// server, and restates what the server knew. So a file can lose any of its frames, and files can be appended to each other.
// docs/formats/recordings.md describes the frames, and the types uvarint, varint and string.
//
// Decoding trusts no input. It does not check that calls make sense.
//
// # Batches
//
// A batch has the records of one life in one flush interval. A life begins with a call of raft.NewRaft. Times are nanoseconds
// since then, on the server's monotonic clock. A batch is one frame, whose header has:
//
//   - count: the number of records
//   - first: the number of the batch in its life, from 1
//   - from: when the batch begins, at least 0
//   - to: when the batch ends, at least from, and at most 20 years of 365 days
//
// A reader must expect the following:
//
//   - A file can hold several lives, and several servers. The batches of one life are in order.
//   - Batches can be missing, even at a life's start. The batch numbers show such gaps.
//   - The same batch can be in several files, because dumps overlap. To recognize such duplicates, compare the field life and the
//     batch number.
//   - The last frame can be incomplete. The recorder removes such a frame before it appends the next one, so a file can shrink
//     while you read it.
//
// A payload has at most 4 MiB when unpacked. It has at most 262144 records, and at most 262144 items in all its lists. The total
// unpacked size of the frames must not exceed 64 times their stored size. If a batch compresses too well for this limit, the
// recorder pads the payload with a skippable zstd frame.
//
// raftscope refuses a call that stores more than 4096 entries, and a batch that stores more than 20000. The recorder stays within
// both limits, and ends a batch when it reaches 64 KiB. raftscope also refuses files whose events would need too much memory. It
// allows 24 MiB, plus 48 KiB for each byte of the files.
//
// # Forms
//
// A form is the encoding of one type of value, and its name is in angle brackets. To decode the forms <op>, <index> and <name>,
// you need to remember earlier values of the payload. Reset the last <op>, the last <index> and the list of names at the start of
// each batch. Do not reset them between the batch's head and its records.
//
//   - <uint>, <int>: a uvarint, a varint
//   - <size>: a varint from 0 to 2^31 - 1
//   - <text>: a string of at most 512 bytes. A longer one is cut, even inside a character
//   - <flags>: a uvarint. The lowest bit is the first flag. Ignore the bits that you do not know
//   - <list of X>: a uvarint count, and that many X
//   - <op>: the number of an operation: a varint difference from the last <op>. The first <op> of a batch counts from 0
//   - <index>: a log index, as a uvarint. The value 0 means index 0, and leaves the last <index> unchanged. From any other value,
//     subtract 1, and read the result as a zigzag-coded difference from the last <index>. Until there is a last <index>, count
//     from 0
//   - <name>: a uvarint. 0 introduces a new name: a <text> follows, and gets the next number, from 1. Any other value is the
//     number of an earlier name
//   - <hash>: a <uint> of 32 bits, which you can only compare with hashes of the same log index. 0 is unknown
//   - <position>: term <uint>, <index>
//   - <member>: ID <name>, address <name>, suffrage <uint> (0 voter, 1 nonvoter, 2 staging)
//   - <configuration>: index of its entry <uint>, <list of member>
//   - <entry>: type <uint> (0 command, 1 no-op, 4 barrier, 5 configuration), <flags> (label, proposal, members, hash),
//     <position>, bytes of data <size>. Then come the fields whose flags are set, in this order: label <text>, proposal <op>,
//     <list of member>, <hash>
//   - <request>: type <uint> (0 AppendEntries, 1 RequestVote, 2 RequestPreVote, 3 InstallSnapshot, 4 TimeoutNow), <flags> (the
//     first is defined by the Send or Receive record, the second means leadership transfer), term <uint>, <position>, number of
//     entries <size>, commit <index>, bytes of the snapshot <int>
//   - <role>: <uint>: 0 follower, 1 candidate, 2 leader, 3 shut down
//   - <cause>: <uint>: 0 unknown, 1 conflict with the leader's log, 2 snapshot installed, 3 snapshot taken, 4 threshold reached,
//     5 the application asked, 6 backup restored
//
// A request's <position> depends on its type:
//
//   - AppendEntries: the entry just before the new entries.
//   - RequestVote and RequestPreVote: the candidate's last entry.
//   - InstallSnapshot: the last entry that the snapshot covers.
//
// # The head of a batch
//
// It has these fields, in this order:
//
//   - life: u64: random, and never 0
//   - what comes before: <uint>: 0 the previous batch, 1 nothing (raft starts), 2 the recorder was off, 3 sampling left something
//     out
//   - wall clock at "from": <int>: nanoseconds since 1970
//   - operations in the earlier batches of the life: <uint>
//   - operations that the recorder has dropped so far: <uint>, summed over all lives that it records
//   - server: ID <name>, address <name>, the application's name for it <text>, raft's version <text>
//   - settings: heartbeat timeout <int>, commit timeout <int>, <flags> (no pre-vote, no snapshot restore on start, recorded in a
//     test, notices pauses)
//   - state at "from": <role>, term <uint>, leader <name> (empty if it knows none)
//   - its log: first <index>, newest snapshot <position>, applied <index>, commit <index>, last <index>, last <entry> (index 0 if
//     unknown)
//   - its members: newest <configuration>, and the <configuration> before it (empty once the newest is committed)
//   - more: a string, usually empty. Its first byte says why the recorder stops after this batch while raft runs: 1 switched off,
//     2 closed. Ignore other values. With the flag "notices pauses", a list of the times in which the process did not run can
//     follow. Each has its start <uint> and its length <uint>, and ends by "to". The start counts from the end of the pause
//     before, or from "from". Skip further bytes
//
// # Records
//
// The records fill the rest of the payload. Each has its time (<uint>), its tag (<uint>), and the fields below. The time is a
// difference from the previous record's time. The first record counts from the header's "from". Records do not store their
// length, so you cannot skip one with an unknown tag. Such a tag makes the batch unreadable.
//
//   - 1 Store: <op>, <list of entry> (at least one)
//   - 2 Delete: <op>, first <uint>, last <uint>, <cause>
//   - 3 Set: <op>, key <text>, number <uint>, candidate <text>, bytes of the value <size>, number of the heartbeat operation that
//     causes this call <uint> (0 if none)
//   - 4 Vote: address of the candidate <text>
//   - 5 Apply: <list of index> (at least one). Only releases up to 0.7.0 write this tag. Later releases write tag 26
//   - 6 Applied: no fields
//   - 7 Snapshot: <op>, <position>, <configuration>, <cause>
//   - 8 Restore: <op>, <position>, <configuration>, bytes <int>
//   - 9 Propose: <op>, bytes of the command <size>, label <text>
//   - 10 Done: <op>, bytes of a snapshot <int>, error <text>
//   - 11 Send: <op>, receiver <name>, <request> (its first flag: pipelined)
//   - 12 Receive: <op>, sender <name>, <request> (its first flag: goes to the heartbeat handler)
//   - 13 Take: <op>
//   - 14 Answer: <op>, <flags> (success, no backoff), term <uint>, last <index>, error <text>
//   - 15 Commit: <index>
//   - 16 Become: <role>
//   - 17 Follow: leader <name>
//   - 18 Find: <configuration>
//   - 19 Line: level <uint> (1 trace to 5 error), message <text>, a list of: key <text>, value <text>, <flags> (the value names a
//     server)
//   - 20 Mark: <text>
//   - 21 Capture: <op>, <cause>
//   - 22 Panic: method <text>, first <index>, last <index>, value <text> (only in a test)
//   - 23 Reject: <index>, the FSM's error <text>
//   - 24 Refuse: the stopped server that got a write <name>, bytes of the command <size>
//   - 25 EndTest: no fields
//   - 26 Apply: <list of entry> (at least one), as the FSM got them. If an entry's term is 0, only its index is known
//   - 27 Return: <index>, what the FSM returned <text> (empty for nil), <hash>
//   - 28 Fail: how <uint> (0 reported, 1 panic, 2 timeout, 3 noticed afterward, 4 a panic that the test may still recover), test
//     <text>, line <text>, message <text>, time from this record to the failure <uint>, time since the previous test passed
//     <uint> (or 0)
//   - 29 Clock: the clock's name <text> (the same for all lives that share the clock), the life's start on that clock <uint>
//
// An operation begins with one record and ends with another, which can be in a later batch:
//
//   - Done ends the Store, Delete, Set, Capture, Snapshot, Restore or Propose that has the same <op>.
//   - Answer ends the Send or Receive that has the same <op>.
//   - Applied ends the most recent Apply.
//
// In Done and Answer, an empty error means success.
//
// A Become record with role 3 means that raft has shut down. Only three types of record can follow it: Propose, a Done that ends
// a Propose, and Fail.
//
// The records Return, Reject, Refuse, EndTest, Fail and Clock only occur in recordings of tests. The same is true of hashes. A
// Fail record with "how" = 4 reports a panic that the test may still recover from. Only count that panic as a failure if a later
// Fail record has "how" = 1 and the same line.
//
// The command merge turns an Apply record into a state change of each entry that was applied. But the node's recorded log can
// lack an entry, for example when the node replays old entries after a restart. The merged run then has an fsm-apply operation
// instead.
//
// The merged run's join operation describes a test's first failure in its attributes test-name, test-line, test-message,
// test-since and test-failure.
//
// # Example of a server's recording
//
// This file has batch 1 of life 7, from 100 to 200. Server "a" at "a:1" leads term 2. Its log is empty, and the other fields of
// the head are zero. At 110, operation 1 begins to store a command of 3 bytes, at index 5 in term 2. At 150, the operation is
// done. Nothing is compressed:
//
//	895253430d0a1a0a0200534552564552f55253463a0000000600000002000000
//	3a0000000000000001000000000000006400000000000000c800000000000000
//	0e8464bfdab308550700000000000000000000000001610003613a3100000000
//	00020201000000000000000000000000000000000a0102010000020b06280a00
//	0000
package calls
