package probe

import (
	"errors"

	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Apply is one call of raft.ApplyLog or raft.Barrier.
type Apply struct {
	probe   *Probe
	machine *sm.Machine
	entry   *sm.Machine // nil until StoreLogs gets the entry
	data    []byte
	log     *raft.Log // see Match
}

// Apply records that raft.ApplyLog is about to be called with data. StoreLogs gets the same bytes
// (api.go and raft.go), and that is how the probe finds the entry. So data must not be empty, and
// must not be used for another call.
func (p *Probe) Apply(cause *sm.Machine, n int, data []byte, label string) *Apply {
	return p.apply(cause, n, data, label, "proposes")
}

// Barrier records that raft.Barrier is about to be called. Call it in the order in which raft gets
// the calls.
func (p *Probe) Barrier(cause *sm.Machine, n int) *Apply {
	return p.apply(cause, n, nil, "barrier", catalog.TypeBarrier)
}

// Unmatched records that raft.ApplyLog or raft.Barrier is being called, by code that does not tell its data. Follow it
// with Match.
func Unmatched(p *Probe, cause *sm.Machine, n int, label string, barrier bool) *Apply {
	if p == nil {
		return nil
	}
	role := catalog.Proposes
	if barrier {
		role = catalog.TypeBarrier
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.newApply(cause, role, n, label)
}

// newApply creates the machine for the n-th client call.
func (p *Probe) newApply(cause *sm.Machine, role string, n int, label string) *Apply {
	return &Apply{probe: p, machine: p.opt.Buffer.BornOf(cause, role, catalog.Apply, catalog.ApplyQueued, ClientLane(n), "", label)}
}

// Match names the entry of an Unmatched call, just before StoreLogs gets it.
func (a *Apply) Match(log *raft.Log) {
	if a != nil {
		a.probe.mu.Lock()
		defer a.probe.mu.Unlock()
		a.log, a.probe.matched = log, append(a.probe.matched, a)
	}
}

func (p *Probe) apply(cause *sm.Machine, n int, data []byte, label, role string) *Apply {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	a := p.newApply(cause, role, n, label)
	a.data = data
	if data == nil {
		p.barriers = append(p.barriers, a)
	} else {
		p.applies[&data[0]] = a
	}
	return a
}

// ClientLane returns the lane of the n-th client call.
func ClientLane(n int) sm.Lane { return laneClient + sm.Lane(n%30000) }

// AdminLane returns the lane of the n-th admin request.
func AdminLane(n int) sm.Lane { return laneClient + 30000 + sm.Lane(n%1000) }

// claim returns the call that an entry comes from, or nil. p.mu is held.
func (p *Probe) claim(log *raft.Log) *Apply {
	var a *Apply
	switch {
	case len(p.matched) > 0 && p.matched[0].log == log:
		a, p.matched = p.matched[0], p.matched[1:]
	case log.Type == raft.LogCommand && len(log.Data) > 0:
		a = p.applies[&log.Data[0]]
		delete(p.applies, &log.Data[0])
	case log.Type == raft.LogBarrier && p.handling == nil && len(p.barriers) > 0:
		a, p.barriers = p.barriers[0], p.barriers[1:]
	}
	return a
}

// Answered records raft's response to the call.
func (a *Apply) Answered(err error) {
	if a == nil {
		return
	}
	p := a.probe
	p.lockAndObserve()
	defer p.mu.Unlock()
	p.drop(a)
	a.machine.After(a.entry)
	if err != nil {
		a.machine.Fail(catalog.ApplyFailed, 0, err.Error())
		return
	}
	a.machine.Move(catalog.ApplyDone)
}

// Machine returns the call's machine.
func (a *Apply) Machine() *sm.Machine {
	if a == nil {
		return nil
	}
	return a.machine
}

// drop forgets a call whose entry raft has not stored. p.mu is held.
func (p *Probe) drop(a *Apply) {
	if a.entry != nil {
		return
	}
	if len(a.data) > 0 {
		delete(p.applies, &a.data[0])
		return
	}
	p.barriers = without(p.barriers, a)
}

// Stored says whether the write's entry was stored, as far as a client can know it from err: "yes",
// "never" or "unknown".
func (a *Apply) Stored(err error) string {
	switch {
	case err == nil:
		return catalog.StoredYes
	case a != nil && a.entry != nil:
		return catalog.StoredUnknown
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrEnqueueTimeout),
		errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return catalog.StoredNever
	default:
		return catalog.StoredUnknown
	}
}
