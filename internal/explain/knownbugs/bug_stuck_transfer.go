package knownbugs

import (
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var stuckTransfer = RaftBug{
	Name:  "stuck-transfer",
	Title: "A leader refuses all writes because of a transfer that is over",
	Rules: []string{rules.WriteCommits},
	Place: "raft.go, leadershipTransfer",
	Cause: "A leader refuses all writes forever, because it never learns that its transfer is over. The goroutine that " +
		"waits for replication misses the end while its channel is full (raft.go, leadershipTransfer).",
	explains: (*violationContext).isTransferStuck,
}

// isTransferStuck reports whether a leader refuses writes because of a transfer that ended while it waited for room in the
// channel of a replication. Only an earlier transfer of the same term can have filled that.
func (s *violationContext) isTransferStuck() bool {
	writes := s.involved(catalog.Exec)
	if !s.breaksRule(rules.WriteCommits) || len(writes) == 0 || told(writes[0]) != catalog.FailTransferring {
		return false
	}
	var stuck replay.MachineView
	for transfer := range newestFirst(s.View, catalog.Transfer, s.culprit) {
		_, began := lastEntered(transfer, catalog.CatchingUp)
		_, sent := lastEntered(transfer, catalog.Sent)
		switch {
		case transfer.BornEvent() < s.Newest(catalog.Node, s.culprit).BornEvent():
			return false
		case !began: // raft has refused it
		case !stuck.Known():
			if stuck = transfer; sent || stuck.Open() {
				return false
			}
		case !sent && told(transfer) == catalog.FailTransferTimeout && s.shareReplication(transfer, stuck):
			return true
		}
	}
	return false
}

// shareReplication reports whether two transfers can have waited for the same replication. Raft does not say which target it picks.
func (s *violationContext) shareReplication(a, b replay.MachineView) bool {
	term := func(transfer replay.MachineView) uint64 {
		began, _ := lastEntered(transfer, catalog.CatchingUp)
		return s.Timeline().At(began).Node(transfer.Node()).Term
	}
	return term(a) == term(b) && (a.Label() == b.Label() || a.Label() == catalog.LabelAnyPeer || b.Label() == catalog.LabelAnyPeer)
}

// told returns the error that a caller got.
func told(call replay.MachineView) catalog.Failure {
	return catalog.ParseFailure(call.Text(catalog.AttrTold))
}
