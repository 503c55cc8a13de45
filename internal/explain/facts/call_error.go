package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ErrorCause says why a call failed. It is zero if only the text of the error tells.
type ErrorCause uint8

// The causes of a CallError.
const (
	NotLeader      ErrorCause = 1 + iota // with a StepDown, if the node was the last leader that it knew
	LostLeadership                       // by the StepDown, during the call
	NodeDown                             // By is the node's life, if it had one
	Transferring                         // By is the transfer
	TransferFailed                       // see TransferOf
	QueueTimeout                         // raft did not take the write in time
	Rejected                             // the application did not pass the write to raft
)

// CallError is why one attempt of a write, a read, a transfer or a membership change failed.
type CallError struct {
	Cause    ErrorCause
	StepDown StepDown
	By       replay.MachineView
}

// ErrorOf returns the cause of a failed attempt. Stores and applications have errors of their own, so it mostly goes by what happened.
func ErrorOf(v replay.View, m replay.MachineView) CallError {
	_, end := eventsOfStep(v, LastMove(m))
	node, then := m.Node(), v.Timeline().At(end)
	life := then.Of(ViewBefore(v, m).Newest(catalog.Node, node).Machine)
	down, _ := LastStepDown(then, node)
	failure, kind := catalog.ParseFailure(m.Text(catalog.AttrTold)), m.Kind().Model()
	switch {
	case failure == catalog.FailEnqueueTimeout:
		return CallError{Cause: QueueTimeout}
	case failure == catalog.FailTransferring:
		return CallError{Cause: Transferring, By: transferDuring(v, m)}
	case failure == catalog.FailNotLeader && down.Event < m.BornEvent():
		if then.Node(node).Term > down.Term+1 { // that is old news
			down = StepDown{}
		}
		return CallError{Cause: NotLeader, StepDown: down}
	case !v.Records().Raft, then.Unseen(node), !life.Known() && !v.Records().SimulatedNetwork: // the node may run unrecorded
	case !IsOpen(life) || then.Node(node).Stopping:
		return CallError{Cause: NodeDown, By: life}
	case down.Event > m.BornEvent():
		return CallError{Cause: LostLeadership, StepDown: down}
	case kind == catalog.Transfer && len(then.Voters(node)) > 1:
		return CallError{Cause: TransferFailed}
	case kind == catalog.Exec && failure == "" && FirstEntered(v, m.Machine, catalog.Executed, catalog.Proposed) == Forever:
		return CallError{Cause: Rejected}
	}
	return CallError{}
}

// FailedByValue reports whether the built-in store has refused an attempt because of its key's value, as it does with a cas.
// A healthy cluster gives such errors too.
func FailedByValue(v replay.View, m replay.MachineView) bool {
	isRaftsError := catalog.ParseFailure(m.Text(catalog.AttrTold)) != ""
	if isRaftsError || !v.Records().SimulatedNetwork || InjectedApplyError(v, m) != "" {
		return false
	}
	return m.Text(catalog.AttrStored) == catalog.StoredYes || ErrorOf(v, m).Cause == Rejected
}

// InjectedApplyError returns the error with which a fault has made FSM.Apply fail an attempt, or "". The client gets it with the
// entry's position in front.
func InjectedApplyError(v replay.View, m replay.MachineView) string {
	if m.Text(catalog.AttrStored) != catalog.StoredYes {
		return ""
	}
	if entry := v.Of(v.Outcome(m.Machine).Entry); entry.Known() {
		return entry.Fault().Error
	}
	return ""
}

// TimeoutStage says why the timeout of Raft.Apply has not ended a write. It is zero without a timeout, or if the write has ended in time.
type TimeoutStage uint8

// The stages.
const (
	TimeoutRuns TimeoutStage = 1 + iota
	InBuffer                 // it waited for longer, but in the buffer of BatchApplyCh
	TakenInTime              // raft took it before the timeout
)

// TimeoutStageOf returns the TimeoutStage of a write.
func TimeoutStageOf(v replay.View, write replay.MachineView) TimeoutStage {
	timeout := sm.Time(write.Number(catalog.AttrTimeout))
	_, took := write.Motion()
	endedInTime := !write.Open() && took <= timeout
	timedOut := catalog.ParseFailure(write.Text(catalog.AttrTold)) == catalog.FailEnqueueTimeout
	if timeout == 0 || endedInTime || timedOut {
		return 0
	}
	apply := EffectAs(v, write, catalog.Proposes)
	if !apply.Known() {
		return 0
	}
	taken := FirstEntered(v, apply.Machine, catalog.Appending)
	switch queued := min(taken, EndOf(v, apply.Machine), v.Now()) - apply.Born(); {
	case queued > timeout && ApplyBuffer(v) > 0, queued > 2*timeout && !v.Records().SimulatedNetwork: // a real server's timer can be late
		return InBuffer
	case taken < Forever:
		return TakenInTime
	case write.Open():
		return TimeoutRuns
	}
	return 0
}

// ApplyBuffer returns how many writes fit into the buffer of BatchApplyCh, or 0 if the run does not show one.
func ApplyBuffer(v replay.View) int {
	if c := OptionsOf(v); c.BatchApplyCh {
		return c.MaxAppendEntries
	}
	return 0
}
