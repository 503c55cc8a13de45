package probe

import (
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// indexedConfig is a configuration with the index of its entry.
type indexedConfig tap.Members

// recorded returns the configuration as events have it.
func (c indexedConfig) recorded() catalog.Config {
	return catalog.Config{Index: c.Index, Members: ConfigText(c.Configuration)}
}

func (c indexedConfig) text() string { return c.recorded().String() }

// addresses lists the members whose address is not their name: "n1=10.0.0.9 n3=n2".
func (c indexedConfig) addresses() string {
	var all []string
	for _, s := range c.Servers {
		if string(s.Address) != string(s.ID) {
			all = append(all, string(s.ID)+"="+string(s.Address))
		}
	}
	return strings.Join(all, " ")
}

// is reports whether two configurations are the same. The index alone is not enough: if an entry
// was never stored, another one gets its index.
func (c indexedConfig) is(d indexedConfig) bool { return c.Index == d.Index && c.text() == d.text() }

// ConfigText lists the members of a configuration. The voters come first: "n1 n2 n3, n4 nonvoter".
func ConfigText(c raft.Configuration) string {
	var voters, parts []string
	for _, s := range c.Servers {
		if s.Suffrage == raft.Voter {
			voters = append(voters, serverName(s))
		} else {
			parts = append(parts, serverName(s)+" "+strings.ToLower(s.Suffrage.String()))
		}
	}
	if len(voters) > 0 {
		parts = slices.Insert(parts, 0, strings.Join(voters, " "))
	}
	return strings.Join(parts, ", ")
}

// serverName returns a server's ID. It is quoted if it does not look like one word.
func serverName(s raft.Server) string {
	id := string(s.ID)
	if id == "" || strings.ContainsAny(id, " ,:\"") || strconv.Quote(id) != `"`+id+`"` {
		return strconv.Quote(id)
	}
	return id
}

// configOf decodes a configuration entry. It returns nil for other entries and for damaged ones.
func configOf(log *raft.Log) *indexedConfig { return (*indexedConfig)(tap.MembersIn(log, nil)) }

// configSent returns the configuration of a snapshot, or nil if it is damaged.
func configSent(req *raft.InstallSnapshotRequest) *indexedConfig {
	return configOf(&raft.Log{Type: raft.LogConfiguration, Data: req.Configuration, Index: req.ConfigurationIndex})
}

// adopt follows raft when a configuration entry enters the log. Raft uses the new configuration at
// once. It also treats the one before as committed, because only one change can be in progress
// (raft.go, processConfigurationLogEntry). p.mu is held.
func (p *Probe) adopt(c *indexedConfig) {
	if c == nil {
		return
	}
	p.setConfigs(*c, p.config)
}

// adoptFoundConfig adopts a configuration that is in the log at the start. It may be nil. p.mu is held.
func (p *Probe) adoptFoundConfig(c *indexedConfig) {
	if c != nil && p.firstFound == 0 {
		p.firstFound = c.Index
	}
	p.adopt(c)
}

// storedConfig adopts the configuration of an entry that was stored. A leader uses it even if
// storing has failed (raft.go, appendConfigurationEntry). p.mu is held.
func (p *Probe) storedConfig(e *entry, w *appendCall, err error) {
	if err == nil || w.request == nil {
		p.adopt(e.config)
	}
	if err != nil && e.config != nil {
		p.readsMembers = true
	}
	e.change.stored(err)
}

// rollBack follows raft when a truncation has removed the newest configuration (raft.go,
// appendEntries). p.mu is held.
func (p *Probe) rollBack(from uint64, by *sm.Machine) {
	canConfirm := p.inside != nil && p.inside.Members != nil && !p.config.equals(p.configCommitted)
	switch {
	case from > p.config.Index:
	case canConfirm:
		p.truncation = by
	default:
		p.rolledBack(by)
	}
}

// rolledBack records that raft has returned to the committed configuration. p.mu is held.
func (p *Probe) rolledBack(by *sm.Machine) {
	by.AttrText(catalog.AttrRollsBack, catalog.Rollback{From: p.config.recorded(), To: p.configCommitted.recorded()}.String())
	p.setConfigs(p.configCommitted, p.configCommitted)
}

// commitConfig marks the newest configuration as committed once the commit index has reached it
// (raft.go, leaderLoop and appendEntries). p.mu is held.
func (p *Probe) commitConfig(commit uint64) {
	if p.config.Index <= commit && p.configCommitted.Index != p.config.Index {
		p.setConfigs(p.config, p.config)
	}
}

// setConfigs sets the newest and the committed configuration, and shows changes. p.mu is held.
func (p *Probe) setConfigs(newest, committed indexedConfig) {
	changed := !p.configTold || !newest.is(p.config)
	changedCommitted := !committed.is(p.configCommitted)
	moved := newest.addresses() != p.config.addresses()
	p.config, p.configCommitted, p.configTold = newest, committed, true
	if p.stopped.Load() {
		return
	}
	for _, r := range p.replications {
		r.progress.setVote(newest.hasVoter(r.peer))
	}
	if changed {
		p.node.AttrText(catalog.AttrConfig, newest.text())
	}
	if moved {
		p.node.AttrText(catalog.AttrAddresses, newest.addresses())
	}
	if changedCommitted {
		p.node.AttrText(catalog.AttrConfigCommitted, committed.text())
	}
}

// LoadedSnapshot reports the configuration in the snapshot that a node starts from. Call it before
// Loaded.
func (p *Probe) LoadedSnapshot(c raft.Configuration, index uint64) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.setConfigs(indexedConfig{c, index}, indexedConfig{c, index})
}

// installed adopts the configuration of an installed snapshot (raft.go, installSnapshot). p.mu is
// held.
func (p *Probe) installed(r *Request, resp any) {
	req, ok := r.command.(*raft.InstallSnapshotRequest)
	answer, _ := resp.(*raft.InstallSnapshotResponse)
	if !ok || answer == nil || !answer.Success || req.SnapshotVersion == 0 {
		return
	}
	if c := configSent(req); c != nil && !r.ownMembers {
		p.setConfigs(*c, *c)
	}
}

// Look checks for new commits. Raft does not report them, and the next callback can be far away.
func (p *Probe) Look() {
	if p == nil {
		return
	}
	p.lockAndObserve()
	defer p.mu.Unlock()
	p.compare()
}

// Configuration returns the newest configuration that the node knows, with the index of its entry.
// The index is zero if the node knows none.
func (p *Probe) Configuration() (raft.Configuration, uint64) {
	if p == nil {
		return raft.Configuration{}, 0
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.config.Configuration, p.config.Index
}
