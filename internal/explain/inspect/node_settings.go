package inspect

import (
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// printSettings prints the options that the nodes have at a moment. It fails if the run does not record them.
func printSettings(w io.Writer, v replay.View) error {
	if !v.Records().SimulatedNetwork {
		return errors.New("only runs of the embedded cluster record their settings")
	}
	var tab human.Table
	section := func(title string, reloadable bool) {
		tab.AddLine(title)
		for _, o := range grammar.Options() {
			value := settingText(v, o)
			misleads := value == o.Default && (o.Name == "voters" || o.Name == "leader") // "0" and "none" only mean that the user did not choose
			if o.Reloadable() != reloadable || misleads {
				continue
			}
			if value != o.Default {
				value += " (default " + o.Default + ")"
			}
			tab.Add("  "+o.Name, value)
		}
	}
	section("to change these, type: reload [NODE] NAME=VALUE", true)
	section("set at the start:", false)
	return tab.Print(w)
}

// settingText returns the value of an option, or each value with its nodes if they differ.
func settingText(v replay.View, o grammar.Option) string {
	var values []string
	nodes := map[string][]string{}
	for _, node := range v.Roster() {
		value := o.Value(settingsOf(v, node))
		if nodes[value] = append(nodes[value], node); !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	if len(values) > 1 {
		for i, value := range values {
			values[i] += " on " + human.JoinAnd(nodes[value])
		}
	}
	return human.Clean(strings.Join(values, "; "))
}

// settingsOf returns the options of a node, with its timeouts as raft has them.
func settingsOf(v replay.View, node string) grammar.Cluster {
	options, _ := v.Settings(node)
	c := *options
	if t := facts.TimeoutsOf(v, node); t != (facts.NodeTimeouts{}) {
		c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = time.Duration(t.Heartbeat), time.Duration(t.Election), time.Duration(t.Lease)
	}
	return c
}
