package probe

import (
	"strconv"

	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

func itoa(n uint64) string { return strconv.FormatUint(n, 10) }

// reason returns why raft refused a request. The response itself rarely says it. So reason repeats
// raft's own checks (raft.go, appendEntries and requestVote) or quotes raft's log. probe.mu is
// held.
func (r *Request) reason(resp any) catalog.Rejection {
	switch c := r.command.(type) {
	case *raft.AppendEntriesRequest:
		return r.appendReason(c, resp.(*raft.AppendEntriesResponse))
	case *raft.RequestVoteRequest:
		return r.voteReason(c.Term, resp.(*raft.RequestVoteResponse).Term)
	case *raft.RequestPreVoteRequest:
		return r.voteReason(c.Term, resp.(*raft.RequestPreVoteResponse).Term)
	case *raft.InstallSnapshotRequest:
		return r.voteReason(c.Term, resp.(*raft.InstallSnapshotResponse).Term)
	}
	return catalog.Rejection{}
}

func (r *Request) appendReason(c *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) catalog.Rejection {
	p := r.probe
	switch prev := p.entries.peek(c.PrevLogEntry); {
	case resp.Term > c.Term:
		return catalog.Rejection{Cause: catalog.RejectOlderTerm, Asked: c.Term, Term: resp.Term, Text: p.opt.Node}
	case r.storeErr != nil:
		return catalog.Rejection{Cause: catalog.RejectStoreFailed, Text: r.storeErr.Error()}
	case r.loggedReason.Cause == catalog.RejectPrevDiffers:
		return r.loggedReason // what raft has compared; the store can differ from that
	case c.PrevLogEntry > p.end():
		return catalog.Rejection{Cause: catalog.RejectLogEnds, Index: c.PrevLogEntry, Last: p.end()}
	case prev == nil && p.isCompacted(c.PrevLogEntry):
		return catalog.Rejection{Cause: catalog.RejectPrevCompacted, Index: c.PrevLogEntry, First: p.bounds().First}
	case prev == nil && c.PrevLogEntry > 0 && !p.opt.Untracked.Has(c.PrevLogEntry):
		return catalog.Rejection{Cause: catalog.RejectLogBegins, Index: c.PrevLogEntry, First: p.bounds().First}
	case r.loggedReason != (catalog.Rejection{}):
		return r.loggedReason
	}
	return catalog.Rejection{Cause: catalog.RejectUnexplained}
}

func (r *Request) voteReason(asked, current uint64) catalog.Rejection {
	switch {
	case r.storeErr != nil:
		return catalog.Rejection{Cause: catalog.RejectStoreFailed, Text: r.storeErr.Error()}
	case r.loggedReason != (catalog.Rejection{}):
		return r.loggedReason
	case asked < current:
		return catalog.Rejection{Cause: catalog.RejectOlderTerm, Asked: asked, Term: current, Text: r.probe.opt.Node}
	}
	return catalog.Rejection{Cause: catalog.RejectUnexplained}
}

// isCompacted reports whether an entry is only in the node's snapshot. Raft looks for it in the log
// (raft.go, appendEntries), so it refuses the request. p.mu is held.
func (p *Probe) isCompacted(i uint64) bool {
	return i > 0 && i <= p.covered.Index && p.entries.peek(i) == nil && !p.opt.Untracked.Has(i)
}
