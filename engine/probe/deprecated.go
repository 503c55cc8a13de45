package probe

import (
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Later is the former name of BackgroundDevice.
//
// Deprecated: Use BackgroundDevice.
type Later = BackgroundDevice

// AskLane is the former name of AdminLane.
//
// Deprecated: Use AdminLane.
func AskLane(n int) sm.Lane { return AdminLane(n) }

// ErrOver is an error for a message that no longer matters, because its connection or its
// leadership has ended. Raft's log lines about it are not recorded.
//
// Deprecated: Return the error that a real transport would.
var ErrOver = errors.New("superseded")

// Heartbeats reports whether one of raft's heartbeat goroutines is calling.
//
// Deprecated: Pass the request to IsHeartbeat.
func Heartbeats() bool { return tap.CalledBy(tap.Heartbeat) != "" }

// Replicates reports whether raft is calling to prepare an AppendEntries.
//
// Deprecated: Follow the machines of kind catalog.Replication.
func Replicates() bool { return tap.CalledBy(tap.SetupAppendEntries) != "" }

// Change is ChangeTo for a call that can result in any configuration.
//
// Deprecated: Use ChangeTo. It also finds the right entry after raft has refused an earlier change.
func (p *Probe) Change(m *sm.Machine) *Change {
	return p.ChangeTo(m, func(raft.Configuration) bool { return true })
}

// Installs reports whether raft's main goroutine is installing a leader's snapshot.
//
// Deprecated: Follow the machines of kind catalog.Install.
func (p *Probe) Installs() bool {
	if p == nil {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.handledInstall() != nil
}

// Stable reports whether the node leads and accepts a change of the configuration. For that, its
// newest configuration and its no-op must be committed (raft.go, configurationChangeChIfStable).
//
// Deprecated: Call raft, which makes a change wait until then.
func (p *Probe) Stable() bool {
	if p == nil {
		return false
	}
	p.lockAndObserve()
	defer p.mu.Unlock()
	return p.node.State() == catalog.NodeLeader && p.config.is(p.configCommitted) && p.noop > 0 && p.commitIndex >= p.noop
}

// onConfig calls Options.OnConfig. p.mu is held.
func (p *Probe) onConfig() {
	if p.opt.OnConfig != nil {
		p.opt.OnConfig(p.config.Configuration)
	}
}

// SetElectionTimeout changes Options.ElectionTimeout.
//
// Deprecated: See Options.ElectionTimeout.
func (p *Probe) SetElectionTimeout(d time.Duration) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.opt.ElectionTimeout = d
}

// timeElection notes when an election begins in the given state. Without a pre-vote, raft starts
// its timer only after it has stored its vote (raft.go, runCandidate). p.mu is held.
func (p *Probe) timeElection(state sm.State) {
	p.preVoted = time.Time{}
	if state == catalog.ElectionPreVote {
		p.preVoted = p.opt.Runtime.Now()
	}
}

// lateVote returns the error of Options.ElectionTimeout for a vote that was just stored, or nil.
func (p *Probe) lateVote() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	timeout := p.opt.ElectionTimeout
	if timeout <= 0 || p.preVoted.IsZero() || p.handling != nil || !p.campaigning() || p.since(p.preVoted) < timeout {
		return nil
	}
	return fmt.Errorf("the vote is on disk, but the election timed out meanwhile: %w", ErrOver)
}
