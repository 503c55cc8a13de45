// Package tap finds out from outside what the goroutines of hashicorp/raft are doing: which request the main goroutine handles, and
// which of raft's functions is calling. Packages engine/probe and engine/record both need that. It imports only raft.
package tap
