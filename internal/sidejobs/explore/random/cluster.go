package random

import (
	"math/rand/v2"
	"slices"
	"strings"

	"raftscope/replay/grammar"
)

// shapes returns lists of cluster options. Each cluster gets one item of each list. Many items are
// empty, so that a scenario names few options.
func shapes() [][]string {
	return [][]string{
		{"", "", "", "", "", "", "nodes=2", "nodes=4", "nodes=4 nonvoters=1", "nodes=5", "nodes=5", "nodes=5 nonvoters=2"},
		{"", "", "", "", "net=5ms..40ms disk=3ms..30ms", "net=200us..1ms disk=100us..2ms"},
		{"", "", "", "", "HeartbeatTimeout=500ms ElectionTimeout=500ms"},
		{"", "", "PreVoteDisabled=true"},
		{"", "", "", "", "disk-mode=pipelined"},
		{"", "", "", "", "inflight=1", "inflight=64", "BatchApplyCh=true"},
		{"", "", "MaxAppendEntries=1", "MaxAppendEntries=2"},
		{"", "", "", "", "rpc-timeout=10s"},
	}
}

// clusterOf draws the options of a cluster for these actions. The user's options keep their values.
// If they do not fit the drawn ones, only the seed and the schedule are drawn.
func clusterOf(rnd *rand.Rand, opt *Options, actions []*faultAction) grammar.Cluster {
	c := grammar.DefaultCluster()
	for _, of := range shapes() {
		set(&c, pick(rnd, of...))
	}
	if opt.app == nil { // an app decides these itself
		set(&c, pick(rnd, "", "", "", "log-store=monotonic", "ShutdownOnRemove=false", "ShutdownOnRemove=false"))
	}
	for _, a := range actions {
		if a.shape != nil {
			a.shape(rnd, &c)
		}
	}
	for _, o := range grammar.Options() {
		if slices.Contains(opt.Given, o.Name) {
			o.Set(&c, o.Value(opt.Cluster)) // cannot fail: the value comes from a valid cluster
		}
	}
	if c.Check() != nil {
		c = opt.plainCluster()
	}
	c = opt.configured(c)
	if c.Retransmits() && !slices.Contains(opt.Given, "retransmit") {
		c.Retransmit = false // a trial cuts links to make nodes miss messages, and delays messages with other faults
	}
	c.Seed = 1 + rnd.Uint64N(9999)
	if !slices.Contains(opt.Given, "schedule") {
		c.Schedule = rnd.Uint64N(10)
	}
	return c
}

// set sets options in the notation of a cluster command.
func set(c *grammar.Cluster, options string) {
	for word := range strings.FieldsSeq(options) {
		name, value, _ := strings.Cut(word, "=")
		o, _ := grammar.OptionNamed(name)
		if err := o.Set(c, value); err != nil {
			panic("random: " + word + ": " + err.Error())
		}
	}
}
