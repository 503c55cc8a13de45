package inspect

import (
	"cmp"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// NodeTitle returns a node with its role and term: "n2 leader in term 2".
func NodeTitle(v replay.View, name string) string {
	switch n := v.Node(name); {
	case n.Unseen:
		return name + " " + narrate.NotRecorded
	case n.Role == "":
		return name
	default:
		return name + " " + strings.ToLower(n.Role) + " in term " + Number(n.Term).String()
	}
}

// Node returns the fields of a node. Its cost does not grow with the log.
func Node(v replay.View, name string) (s FieldSheet) {
	life, n := v.Newest(catalog.Node, name), v.Node(name)
	if !life.Known() {
		s.remark(absent(v, n))
		return s
	}
	in := newInspector(v, life)
	for _, shown := range []string{catalog.AttrTerm, catalog.AttrLeader, catalog.AttrCommit, catalog.AttrSnapshot, catalog.AttrUntracked, catalog.AttrHash, catalog.AttrChanges} {
		in.takeAttr(shown)
	}
	in.takeAttr(catalog.AttrTimedOut) // it marks one instant, and is no state of the node
	if since := v.DiffersSince(name); since > 0 {
		in.add(Field{"differs since", Number(since)})
	}
	if life.App() != "" {
		in.states(v, glimpseFields)
	}
	in.vote(facts.StoredVoteOf(v, name))
	if n.Up {
		in.timers(n)
	}
	in.log(n)
	in.cache(name)
	if n.Up && n.Role == catalog.Leader {
		in.followers(name)
	}
	if life.App() == "" {
		in.data(n)
	}
	if in.m.Text(catalog.AttrConfig) == in.m.Text(catalog.AttrConfigCommitted) {
		in.takeAttr(catalog.AttrConfigCommitted)
	}
	in.others()
	return in.FieldSheet
}

// absent says why a node has no life.
func absent(v replay.View, n replay.NodeState) string {
	switch narrate.DownWords(v, n) {
	case narrate.NotKnown:
		return "The start of this node is not in the recording."
	case narrate.NotRecorded:
		return "This server is not recorded: " + narrate.ActivityOf(v, n.Name).Text + ". You only see its messages to and from the others."
	}
	return "This node has not started yet."
}

func (in *inspector) log(n replay.NodeState) {
	span := in.v.LogSpan(n.Name)
	log, snapshot := textField("log", "empty"), Field{Name: "no snapshot"}
	var stored, untracked Field
	if span.Last > 0 {
		log.Value = IndexRange{span.First, span.Last}
	}
	if span.Stored < span.Last {
		stored = Field{"on disk up to", Number(span.Stored)}
		if facts.IsCached(in.v, n.Name, span.Stored) {
			stored.Name = "stored up to"
		}
	}
	if span.Untracked.Last > 0 {
		untracked = Field{"untracked", IndexRange(span.Untracked)}
	}
	if span.Snapshot > 0 {
		snapshot = Field{"snapshot", LogPosition{Term: span.SnapTerm, Index: span.Snapshot}}
	}
	in.add(log, stored, untracked, Field{"commit", Number(n.Commit)}, Field{"applied", Number(n.Applied)}, snapshot)
	if b, _ := facts.ApplyBlockage(in.v, n.Name); b.Exists() {
		in.remark(human.Sentence(latency.ChangedVariable(b).Clause()))
	} else if n.Up && n.Applied < n.Commit {
		for _, e := range in.v.LogBetween(n.Name, n.Commit, n.Commit) {
			if what := e.Label(); what == catalog.TypeNoOp || what == catalog.TypeBarrier {
				in.remark("(" + what + "s are never applied)")
			}
		}
	}
}

// cache adds what a power cut would take from a node, or has taken.
func (in *inspector) cache(node string) {
	if cached := narrate.CacheContents(in.v, node); cached != "" {
		in.add(Field{Name: "no sync"}, textField("only cached", cached))
	} else if in.v.Cache(node).NoSync {
		in.add(Field{Name: "no sync"}, Field{Name: "no entry or vote is cached"})
	}
	if loss := narrate.PowerLoss(in.v, in.m); loss != "" {
		in.remark(loss)
	}
}

// followers adds what a leader knows of each peer. Raft does not expose that, so it is derived from their messages.
func (in *inspector) followers(leader string) {
	for _, m := range in.v.Unfinished(catalog.Replication) {
		from, peer, _ := m.Ends()
		if from != leader || m.Life() != in.m.Life() || m.Born() < in.m.Since() {
			continue
		}
		p, mode := in.v.Progress(leader, peer), Field{Name: m.StateName()}
		if m.State() == catalog.ReplicationPipelining {
			mode.Name = "pipelined"
		}
		var inFlight Field
		if len(p.Requests) > 0 {
			inFlight = Field{"in flight", Number(len(p.Requests))}
		}
		in.add(textField("", peer), Field{"next", Number(p.Next)}, Field{"match", Number(p.Match)}, mode, inFlight)
		if b := facts.SendBlockage(in.v, leader, peer); b.Exists() {
			in.remark(human.Sentence(latency.ChangedVariable(b).Clause()))
		}
	}
}

// A node's fields only have a glimpse of its data, because the cockpit asks for them in every frame.
const (
	glimpseEntries = 48
	glimpsePairs   = 8
)

func (in *inspector) data(n replay.NodeState) {
	name, label := n.Name, "data"
	if !n.Up {
		label = "last data"
	}
	d := dataOf(in.v, name, glimpseEntries)
	if len(d.Pairs) == 0 && !d.partial {
		in.addText(label, cmp.Or(d.Unknown, "none"))
		return
	}
	line := append(make(FieldLine, 0, glimpsePairs+1), Field{Name: label})
	for _, p := range d.Pairs[:min(len(d.Pairs), glimpsePairs)] {
		line = append(line, Field{Value: p})
	}
	in.add(line...)
	if more := len(d.Pairs) - glimpsePairs; d.partial {
		in.remark("print data " + name + " has all keys")
	} else if more > 0 {
		in.remark("print data " + name + " has " + human.Count(more, "more key"))
	}
}

var voteOrigins = [...]string{
	facts.NeverVoted:      "none",
	facts.VoteForged:      "as in its forged files",
	facts.VoteNotRecorded: narrate.NotRecorded,
	facts.VoteNotLoaded:   "not in this part of the run",
}

// vote adds the last vote that a node has given. If its disk says something else, it adds both keys.
func (in *inspector) vote(s facts.StoredVote) {
	switch {
	case s.Candidate == "":
		in.addText("vote", voteOrigins[s.Before])
	case s.GivenIn == 0:
		in.addText("voted for", s.Candidate)
	default:
		in.addText("voted for", s.Candidate+" in term "+Number(s.GivenIn).String())
	}
	if !s.IsTorn {
		return
	}

	term := Number(s.Term)
	in.add(Field{catalog.KeyLastVoteTerm, term}, textField(catalog.KeyLastVoteCand, cmp.Or(s.Candidate, voteOrigins[s.Before])))

	if cut, _ := facts.PowerCutNow(in.v, in.m.Node()); cut.ForgetsVote() {
		in.remark("Only the term of a newer vote is in its cache.")
	} else {
		in.remark("Only the term of a newer vote is on its disk.")
	}
	if s.Candidate != "" {
		in.remark("To raft, that is a vote for " + s.Candidate + " in term " + term.String() + ".")
	}
}
