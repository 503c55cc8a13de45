package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var phantomConfiguration = RaftBug{
	Name:  "phantom-configuration",
	Title: "A leader uses a configuration that it could not store",
	Rules: []string{rules.StoredConfiguration, rules.ElectionSafety},
	Place: "raft.go, appendConfigurationEntry",
	Cause: "A leader uses a new configuration even if it could not store the entry (raft.go, appendConfigurationEntry). " +
		"After two such errors, the cluster splits in two.",
	explains: (*violationContext).hasPhantom,
}

// hasPhantom reports whether a node of the violation uses a configuration that a leader failed to
// store, or has led with one.
func (s *violationContext) hasPhantom() bool {
	uses := func(node string) bool { return usesPhantom(s.View, node) }
	switch {
	case s.breaksRule(rules.StoredConfiguration):
		return uses(s.culprit)
	case s.breaksRule(rules.LeaderExists):
		return slices.ContainsFunc(s.nodes, uses)
	case s.breaksRule(rules.ElectionSafety, rules.LeaderCompleteness, rules.AcknowledgedWrite, rules.StateMachineSafety, HistoryRule):
		return slices.ContainsFunc(s.nodes, s.wonWithPhantom) && !s.differentData() && !s.electedBySameVoters()
	}
	return false
}

// differentData reports whether the violation is about state machines, not about entries.
func (s *violationContext) differentData() bool {
	return s.breaksRule(rules.StateMachineSafety) && len(s.entries) < 2
}

// wonWithPhantom reports whether a node has counted its majority by a phantom configuration.
func (s *violationContext) wonWithPhantom(node string) bool {
	for election := range newestFirst(s.View, catalog.Election, node) {
		if (election.Open() || election.StateName() == catalog.Won) && usesPhantom(s.before(election), node) {
			return true
		}
	}
	return false
}

// usesPhantom reports whether a node's configuration comes from an entry that a leader failed to
// store. Snapshots carry it to other nodes.
func usesPhantom(v replay.View, node string) bool {
	life := v.Newest(catalog.Node, node)
	newest, _ := v.Members(node)
	if node == "" || newest == nil {
		return false
	}
	config, _ := catalog.ParseConfig(life.Text(catalog.AttrConfig))
	label := catalog.Label{Form: catalog.LabelConfiguration, Text: config.Members}
	for change := range newestFirst(v, catalog.ConfigChange, "") {
		entry := facts.EffectAs(v, change, catalog.Becomes)
		if !entry.Known() || catalog.ParseLabel(entry.Label()) != label {
			continue
		}
		write := facts.EffectAs(v, entry, catalog.StoredBy)
		if indexOf(entry) == newest.Index && write.Known() {
			return write.StateName() == catalog.Failed
		}
	}
	return false
}
