package finding

import "raftscope/replay/rules"

var phantomConfiguration = Finding{
	Name:  "phantom-configuration",
	Title: "A leader uses a configuration that it could not store",
	Rules: []string{rules.StoredConfiguration, rules.ElectionSafety},
	Place: "raft.go, appendConfigurationEntry",
	Cause: "A leader uses a new configuration even if it could not store the entry (raft.go, appendConfigurationEntry). " +
		"After two such errors, the cluster splits in two.",
}
