package election

// Majority returns how many voters are a majority (raft.go, quorumSize). Code that has a timeline asks replay.Quorum instead.
func Majority(voters int) int { return voters/2 + 1 }
