// Package endtoend has only tests. They build raftscope and examples/kv, let "kv demo" record three processes on loopback, and
// check what raftscope says about them. They use only the two programs' command lines and screens.
//
// The cluster runs on the wall clock, and a busy computer causes elections and delays of its own. So the tests take the facts
// from what the clients saw, and never expect anything to be fast.
package endtoend
