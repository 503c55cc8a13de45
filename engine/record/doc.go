// Package record records a program that is built on hashicorp/raft.
package record
