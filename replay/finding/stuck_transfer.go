package finding

import (
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var stuckTransfer = Finding{
	Name:  "stuck-transfer",
	Title: "A leader refuses all writes because of a transfer that is over",
	Place: "raft.go, leadershipTransfer",
	Cause: "A leader refuses all writes forever, because it never learns that its transfer is over. The goroutine that " +
		"waits for replication misses the end while its channel is full (raft.go, leadershipTransfer).",
	explains: (*scene).isTransferStuck,
}

// transferRuns is raft's ErrLeadershipTransferInProgress.
const transferRuns = "leadership transfer in progress"

// isTransferStuck reports whether a leader refuses writes because of a transfer that ended while it
// waited for replication.
func (s *scene) isTransferStuck() bool {
	if !s.breaks(rules.WriteCommits) {
		return false
	}
	n := s.Node(s.culprit())
	for write := range newestFirst(s.View, catalog.Exec, n.Name) {
		if write.Open() {
			continue
		}
		if write.Text(catalog.AttrTold) != transferRuns {
			return false
		}
		for transfer := range newestFirst(s.View, catalog.Transfer, n.Name) {
			if _, waited := entered(transfer, catalog.CatchingUp); waited { // raft refuses later ones
				return transfer.Life() == n.Life && !transfer.Open() && !effectOf(s.View, transfer, catalog.Sends).Known()
			}
		}
		break
	}
	return false
}
