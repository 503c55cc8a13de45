package probe

import (
	"strconv"
	"strings"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// config is a configuration with the index of its entry.
type config struct {
	raft.Configuration
	index uint64
}

// recorded returns the configuration as events have it.
func (c config) recorded() catalog.Config {
	return catalog.Config{Index: c.index, Members: ConfigText(c.Configuration)}
}

func (c config) text() string { return c.recorded().String() }

// addresses lists the members whose address is not their name: "n1=10.0.0.9 n3=n2".
func (c config) addresses() string {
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
func (c config) is(d config) bool { return c.index == d.index && c.text() == d.text() }

// ConfigText lists the members of a configuration. The voters come first: "n1 n2 n3, n4 nonvoter".
func ConfigText(c raft.Configuration) string {
	var b strings.Builder
	for _, s := range c.Servers {
		if s.Suffrage == raft.Voter {
			if b.Len() > 0 {
				b.WriteByte(' ')
			}
			b.WriteString(serverName(s))
		}
	}
	for _, s := range c.Servers {
		if s.Suffrage != raft.Voter {
			if b.Len() > 0 {
				b.WriteString(", ")
			}
			b.WriteString(serverName(s) + " " + strings.ToLower(s.Suffrage.String()))
		}
	}
	return b.String()
}

// serverName returns a server's ID. It is quoted if it does not look like one word.
func serverName(s raft.Server) string {
	id := string(s.ID)
	if id == "" || strings.ContainsAny(id, " ,:\"") || strconv.Quote(id) != `"`+id+`"` {
		return strconv.Quote(id)
	}
	return id
}

// configOf decodes a configuration entry. It returns nil for other entries and for damaged ones, on
// which raft's decoder panics (configuration.go, DecodeConfiguration).
func configOf(log *raft.Log) (c *config) {
	switch log.Type {
	case raft.LogConfiguration:
		return decodeConfig(log.Data, log.Index)
	case raft.LogAddPeerDeprecated, raft.LogRemovePeerDeprecated:
		return decodePeers(log.Data, log.Index)
	}
	return nil
}

// decodePeers decodes a configuration from before version 3 of raft's protocol: a list of the
// voters' addresses, which are also their IDs (configuration.go, decodePeers).
func decodePeers(data []byte, index uint64) *config {
	var peers [][]byte
	if err := codec.NewDecoderBytes(data, &codec.MsgpackHandle{}).Decode(&peers); err != nil {
		return nil
	}
	c := &config{index: index}
	for _, p := range peers {
		c.Servers = append(c.Servers, raft.Server{Suffrage: raft.Voter, ID: raft.ServerID(p), Address: raft.ServerAddress(p)})
	}
	return c
}

func decodeConfig(data []byte, index uint64) (c *config) {
	defer func() {
		if recover() != nil {
			c = nil
		}
	}()
	return &config{raft.DecodeConfiguration(data), index}
}

// adopt follows raft when a configuration entry enters the log. Raft uses the new configuration at
// once. It also treats the one before as committed, because only one change can be in progress
// (raft.go, processConfigurationLogEntry). p.mu is held.
func (p *Probe) adopt(c *config) {
	if c == nil {
		return
	}
	p.setConfigs(*c, p.config)
}

// found adopts a configuration that is in the log at the start. It may be nil. p.mu is held.
func (p *Probe) found(c *config) {
	if c != nil && p.firstFound == 0 {
		p.firstFound = c.index
	}
	p.adopt(c)
}

// storedConfig adopts the configuration of an entry that was stored. A leader uses it even if
// storing has failed (raft.go, appendConfigurationEntry). p.mu is held.
func (p *Probe) storedConfig(e *entry, w *appending, err error) {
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
	case from > p.config.index:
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
	if p.config.index <= commit && p.configCommitted.index != p.config.index {
		p.setConfigs(p.config, p.config)
	}
}

// setConfigs sets the newest and the committed configuration, and shows changes. p.mu is held.
func (p *Probe) setConfigs(newest, committed config) {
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
	if changed || changedCommitted {
		p.onConfig()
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
	p.setConfigs(config{c, index}, config{c, index})
}

// installed adopts the configuration of an installed snapshot (raft.go, installSnapshot). p.mu is
// held.
func (p *Probe) installed(r *Request, resp any) {
	req, ok := r.command.(*raft.InstallSnapshotRequest)
	answer, _ := resp.(*raft.InstallSnapshotResponse)
	if !ok || answer == nil || !answer.Success || req.SnapshotVersion == 0 {
		return
	}
	if c := decodeConfig(req.Configuration, req.ConfigurationIndex); c != nil && !r.ownMembers {
		p.setConfigs(*c, *c)
	}
}

// Look checks for new commits. Raft does not report them, and the next callback can be far away.
func (p *Probe) Look() {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.observeCommit()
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
	return p.config.Configuration, p.config.index
}
