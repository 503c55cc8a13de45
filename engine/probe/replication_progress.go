package probe

import (
	"math"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm/catalog"
)

// peerProgress follows raft's next and match index of one replication, by the rules with which readers derive them.
// p.mu is held throughout this file.
type peerProgress struct {
	tap.Progress
	votes   bool
	cutOff  int           // raft may ignore the answers to pipelined requests up to this number
	unsure  bool          // the order of goroutines decides what raft has after this instant
	twinned bool          // the requests of another replication look the same
	told    *tap.Progress // as last recorded, while it is read; otherwise nil
}

// beginProgress follows raft when it starts a replication (raft.go, startStopReplication).
func (p *Probe) beginProgress(r *replication) {
	if p.inside == nil {
		return
	}
	r.progress.Next, r.progress.votes = p.inside.LastIndex()+1, p.config.hasVoter(r.peer)
	if r.term > p.replicated[r.peer] {
		p.replicated[r.peer] = r.term
		return
	}
	for _, twin := range p.replications {
		if twin.peer == r.peer {
			twin.progress.twinned = true
		}
	}
}

func (c indexedConfig) hasVoter(name string) bool {
	return slices.ContainsFunc(c.Servers, func(s raft.Server) bool { return string(s.ID) == name && s.Suffrage == raft.Voter })
}

// setVote follows a new configuration. Raft resets the match index if the vote changes, before or after an answer of this instant.
func (g *peerProgress) setVote(votes bool) {
	if votes != g.votes {
		g.votes, g.unsure = votes, true
	}
}

// accepted follows raft when a peer has accepted a request (replication.go, updateLastAppended and sendLatestSnapshot).
func (g *peerProgress) accepted(request any) {
	var last uint64
	switch q := request.(type) {
	case *raft.InstallSnapshotRequest:
		last = q.LastLogIndex
	case *raft.AppendEntriesRequest:
		if len(q.Entries) == 0 {
			return
		}
		last = q.Entries[len(q.Entries)-1].Index
	}
	g.Next = last + 1
	if g.votes {
		g.Match = max(g.Match, last)
	}
}

// answered follows raft when a request ends. resp is nil after an error, or if the peer has a newer term.
func (g *peerProgress) answered(c *Call, resp any, refused bool) {
	if !c.pipelined { // so the last pipeline is over
		g.cutOff = c.number
	}
	answer, isAppend := resp.(*raft.AppendEntriesResponse)
	switch {
	case c.pipelined && c.number <= g.cutOff:
		g.unsure = true
	case resp != nil && !refused:
		g.accepted(c.request)
	case c.pipelined: // raft reads no more answers of this pipeline (replication.go, pipelineDecode)
		g.cutOff = math.MaxInt
	case isAppend:
		g.Next = max(min(g.Next-1, answer.LastLog+1), 1)
	}
}

func (p *Probe) compareProgress(r *replication) {
	g := &r.progress
	has, ok := p.inside.Progress(r.peer, r.term)
	if !ok || g.twinned && !p.isCorrupted() {
		return
	}
	if g.unsure {
		g.Progress, g.unsure = has, false
	}
	switch {
	case g.told == nil && p.isCorrupted():
	case g.told == nil && has == g.Progress, g.told != nil && has == *g.told:
		return
	case g.told != nil:
	case has.Next != g.Next:
		p.report(r.machine, ruleOfIndexes, r.peer+"'s next index", has.Next, g.Next)
	default:
		p.report(r.machine, ruleOfIndexes, r.peer+"'s match index", has.Match, g.Match)
	}
	g.told = new(has)
	r.machine.Attr(catalog.AttrLastIndex, int64(has.Match))
	r.machine.Attr(catalog.AttrIndex, int64(has.Next))
}
