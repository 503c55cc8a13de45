// Package plainraft has only tests. They reproduce findings with hashicorp/raft alone, without any code
// of raftscope. Most run on the wall clock, over its TCP transport. A test passes if the bug is there.
//
// To run them elsewhere, copy this folder into a module that requires hashicorp/raft.
//
// Raft's timeouts are an hour long, so that only the test decides what happens next. The flag
// -defaults uses raft's default timeouts instead. Then the tests need an idle machine.
package plainraft
