// Package majority has the one formula for the size of a quorum. Code that has a timeline asks replay.Quorum instead.
package majority

// Of returns how many voters are a majority (raft.go, quorumSize).
func Of(voters int) int { return voters/2 + 1 }
