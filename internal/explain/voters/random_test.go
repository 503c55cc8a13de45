package voters_test

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/voters"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// TestRandomElections checks the table of each node's newest election after every instant of runs with random faults.
func TestRandomElections(t *testing.T) {
	const seeds = 40
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.QuickIf(t, seed < 5)
			tier.SlowAfterFirst(t)
			t.Parallel()
			run := scenariotest.Elections(t, uint64(seed))
			for events := 0; events < run.Events() && !t.Failed(); {
				events = run.EndOfInstant(events)
				v := run.At(events)
				checkStalemate(t, v)
				for _, node := range v.Nodes() {
					if e := v.Newest(catalog.Election, node); e.Known() && (e.Open() || v.Now()-e.Since() < 50e6) {
						checkTable(t, v, e)
					}
				}
			}
		})
	}
}

// checkStalemate fails if a node wins after a stalemate, before any command has changed the cluster.
func checkStalemate(t *testing.T, v replay.View) {
	if _, ok := facts.StalemateOf(v); !ok {
		return
	}
	run := v.Timeline()
	until := run.Events()
	for _, event := range run.View().Commands() {
		if int(event) >= v.Events() && !grammar.ClassOf(run.Event(int(event)).Text).Passive() {
			until = min(until, int(event))
		}
	}
	if run.At(until).Count(catalog.Election, catalog.Won) > v.Count(catalog.Election, catalog.Won) {
		t.Errorf("at %d, nobody can win, but a node wins before event %d", v.Now(), until)
	}
}

func checkTable(t *testing.T, v replay.View, e replay.MachineView) {
	table, yes := voters.Of(v, e), 0
	for _, r := range table.Rows {
		if r.Answer == facts.Granted {
			yes++
		}
		if fault := faultOfRow(v, e, table, r); fault != "" {
			t.Errorf("at %d, %s: %s says %s, %q: %s", v.Now(), e.Name(), r.Node, r.Said(), table.Because(v, r), fault)
		}
	}

	hasMajority := 2*yes > len(table.Rows)
	isCounting := e.Open() && !v.Node(e.Node()).Frozen && !facts.MainBlockerOf(v, e.Node()).Disk.Known()
	failedOwnVote := table.Rows[0].Answer == facts.Unanswered
	switch {
	case len(table.Rows) != len(v.Voters(e.Node())) || table.Rows[0].Node != e.Node():
		t.Errorf("at %d, %s has the rows %v", v.Now(), e.Name(), table.Rows)
	case e.StateName() == catalog.Won && !hasMajority, isCounting && hasMajority && !failedOwnVote:
		t.Errorf("at %d, %s is %s with %d of %d votes", v.Now(), e.Name(), e.StateName(), yes, len(table.Rows))
	}
}

// requestTo searches all requests of a run for that of an election's round to a voter.
func requestTo(v replay.View, e replay.MachineView, preVote bool, voter string) replay.MachineView {
	kind := catalog.VoteRPC
	if preVote {
		kind = catalog.PreVoteRPC
	}
	for _, m := range slices.Backward(v.ByKindOn(kind, e.Node())) {
		_, to, _ := m.Ends()
		if to == voter && v.Of(m).Label() == e.Subject() && facts.CauseAs(v, v.Of(m), catalog.Asks).Machine == e.Machine {
			return v.Of(m)
		}
	}
	return replay.MachineView{}
}

// faultOfRow returns how a row contradicts the events, or "".
func faultOfRow(v replay.View, e replay.MachineView, table voters.Table, r voters.Row) string {
	request := requestTo(v, e, table.PreVote, r.Node)
	answer := max(r.Answer, r.Late)
	isOther := r.Node != e.Node()
	switch {
	case isOther && facts.IsIn(request, catalog.Done) != (answer == facts.Granted):
		return "the request disagrees on the yes"
	case isOther && facts.IsIn(request, catalog.Rejected) != (answer == facts.Denied):
		return "the request disagrees on the no"
	case r.Reason.Cause == 0:
		return "a simulation records every reason"
	case !holds(v, e, request, r):
		return fmt.Sprintf("the events do not show that, after event %d", r.Reason.At.Events())
	}
	return ""
}

// holds checks a reason against the state of its moment.
func holds(v replay.View, e, request replay.MachineView, r voters.Row) bool {
	why := r.Reason
	then, voter := why.At, why.At.Node(r.Node)
	var asked catalog.Position
	if request.Known() {
		asked = catalog.Position{Term: request.Number(catalog.AttrLastTerm), Index: request.Number(catalog.AttrLastIndex)}
	}

	switch why.Cause {
	case facts.OwnVote, facts.OwnVoteTold:
		return r.Node == e.Node()
	case facts.SameLog:
		return r.End == asked
	case facts.OlderLog:
		return r.End.Compare(asked) < 0
	case facts.Refusal:
		return refusalHolds(why.Op, r.End, asked)
	case facts.NotAsked:
		return !request.Known() || request.BornEvent() >= then.Events()
	case facts.VoterDown:
		return !voter.Up && !v.Timeline().AtTime(why.Since).Node(r.Node).Up && v.Timeline().AtTime(why.Since-1).Node(r.Node).Up
	case facts.NodeFrozen:
		return then.Node(why.Node).Frozen && (why.Node == r.Node || why.Node == e.Node())
	case facts.LinkCut:
		return wasCut(then, why.Node, why.Peer, e.Born())
	case facts.MessageFault:
		return request.Text(catalog.AttrFault) != "" || then.Of(request.Machine).IsHeld()
	case facts.InFlight:
		return then.Of(request.Machine).Due() >= then.Now() || len(request.Holds()) > 0 // a release records no time of arrival
	case facts.StoringVote, facts.MainBlocked:
		return why.Op.Node() == r.Node && why.Op.Open() && why.Op.IsHeld() == why.Fault.Held()
	case facts.RequestFailed:
		return facts.IsIn(request, catalog.Failed)
	}
	return false
}

func refusalHolds(handler replay.MachineView, own, asked catalog.Position) bool {
	switch facts.RejectionOf(handler).Cause {
	case catalog.RejectLastTerm:
		return own.Term > asked.Term
	case catalog.RejectLastIndex:
		return own.Term == asked.Term && own.Index > asked.Index
	}
	return handler.StateName() == catalog.Rejected
}

// wasCut reports whether a link was cut at any moment since a time.
func wasCut(v replay.View, from, to string, since sm.Time) bool {
	return v.IsCut(from, to) || slices.ContainsFunc(v.CutCommands(), func(event uint32) bool {
		return v.Timeline().Event(int(event)).At >= since && v.Timeline().At(int(event)).IsCut(from, to)
	})
}
