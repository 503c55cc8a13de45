package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// tellFate tells who has stored an entry that its leader could not commit, and what the next leader has done with it.
func (t *reasonBuilder) tellFate() {
	fate := t.v.Fate(t.Entry)
	decided := facts.ViewAtDecision(t.v, t.Entry)
	successor, isReplaced := facts.SuccessorOf(decided, t.Entry)
	switch {
	case fate == replay.FateNeverStored:
	case isReplaced:
		t.tellHolders(t.v.Timeline().At(successor.Event))
		t.add(plainStatement(successor.Event, successor.Node+t.successorWords(successor, fate)))
	case !t.Attempt.Known() || !t.Attempt.Failed():
	case !facts.IsCommitted(fate):
		t.tellHolders(t.v)
	}
}

// tellHolders tells which nodes had stored the entry by a moment.
func (t *reasonBuilder) tellHolders(then replay.View) {
	var last sm.Time
	holders := t.Nodes.Where(func(c *facts.EntryCopy) bool { return c.Stored.Reached && c.Stored.At <= then.Now() })
	for _, node := range holders {
		last = max(last, t.Nodes.On(node).Stored.At)
	}
	if len(holders) == 0 {
		return
	}

	text := List(holders) + " stored " + t.entry
	if !t.Attempt.Known() { // a user may have forged it
		text = List(holders) + " had " + t.entry
	}

	// A real server that is not recorded may have it too.
	isAll := t.v.Records().Faults && t.v.Missing() == 0
	if isAll && len(holders) < then.Quorum(t.Entry.Node()).Needs() {
		text = t.only(holders) + text
	}
	c := plainStatement(t.v.Timeline().AtTime(last-1).Events(), text)
	c.isMinor = true
	t.add(c)
}

// only returns the words before the few nodes that had stored the entry by some moment. Others may have stored it since.
func (t *reasonBuilder) only(holders []string) string {
	if all := t.Nodes.Where(func(c *facts.EntryCopy) bool { return c.Stored.Reached }); len(all) > len(holders) {
		return "At first, only "
	}
	return "Only "
}

func (t *reasonBuilder) successorWords(s facts.Successor, fate string) string {
	won := " became leader"
	if s.Node == t.Entry.Node() && t.Attempt.Known() {
		won += " again"
	}

	switch {
	case s.HadEntry && facts.IsCommitted(fate):
		return won + " and committed " + t.entry
	case s.HadEntry:
		return won + " with " + t.entry
	case s.RivalTerm == s.Term:
		return won + " and stored another " + t.entry
	case s.RivalTerm != 0:
		return won + " and had another " + t.entry
	case t.Nodes.On(s.Node).Holds(): // in a snapshot
		return won
	}
	return won + " without " + t.entry
}

// tellApplies tells which state machines have not applied the entry as they should.
func (t *reasonBuilder) tellApplies() {
	for i := range t.Nodes {
		row := &t.Nodes[i]
		for _, s := range row.Setbacks {
			var how string
			switch s.Kind {
			case facts.FailedApply:
				how = " failed to apply " + t.entry + Around(" (", clipReason(s.Last.Op.Fault().Error), ")")
			case facts.WrongApply:
				how = " applied " + t.entry + " with a wrong result"
			default:
				continue
			}

			c := nodeDoes(s.Last.Event, row.Node, how, how)
			if _, isWrong := t.v.Diverged(row.Node); isWrong { // a restart or a snapshot repairs it
				c.one += ", so its data is wrong"
				c.many += ", so their data is wrong"
			}
			t.add(c)
		}
	}
}

// tellRemovals tells which nodes have given the entry up for a leader's log. If a user has taken it, that is among the faults.
func (t *reasonBuilder) tellRemovals() {
	for i := range t.Nodes {
		row := &t.Nodes[i]
		var c nodeStatement
		switch row.Departure.Way {
		case replay.LeftByTruncation:
			request := facts.CauseAs(t.v, t.v.Machine(row.Departure.Machine).RemovedBy(), catalog.TruncatesBy)
			if !request.Known() {
				continue
			}
			leader, _ := endsOf(request)
			c = nodeDoes(row.Departure.Event, row.Node, " heard from "+leader+", it removed "+t.entry, " heard from "+leader+", they removed "+t.entry)
			c.before = "When "
		case replay.LeftBySnapshot:
			c = nodeDoes(row.Departure.Event, row.Node, " got a snapshot without "+t.entry, " got a snapshot without "+t.entry)
		case replay.LeftByOverwrite:
			c = nodeDoes(row.Departure.Event, row.Node, " overwrote its old "+t.entry, " overwrote their old "+t.entry)
		default:
			continue
		}
		c.isMinor = true
		t.add(c)
	}
}

// tellRetry tells that a later attempt has made up for the one that has failed.
func (t *reasonBuilder) tellRetry() {
	if !t.Attempt.Known() || !facts.IsRetried(t.Attempt) {
		return
	}

	last := facts.LastAttempt(t.v, t.Attempt.Machine)
	if o := t.v.Outcome(last.Machine); o.Told == catalog.ToldOK && o.Entry != nil {
		t.add(plainStatement(facts.LastMove(last), o.Entry.Node()+" committed the client's retry as entry "+itoa(facts.IndexOf(o.Entry))))
	}
}
