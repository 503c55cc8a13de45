package probe

import (
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Change is one call of raft.AddVoter, AddNonvoter, DemoteVoter or RemoveServer. A nil Change does
// nothing.
type Change struct {
	probe   *Probe
	machine *sm.Machine // of kind config-change
	entry   *entry      // nil until StoreLogs gets the entry
	fits    func(raft.Configuration) bool
}

// ChangeTo records that raft is about to be called for the config-change m. Call it in the order in
// which raft gets the calls. fits reports whether a configuration can be the result of the call.
func (p *Probe) ChangeTo(m *sm.Machine, fits func(raft.Configuration) bool) *Change {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	c := &Change{probe: p, machine: m, fits: fits}
	p.changes = append(p.changes, c)
	return c
}

// claimChange returns the change that a configuration entry comes from, or nil. p.mu is held.
//
// That need not be the oldest one. Raft can refuse a change and store the next one before the first
// caller has seen its answer.
func (p *Probe) claimChange(log *Log) *Change {
	if !tap.IsConfiguration(log.Type) || p.handling != nil {
		return nil
	}
	i := slices.IndexFunc(p.changes, func(c *Change) bool { return log.Members == nil || c.fits(*log.Members) })
	if i < 0 {
		return nil
	}
	c := p.changes[i]
	p.changes = p.changes[i+1:]
	return c
}

// Answered records that raft has responded. After that, only the caller moves the machine.
func (c *Change) Answered() {
	if c == nil {
		return
	}
	p := c.probe
	p.lockAndObserve()
	defer p.mu.Unlock()
	p.changes = without(p.changes, c)
	if c.entry != nil {
		c.machine.After(c.entry.machine)
	}
}

// Stored says whether the change's entry was stored, like Apply.Stored.
func (c *Change) Stored(err error) string {
	switch {
	case err == nil:
		return catalog.StoredYes
	case c != nil && c.entry == nil: // raft refused it before it became an entry
		return catalog.StoredNever
	default:
		return catalog.StoredUnknown
	}
}

// stored moves the machine when the leader has stored the entry. p.mu is held.
func (c *Change) stored(err error) {
	if c != nil && err == nil && c.machine.State() == catalog.ConfigChangeStart {
		c.machine.Move(catalog.ConfigChangeAppended)
	}
}

// committed moves the machine when the entry is committed. p.mu is held.
func (c *Change) committed() {
	if c != nil && c.machine.State() == catalog.ConfigChangeAppended {
		c.machine.Move(catalog.ConfigChangeCommitted)
	}
}

// Transfer is one call of raft.LeadershipTransfer. A nil Transfer does nothing.
type Transfer struct {
	probe   *Probe
	machine *sm.Machine // of kind transfer
}

// Transfer records that raft is about to be called for the transfer m. Call it in the order in
// which raft gets the calls.
func (p *Probe) Transfer(m *sm.Machine) *Transfer {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	t := &Transfer{p, m}
	p.transfers = append(p.transfers, t)
	return t
}

// Answered records that raft has responded. After that, only the caller moves the machine.
func (t *Transfer) Answered() {
	if t == nil {
		return
	}
	p := t.probe
	p.mu.Lock()
	defer p.mu.Unlock()
	p.transfers = without(p.transfers, t)
	if p.transfer == t {
		p.transfer = nil
	}
}

// transferBegins records that raft's main goroutine has taken a transfer. p.mu is held.
func (p *Probe) transferBegins() {
	if len(p.transfers) == 0 {
		return
	}
	p.transfer, p.transfers = p.transfers[0], p.transfers[1:]
	p.transfer.machine.Move(catalog.TransferCatchingUp)
}

// transferSends links a transfer to its TimeoutNow message. p.mu is held.
func (p *Probe) transferSends(call *sm.Machine) {
	t := p.transfer
	if t == nil || t.machine.State() != catalog.TransferCatchingUp {
		return
	}
	t.machine.Move(catalog.TransferSent)
	call.LinkFrom(t.machine, catalog.Sends)
}

// noteTimeoutNow remembers a TimeoutNow that raft gets. The election that it starts has no pre-vote
// (raft.go, timeoutNow and runCandidate). p.mu is held.
func (p *Probe) noteTimeoutNow(r *Request) {
	if _, ok := r.command.(*raft.TimeoutNowRequest); ok && p.node.State() != catalog.NodeCandidate {
		p.timeoutNow = r
	}
}
