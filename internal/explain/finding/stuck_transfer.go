package finding

import (
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var stuckTransfer = Finding{
	Name:  "stuck-transfer",
	Title: "A leader refuses all writes because of a transfer that is over",
	Rules: []string{rules.WriteCommits},
	Place: "raft.go, leadershipTransfer",
	Cause: "A leader refuses all writes forever, because it never learns that its transfer is over. The goroutine that " +
		"waits for replication misses the end while its channel is full (raft.go, leadershipTransfer).",
	explains: (*scene).isTransferStuck,
}

// isTransferStuck reports whether a leader refuses writes because of a transfer that ended while it
// waited for replication.
func (s *scene) isTransferStuck() bool {
	writes := s.involved(catalog.Exec)
	if !s.breaks(rules.WriteCommits) || len(writes) == 0 || catalog.ParseFailure(writes[0].Text(catalog.AttrTold)) != catalog.FailTransferring {
		return false
	}
	for transfer := range newestFirst(s.View, catalog.Transfer, s.culprit()) {
		if _, began := entered(transfer, catalog.CatchingUp); began { // raft has refused the later ones
			_, sent := entered(transfer, catalog.Sent)
			return transfer.BornEvent() > s.Newest(catalog.Node, s.culprit()).BornEvent() && !transfer.Open() && !sent
		}
	}
	return false
}
