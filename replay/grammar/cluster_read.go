package grammar

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"raftscope/replay/cond/words"
)

// cluster reads NAME=VALUE ... It also sets the nodes that later commands can name.
func (r *Reader) cluster() Command {
	if r.script.begun {
		r.Err = r.At.problem("cluster must be the first command of a scenario, and can only occur once")
	}
	c := DefaultCluster()
	if r.script.base != nil {
		c = *r.script.base
	}
	c.Pos = r.At
	if r.script.hasApp() {
		c.App = *r.script.app
	}
	given := r.options(r.optionsOf(&c))
	if _, isNamed := given[retransmitOption+"="]; !isNamed && r.script.recorded {
		c = c.withoutRetransmission()
	}
	if conflict := c.conflict(); conflict.expected != "" {
		// The error is about the later of the two words, or the only one.
		w := given[conflict.low+"="]
		if high := given[conflict.high+"="]; high.Column > w.Column {
			w = high
		}
		r.failUnfinished(w, conflict.expected)
	}
	if r.Err == nil {
		r.script.scope.Nodes, r.script.app = c.NodeNames(), &c.App
	}
	return c
}

// ClusterOptions reads at least one option of a cluster, and returns them as text for Cluster.With. Only that can tell whether they
// fit together.
func (r *Reader) ClusterOptions() string {
	c := DefaultCluster()
	all := r.optionsOf(&c)
	if r.Done() {
		r.Offer(r.Peek(), choices(all)...)
		r.Fail(r.Peek(), "an option of the cluster, like MaxAppendEntries=4")
	}
	given := r.options(all)
	var texts []string
	for _, o := range options() {
		if _, ok := given[o.Name+"="]; ok {
			texts = append(texts, o.Name+"="+o.get(&c))
		}
	}
	return strings.Join(texts, " ")
}

// optionsOf returns the options that set the fields of a cluster.
func (r *Reader) optionsOf(c *Cluster) (all []commandOption) {
	known := options()
	if r.script.recorded {
		known = storedOptions()
	}
	for _, o := range known {
		next := commandOption{name: o.Name + "=", doc: o.Doc, values: o.Range, set: func(v words.Word) {
			if o.Name == LeaderOption {
				o.Words = c.Electable() // only for completion, because later options can add voters
			}
			r.setting(v, o.OptionInfo, func(text string) bool { return o.set(c, text) })
		}}
		if o.Name == namesOption {
			next.unless, next.set = []string{nodesOption + "="}, func(v words.Word) { r.names(c, v) }
		}
		all = append(all, next)
	}
	return all
}

// names reads names for the nodes, separated by commas. An error points at the first wrong one.
func (r *Reader) names(c *Cluster, v words.Word) {
	r.OfferFree(v, words.AnyText)
	if v.Is(noneWord) {
		c.Names = ""
		return
	}
	all, column := strings.Split(v.Text, ","), v.Column
	for i, name := range all {
		if err := c.Name(all[:i+1]); err != nil {
			r.Fail(wordPart(name, column), err.Error())
			return
		}
		column += len(name) + 1
	}
}

// Check returns an error if the options do not fit together. Set does not check
// that.
func (c Cluster) Check() error {
	if conflict := c.conflict(); conflict.expected != "" {
		return errors.New("expected " + conflict.expected)
	}
	return nil
}

// optionConflict is a pair of options with values that do not fit together. The zero value means that all fit.
type optionConflict struct{ low, high, expected string }

func (c *Cluster) conflict() optionConflict {
	for _, rule := range []struct {
		low, high       string
		lowest, highest time.Duration
	}{
		{"LeaderLeaseTimeout", "HeartbeatTimeout", c.LeaderLeaseTimeout, c.HeartbeatTimeout},
		{"HeartbeatTimeout", "ElectionTimeout", c.HeartbeatTimeout, c.ElectionTimeout},
	} {
		if rule.lowest > rule.highest {
			return optionConflict{rule.low, rule.high, fmt.Sprintf("%s (%s) to be at most %s (%s)", rule.low,
				FormatDuration(rule.lowest), rule.high, FormatDuration(rule.highest))}
		}
	}
	if n := len(c.NodeNames()); n != c.Nodes {
		return optionConflict{namesOption, nodesOption, fmt.Sprintf("%d nodes, one for each name", n)}
	}
	if n := max(c.Voters, 1) + c.Nonvoters; n > c.Nodes {
		low := "nonvoters"
		if c.Nonvoters == 0 {
			low = "voters"
		}
		high := nodesOption
		if c.Names != "" {
			high = namesOption
		}
		return optionConflict{low, high, fmt.Sprintf("at least %d nodes for the voters and nonvoters", n)}
	}
	return cmp.Or(c.leaderConflict(), c.appConflict(), c.wallConflict())
}
