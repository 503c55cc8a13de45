// Package copies makes a table from the account of a write: where each node's copy stands at one moment.
//
// Say that the leader n2 has stored x=1. Its link to n1 is cut, n3's answer is dropped, and n4's disk is still at work:
//
//	     stored        committed   applied
//	n1   not arrived: cut link
//	n2   3.88 ms       pending     pending
//	n3   8.96 ms       answer lost
//	n4   writing       pending     pending
//
// The account keeps every setback that a copy has had. The table only has the one that is not overcome, in the first cell that
// the copy has not reached. What a source does not record is Unknown.
package copies

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CopyStage is a column.
type CopyStage uint8

// The stages, in the order of the write path.
const (
	Arrived CopyStage = iota
	Stored
	Confirmed // the sender has the node's answer
	Committed
	Applied
	Removed
	stagesEnd
)

// StageStatus says how far a copy is with a stage.
type StageStatus uint8

// The statuses.
const (
	Void    StageStatus = iota // the stage does not apply to this copy, or no longer does
	Pending                    // nothing has happened yet
	Working
	Held // by a user
	Stopped
	Cached    // stored without a sync
	Forgotten // in a power cut
	Reached
	Unknown
)

// Cell is one stage of one copy.
type Cell struct {
	Status StageStatus
	Detail StatusDetail
	Cause  facts.LackCause // of NotSent, Blocked, InFlight, NotArrived and NotTaken

	At    sm.Time            // when it was Reached, Cached or Forgotten; 0 if the events do not say
	Op    replay.MachineView // that is at work, is held or has failed; may be the zero view
	Tries int                // that have failed in the same way
}

// HasWords reports whether a cell says more than its status.
func (c Cell) HasWords() bool { return c.Detail != NoDetail || c.At > 0 }

// IsAboutRequest reports whether a cell says why the node has not taken the entry from a request.
func (c Cell) IsAboutRequest() bool { return NotRecorded <= c.Detail && c.Detail <= Rejected }

// IsAboutResponse reports whether a cell says why the leader has not heard of a stored copy.
func (c Cell) IsAboutResponse() bool { return c.Detail == Answering || c.Detail == AnswerLost }

// Row is the copy of one node.
type Row struct {
	Node  string
	Cells [stagesEnd]Cell
}

// Table has a row for each node of the roster. The zero value has none.
type Table struct {
	Rows []Row

	Attempt replay.MachineView
	Number  int             // of the attempt, from 1; 0 if its call has no other
	Entry   *replay.Machine // nil until raft has made it
	Began   sm.Time         // the call
	IsLost  bool            // no leader will commit the entry

	v replay.View
}

// CanShow reports whether a machine is a request that has an entry, or is about to get one. It may be the zero view.
func CanShow(v replay.View, m replay.MachineView) bool {
	if !m.Known() || !catalog.IsProposing(m.Kind().Ordinary()) {
		return false
	}

	o := v.Outcome(m.Machine)
	if o.Entry == nil {
		return o.Fate == replay.FateUndecided && m.Open()
	}
	return !facts.MayLackCopies(v, m)
}

// Of returns the table for an attempt of a call, from the account of its entry. CanShow must hold for the attempt.
func Of(v replay.View, call facts.ClientCall, attempt replay.MachineView, account facts.EntryAccount) Table {
	o := v.Outcome(attempt.Machine)
	t := Table{v: v, Attempt: attempt, Entry: o.Entry, Began: call.Attempts[0].Born()}
	t.IsLost = o.IsGone() || o.Fate == replay.FateNeverStored
	if len(call.Attempts) > 1 {
		t.Number = slices.Index(call.Attempts, attempt) + 1
	}

	roster := v.Roster()
	t.Rows = make([]Row, len(roster))
	for i, node := range roster {
		r := cellBuilder{EntryCopy: account.On(node).Latest(), v: v, entry: v.Of(o.Entry), isLost: t.IsLost, isCommitted: facts.IsCommitted(o.Fate)}
		t.Rows[i] = r.row()
	}
	return t
}

// On returns the row of a node, or nil.
func (t *Table) On(node string) *Row {
	for i := range t.Rows {
		if t.Rows[i].Node == node {
			return &t.Rows[i]
		}
	}
	return nil
}

// Stages returns the columns that apply to some copy. Unless all are asked for, it returns at most three.
func (t *Table) Stages(all bool) []CopyStage {
	applies := func(s CopyStage) bool {
		return slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Cells[s].Status != Void })
	}

	var stages []CopyStage
	for s := range stagesEnd {
		isMinor := s == Arrived || s == Confirmed || s == Committed && applies(Applied) && applies(Removed)
		if applies(s) && (all || !isMinor) {
			stages = append(stages, s)
		}
	}
	return stages
}

// Furthest returns the stage that says most about a copy, if there is only room for one.
func (r *Row) Furthest() CopyStage {
	for _, s := range [...]CopyStage{Removed, Applied, Committed} {
		status := r.Cells[s].Status
		wouldLookDurable := status == Reached && s != Removed && r.Cells[Stored].Status == Cached
		if status > Pending && status != Unknown && !wouldLookDurable {
			return s
		}
	}
	return Stored
}

// Tells reports whether a cell is about an operation.
func (r *Row) Tells(op *replay.Machine) bool {
	return op != nil && slices.ContainsFunc(r.Cells[:], func(c Cell) bool { return c.Op.Machine == op })
}
