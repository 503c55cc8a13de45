// Package tap finds out from outside what hashicorp/raft is doing: which requests it sends, which one its main goroutine handles, and
// which of its functions is calling. Packages engine/probe and engine/record both need that. It imports only raft and its codec.
package tap
