package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// VoteAnswer is what a candidate has heard from a voter.
type VoteAnswer uint8

// The answers.
const (
	Awaited VoteAnswer = iota // it may still come
	Granted
	Denied
	Unanswered // the request has failed, or the candidate could not store its own vote
)

// BallotVote is one voter's part in a round of an election.
type BallotVote struct {
	Voter   string
	Answer  VoteAnswer
	Request replay.MachineView // zero for the candidate, and for a voter that it has not asked
}

// Ballot is the count of one round of an election.
type Ballot struct {
	At       replay.View // the moment of the count
	Election replay.MachineView
	Round    *sm.Kind     // of its requests: catalog.PreVoteRPC or catalog.VoteRPC
	Votes    []BallotVote // by name. The candidate only has one if it is a voter
}

// RoundOf returns VoteRPC if an election got past its pre-votes, else PreVoteRPC.
func RoundOf(election replay.MachineView) *sm.Kind {
	for m := range election.EachMove {
		if election.Kind().StateName(m.State) == catalog.Voting {
			return catalog.VoteRPC
		}
	}
	return catalog.PreVoteRPC
}

// BallotOf counts the last round of an election. Answers that came after its end do not count.
func BallotOf(v replay.View, election replay.MachineView) Ballot {
	if !election.Open() {
		end := LastMove(election)
		if election.Abandoned() {
			end = LastEvent(election)
		}
		if then := AfterInstant(v, end); then.Events() < v.Events() {
			v = then
		}
		election = v.Of(election.Machine)
	}
	return CountRound(v, election, RoundOf(election))
}

// CountRound counts all answers to one round of an election that have arrived by a moment.
func CountRound(v replay.View, election replay.MachineView, round *sm.Kind) Ballot {
	b := Ballot{At: v, Election: election, Round: round}
	voters := v.Timeline().At(election.BornEvent() + 1).Voters(election.Node())
	b.Votes = make([]BallotVote, 0, len(voters))
	for _, voter := range voters {
		b.put(BallotVote{Voter: voter})
	}

	if slices.Contains(voters, election.Node()) {
		b.put(BallotVote{Voter: election.Node(), Answer: b.ownAnswer()})
	}
	for l := range election.EffectsBack {
		if request := v.Of(l.Machine); IsKind(request, round) && isOfTerm(request, election) {
			_, voter, _ := request.Ends()
			b.put(BallotVote{voter, answerTo(request), request})
		}
	}
	return b
}

// isOfTerm reports whether a request is for the term of an election. After a long disk write, raft can send the requests of one
// election when the next has begun.
func isOfTerm(request, election replay.MachineView) bool {
	asked, term := request.Number(catalog.AttrTerm), catalog.ParseLabel(election.Subject()).Term
	return asked == 0 || term == 0 || asked >= term
}

// put adds a vote, or replaces that of the same voter.
func (b *Ballot) put(x BallotVote) {
	i := slices.IndexFunc(b.Votes, func(other BallotVote) bool { return other.Voter >= x.Voter })
	switch {
	case i < 0:
		b.Votes = append(b.Votes, x)
	case b.Votes[i].Voter == x.Voter:
		b.Votes[i] = x
	default:
		b.Votes = slices.Insert(b.Votes, i, x)
	}
}

func answerTo(request replay.MachineView) VoteAnswer {
	switch request.StateName() {
	case catalog.Done:
		return Granted
	case catalog.Rejected:
		return Denied
	case catalog.Failed:
		return Unanswered
	}
	return Awaited
}

// ownAnswer returns the candidate's answer to itself. Raft only counts its vote once that is on disk (raft.go, electSelf).
func (b Ballot) ownAnswer() VoteAnswer {
	if b.IsPreVote() || b.Election.StateName() == catalog.Won {
		return Granted
	}
	switch write := b.ownWrite(); {
	case !write.Known(): // the run does not record the disk
		return Granted
	case write.Failed():
		return Unanswered
	case write.StateName() == catalog.Done && catalog.ParseLabel(write.Label()).Form == catalog.LabelVoteFor:
		return Granted
	}
	return Awaited
}

// ownWrite returns the last of the writes with which the candidate stores its term and its vote, or the zero view.
func (b Ballot) ownWrite() (last replay.MachineView) {
	for l := range b.Election.EffectsBack {
		write := b.At.Of(l.Machine)
		if !IsKind(write, catalog.Meta) {
			continue
		}
		if catalog.ParseLabel(write.Label()).Form != catalog.LabelTerm {
			return write
		}
		last = write // a later write of the term is that of a rival
	}
	return last
}

// Candidate returns the node that asks for the votes.
func (b Ballot) Candidate() string { return b.Election.Node() }

// IsPreVote reports whether the candidate only asks whether it would get the votes.
func (b Ballot) IsPreVote() bool { return b.Round == catalog.PreVoteRPC }

// Needs returns how many votes are a majority.
func (b Ballot) Needs() int { return election.Majority(len(b.Votes)) }

// Count returns how many voters have given an answer.
func (b Ballot) Count(a VoteAnswer) (n int) {
	for _, x := range b.Votes {
		if x.Answer == a {
			n++
		}
	}
	return n
}

// Peers returns the other voters that the candidate has asked, and that have given an answer.
func (b Ballot) Peers(a VoteAnswer) (names []string) {
	for _, x := range b.Votes {
		if x.Answer == a && x.Request.Known() {
			names = append(names, x.Voter)
		}
	}
	return names
}

// IsLost reports whether too few voters are left for a majority.
func (b Ballot) IsLost() bool { return b.Count(Granted)+b.Count(Awaited) < b.Needs() }

// FirstNo returns how the first voter that said no handled the request, or the zero view if that is not recorded.
func (b Ballot) FirstNo() replay.MachineView {
	for _, x := range b.Votes {
		if x.Answer != Denied {
			continue
		}
		if handler := b.Handler(x); handler.Known() {
			return handler
		}
	}
	return replay.MachineView{}
}

// Handler returns what a voter does with its request, or the zero view. The answer to a second copy of the request goes nowhere.
func (b Ballot) Handler(x BallotVote) (first replay.MachineView) {
	if !x.Request.Known() {
		return first
	}
	for l := range x.Request.EffectsBack {
		if m := b.At.Of(l.Machine); l.Role == catalog.ArrivesAs && m.Known() {
			first = m
		}
	}
	return first
}

// HasAllRequests reports whether a view has all that an election has sent. The loaded part of a long run can begin after it.
func HasAllRequests(v replay.View, election replay.MachineView) bool {
	return v.Timeline().IsLoaded(election.BornEvent())
}
