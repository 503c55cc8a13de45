package injected

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// Remedy names some faults, and has the command that ends them.
type Remedy struct {
	Kind faultlist.Kind
	What string
	End  grammar.Command
}

// Remedies returns how to end the faults of a list, except cuts. The commands work in this order.
func (l List) Remedies(v replay.View) (all []Remedy) {
	var rules List
	for _, f := range l {
		switch f.End.(type) {
		case nil, grammar.Heal, grammar.Release:
		case grammar.Clear:
			rules = append(rules, f)
		default:
			if f.Kind != faultlist.Down || isMissed(v, f.Node()) {
				all = append(all, Remedy{f.Kind, f.what(), f.End})
			}
		}
		if len(f.Held) > 0 {
			all = append(all, Remedy{faultlist.Single, "operations are held", grammar.Release{All: true}})
		}
	}
	if len(rules) > 0 {
		all = append(all, Remedy{faultlist.Rule, ruleList(rules), grammar.Clear{All: true}})
	}

	slices.SortStableFunc(all, func(a, b Remedy) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.End.String(), b.End.String()))
	})
	return slices.CompactFunc(all, func(a, b Remedy) bool { return a.What == b.What && a.End.String() == b.End.String() })
}

// isMissed reports whether a node is a member that can start.
func isMissed(v replay.View, node string) bool {
	n := resolve.Node(v, node)
	return !n.Up && !n.Queue && n.Suffrage != ""
}

// what describes a fault of nodes or links that lasts.
func (f *Fault) what() string {
	//raftscope:covers lastingFault
	//raftscope:except Cut Fault: Remedies does not ask about them
	//raftscope:except Crash Stop: they are the default
	switch c := f.Command.(type) {
	case grammar.Freeze:
		return c.Node + " is frozen"
	case grammar.Disk:
		if f.Kind == faultlist.NoSync {
			return c.Node + "'s disk does not sync"
		}
		return c.Node + " has a bad disk"
	case grammar.Bandwidth:
		return "links of " + human.JoinAnd(c.Left) + " have a bandwidth of " + c.Rate.String()
	case grammar.Timeouts:
		return "the timeouts of " + c.Node + " are " + catalog.Factor(c.Factor).String()
	case grammar.CorruptRaft:
		return c.Node + "'s " + fieldOf(c).String() + " is changed"
	}
	return f.Node() + " is down"
}

func fieldOf(c grammar.CorruptRaft) raftvar.Field {
	return raftvar.Field{Variable: c.Variable, Peer: c.Peer}
}

// rulesNamed is how many rules a sentence spells out.
const rulesNamed = 3

func ruleList(rules List) string {
	var texts []string
	for _, r := range rules[:min(len(rules), rulesNamed)] {
		about := r.Command.String()
		if r.MayBeSpent {
			about += ", which may be spent"
		}
		texts = append(texts, "rule "+strconv.Itoa(r.Rule)+" ("+about+")")
	}
	if more := len(rules) - rulesNamed; more > 0 {
		texts = append(texts, human.Count(more, "more fault rule"))
	}
	return strings.Join(texts, ", ")
}

// Summary lists the faults of some remedies, and returns the line that ends them all.
func Summary(all []Remedy) (faults, line string) {
	var names []string
	var ends []grammar.Command
	for _, r := range all {
		names = append(names, r.What)
		ends = append(ends, r.End)
	}
	ends = slices.CompactFunc(ends, func(a, b grammar.Command) bool { return a.String() == b.String() })
	return strings.Join(names, ", "), resolve.Line(ends)
}

// HealsAll reports whether a command ends all cuts. Users expect it to end the other faults too.
func HealsAll(c grammar.Command) bool {
	heal, ok := c.(grammar.Heal)
	return ok && len(heal.Left) == 0
}

// Unhealed says which faults remain after heal, and how to end them. It returns "" if there are none.
func Unhealed(v replay.View) string {
	faults, line := Summary(Active(v).Remedies(v))
	if faults == "" {
		return ""
	}
	return "heal only ends partitions. What remains: " + faults + ". To end that, type: " + line
}
