package replay

import "raftscope/sm/catalog"

// Refusal explains an error of hashicorp/raft. It returns "" if the error is clear on its own.
func Refusal(err string) string { return catalog.Meaning(err) }
