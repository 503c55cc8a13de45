package probe

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"
)

func itoa(n uint64) string { return strconv.FormatUint(n, 10) }

// reason returns why raft refused a request. The response itself rarely says it. So reason repeats
// raft's own checks (raft.go, appendEntries and requestVote) or quotes raft's log. probe.mu is
// held.
func (r *Request) reason(resp any) string {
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
	return ""
}

// termDiffers begins the reason if the previous entry has another term.
const termDiffers = "previous term differs: "

func (r *Request) appendReason(c *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) string {
	p := r.probe
	switch prev := p.entries[c.PrevLogEntry]; {
	case resp.Term > c.Term:
		return fmt.Sprintf("older term: the request has %d, %s is in %d", c.Term, p.opt.Node, resp.Term)
	case r.storeErr != nil:
		return "store failed: " + r.storeErr.Error()
	case strings.HasPrefix(r.loggedReason, termDiffers):
		return r.loggedReason // what raft has compared; the store can differ from that
	case c.PrevLogEntry > p.end():
		return fmt.Sprintf("previous entry %d missing: the log ends at %d", c.PrevLogEntry, p.end())
	case prev == nil && p.isCompacted(c.PrevLogEntry):
		return "previous " + p.compactedReason(c.PrevLogEntry)
	case prev == nil && c.PrevLogEntry > 0 && !p.opt.Untracked.Has(c.PrevLogEntry):
		return fmt.Sprintf("previous entry %d missing: the log begins at %d", c.PrevLogEntry, p.bounds().First)
	case r.loggedReason != "":
		return r.loggedReason
	}
	return "raft gave no reason"
}

func (r *Request) voteReason(asked, current uint64) string {
	switch {
	case r.storeErr != nil:
		return "store failed: " + r.storeErr.Error()
	case r.loggedReason != "":
		return r.loggedReason
	case asked < current:
		return fmt.Sprintf("older term: the request has %d, %s is in %d", asked, r.probe.opt.Node, current)
	}
	return "raft gave no reason"
}

// isCompacted reports whether an entry is only in the node's snapshot. Raft looks for it in the log
// (raft.go, appendEntries), so it refuses the request. p.mu is held.
func (p *Probe) isCompacted(index any) bool {
	i, ok := index.(uint64)
	return ok && i > 0 && i <= p.covered.Index && p.entries[i] == nil && !p.opt.Untracked.Has(i)
}

func (p *Probe) compactedReason(index uint64) string {
	reason := fmt.Sprintf("entry %d compacted: raft looks for it in the log", index)
	first := p.bounds().First
	if first == 0 {
		return reason + ", which is empty"
	}
	return reason + fmt.Sprintf(", which begins at %d", first)
}
