package replay

import (
	"cmp"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Motion is MachineView.Motion, but the time of a running machine ends with the view, which can be
// later than the newest event.
func (v View) Motion(m MachineView) (Motion, sm.Time) {
	motion, took := m.Motion()
	if motion == Running {
		took = v.Now() - m.Born()
	}
	return motion, took
}

// Failed reports whether the machine ended in a failure, or its node went down before it had
// finished.
func (m MachineView) Failed() bool {
	return m.Kind().Is(m.State(), sm.Failure) || m.Abandoned() && !m.Interrupted()
}

// Removed reports whether the machine is an entry that gave way to another one.
func (m MachineView) Removed() bool {
	state := m.StateName()
	return state == catalog.Truncated || state == catalog.Overwritten
}

// Reason returns why a machine failed, in plain words if there are any. It is empty if the events do
// not say.
func (m MachineView) Reason() string {
	if m.Abandoned() && m.t().Traced() {
		return "its end is not in the trace"
	}
	if m.Interrupted() {
		return m.Node() + "'s recording ended"
	}
	if m.Abandoned() {
		return m.Node() + " went down"
	}
	if r := m.storeFailure(); r != "" {
		return r
	}
	if reason, _, ok := m.Failure(); ok && reason != "" {
		return cmp.Or(Refusal(reason), reason)
	}
	return m.Text(catalog.AttrReason)
}

// storeFailure returns the reason of an AppendEntries that a follower rejected because its store failed, or else "". The
// answer only has the follower's last index, so the leader's own reason blames the log.
func (m MachineView) storeFailure() string {
	if m.model() != catalog.AppendRPC || m.StateName() != catalog.Rejected {
		return ""
	}
	f := m.effect(catalog.AppendFollower, "")
	if !f.Known() || catalog.ParseRejection(f.Text(catalog.AttrReason)).Cause != catalog.RejectStoreFailed {
		return ""
	}
	return f.Node() + "'s " + f.Text(catalog.AttrReason)
}
