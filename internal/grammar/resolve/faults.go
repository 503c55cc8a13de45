package resolve

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
)

// Fault is something that heal does not end.
type Fault struct {
	What string
	End  grammar.Command
}

// Faults returns the faults at a moment, except cuts. Their commands work in this order.
func Faults(v replay.View, rules []grammar.RuleState) []Fault {
	var all, down []Fault
	for _, name := range v.Roster() {
		n := Node(v, name)
		if n.Up && n.Frozen {
			all = append(all, Fault{name + " is frozen", grammar.Thaw{Node: name}})
		}
		if n.Full || n.Lost {
			all = append(all, Fault{name + " has a bad disk", grammar.Disk{Node: name, State: grammar.DiskHeal}})
		}
		if !n.Up && !n.Queue && n.Suffrage != "" {
			down = append(down, Fault{name + " is down", grammar.Restart{Node: name}})
		}
		all = append(all, thinLinks(v, name)...)
	}
	for _, h := range v.Held() {
		if !FrozenOnly(h.By) {
			all = append(all, Fault{"operations are held", grammar.Release{All: true}})
			break
		}
	}
	if len(rules) > 0 {
		all = append(all, Fault{ruleList(rules), grammar.Clear{All: true}})
	}
	return append(all, down...)
}

// thinLinks returns one fault for the links from a node that have less than the cluster's bandwidth, or none.
func thinLinks(v replay.View, from string) []Fault {
	options, _ := recorded.Cluster(v.Timeline())
	end := grammar.Bandwidth{Left: []string{from}, OneWay: true, Rate: options.Bandwidth}
	for _, to := range v.Roster() {
		rate := recorded.Bandwidth(v.Timeline(), v.Events(), from, to)
		if rate == 0 { // no limit
			continue
		}
		if end.Rate == 0 || rate < end.Rate {
			end.Right = append(end.Right, to)
		}
	}
	if end.Right == nil {
		return nil
	}
	return []Fault{{from + " has less bandwidth", end}}
}

// rulesNamed is how many rules a sentence spells out.
const rulesNamed = 3

func ruleList(rules []grammar.RuleState) string {
	var texts []string
	for _, r := range rules[:min(len(rules), rulesNamed)] {
		texts = append(texts, "rule "+strconv.Itoa(r.N)+" ("+r.Text+")")
	}
	if more := len(rules) - rulesNamed; more > 0 {
		texts = append(texts, human.Count(more, "more fault rule"))
	}
	return strings.Join(texts, ", ")
}

// HealsAll reports whether a command ends all cuts. Users expect it to end the other faults too.
func HealsAll(c grammar.Command) bool {
	heal, ok := c.(grammar.Heal)
	return ok && len(heal.Left) == 0
}

// Unhealed says which faults remain after heal, and how to end them. It returns "" if there are none.
func Unhealed(v replay.View, rules []grammar.RuleState) string {
	rules = slices.DeleteFunc(slices.Clone(rules), func(r grammar.RuleState) bool { return r.Spent || r.Cleared })
	var names []string
	var ends []grammar.Command
	for _, f := range Faults(v, rules) {
		names, ends = append(names, f.What), append(ends, f.End)
	}
	if ends == nil {
		return ""
	}
	return "heal only ends cuts. What remains: " + strings.Join(names, ", ") + ". To end that, type: " + Line(ends)
}
