// Package kv is the state machine of raftscope's nodes: a map from keys to values. It has a hash of
// its contents, so that two nodes are easy to compare. It does not simulate time: the engine wraps
// it for that.
package kv
