package facts

import (
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// OptionsOf returns the options with which a simulated cluster has started.
func OptionsOf(v replay.View) *grammar.Cluster {
	options, _ := v.Timeline().Options()
	return options
}
