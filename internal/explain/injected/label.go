package injected

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// LabelWidth is the room for a label in a tree of 80 columns.
const LabelWidth = 33

// Label names some faults in a few plain words: "n2 cut off", "n1 and n3 crash". It leaves out details to fit LabelWidth, but
// can still be longer. roster has all nodes of the cluster. ok is false if the faults differ in more than their nodes. The
// label is not clean.
func (l List) Label(roster []string) (label string, ok bool) {
	all := phraseOf(&l[0].Origin, roster)
	for i := range l[1:] {
		next := phraseOf(&l[1+i].Origin, roster)
		if len(next.nodes) == 0 || !slices.Equal(next.forms, all.forms) {
			return "", false
		}
		all.nodes = slices.Concat(all.nodes, next.nodes)
	}

	for _, f := range all.forms {
		label = f.with(all.nodes, roster)
		if len(label) <= LabelWidth {
			break
		}
	}
	return label, true
}

// faultPhrase is the words for a fault. Faults with the same forms can share a label, which then has the nodes of all of them.
type faultPhrase struct {
	nodes []string
	forms []numberForms // the longest first
}

// numberForms has the words for one node and for several. nodesMark stands for them.
type numberForms struct{ one, many string }

// nodesMark is a control character, so no name of a node has it.
const nodesMark = "\x00"

// always returns a form that does not depend on the number of nodes.
func always(text string) numberForms { return numberForms{text, text} }

// fixed returns a phrase that no other fault shares.
func fixed(texts ...string) (p faultPhrase) {
	for _, text := range texts {
		p.forms = append(p.forms, always(text))
	}
	return p
}

// about returns a phrase that begins with its node.
func about(node, one, many string) faultPhrase {
	return faultPhrase{[]string{node}, []numberForms{{nodesMark + one, nodesMark + many}}}
}

// around returns a phrase with some nodes in its middle.
func around(before string, nodes []string, after string) faultPhrase {
	return faultPhrase{nodes, []numberForms{always(before + nodesMark + after)}}
}

func (f numberForms) with(nodes, roster []string) string {
	nodes = slices.Compact(slices.Sorted(slices.Values(nodes)))
	isEverybody := slices.Contains(nodes, cond.AllNodes) || len(nodes) > 1 && covers(nodes, roster)
	if isEverybody {
		return strings.Replace(f.many, nodesMark, "all nodes", 1)
	}
	return strings.Replace(human.Pick(len(nodes), f.one, f.many), nodesMark, human.JoinAnd(nodes), 1)
}

// covers reports whether some nodes include all of a roster.
func covers(nodes, roster []string) bool {
	isMissing := func(node string) bool { return !slices.Contains(nodes, node) }
	return len(roster) > 0 && !slices.ContainsFunc(roster, isMissing)
}

var changeWords = map[grammar.ChangeVerb]string{
	grammar.AddVoter:    "request to add voter ",
	grammar.AddNonvoter: "request to add nonvoter ",
	grammar.Promote:     "request to promote ",
	grammar.Demote:      "request to demote ",
	grammar.Remove:      "request to remove ",
}

func phraseOf(o *faultlist.Origin, roster []string) faultPhrase {
	//raftscope:covers faultCommand
	switch c := o.Command.(type) {
	case nil:
		return about(o.Node(), " is down", " are down")
	case grammar.Fault:
		return operationPhrase(c, o.Ops)
	case grammar.Cut:
		return cutPhrase(c, roster)
	case grammar.Bandwidth:
		return bandwidthPhrase(c)
	case grammar.Disk:
		return diskPhrase(c)
	case grammar.Crash:
		if c.Power {
			return about(c.Node, " loses power", " lose power")
		}
		return about(c.Node, " crashes", " crash")
	case grammar.Stop:
		return about(c.Node, " shuts down", " shut down")
	case grammar.Freeze:
		return about(c.Node, " frozen", " frozen")
	case grammar.CorruptRaft:
		return variablePhrase(c)
	case grammar.Timeout:
		return around("timer expires on ", []string{c.Node}, "")
	case grammar.Timeouts:
		return around("timeouts "+catalog.Factor(c.Factor).String()+" on ", []string{c.Node}, "")
	case grammar.Elect:
		return about(c.Node, " told to campaign", " told to campaign")
	case grammar.Transfer:
		return fixed("leadership transfer to "+cmp.Or(c.Node, "any voter"), "leadership transfer")
	case grammar.Change:
		return around(changeWords[c.Verb], []string{c.Node}, "")
	case grammar.Reload:
		return around("new settings on ", []string{c.Node}, "")
	case grammar.Address:
		return about(c.Node, " gets a new address", " get new addresses")
	case grammar.Restore:
		return fixed("backup from " + c.From + " restored")
	case grammar.Recover:
		return around("", c.Nodes, " recovered")
	case grammar.Forge:
		if c.Empty {
			return around("files of ", c.Nodes, " wiped")
		}
		return around("files of ", c.Nodes, " forged")
	case grammar.DiskQueue:
		return around("log edited by hand on ", []string{c.Node}, "")
	case grammar.Truncate:
		return fixed("truncation injected")
	}
	return fixed(o.Command.String())
}

// cutPhrase begins with the smaller side, and only names the other one if that is not the rest of the cluster.
func cutPhrase(c grammar.Cut, roster []string) faultPhrase {
	splitsCluster := covers(slices.Concat(c.Left, c.Right), roster)
	if c.OneWay {
		return oneWayPhrase(c, splitsCluster)
	}

	few, others := c.Left, c.Right
	if len(others) < len(few) {
		few, others = others, few
	}
	subject := sortedList(few) + " cut off"
	if splitsCluster {
		return fixed(subject)
	}
	return around(subject+" from ", others, "")
}

func oneWayPhrase(c grammar.Cut, splitsCluster bool) faultPhrase {
	switch {
	case splitsCluster && len(c.Left) == 1 && len(c.Right) > 1:
		return fixed("all links from " + c.Left[0] + " cut")
	case splitsCluster && len(c.Right) == 1 && len(c.Left) > 1:
		return fixed("all links to " + c.Right[0] + " cut")
	}

	ends := " from " + sortedList(c.Left) + " to " + nodesMark + " cut"
	return faultPhrase{c.Right, []numberForms{{human.Pick(len(c.Left), "link", "links") + ends, "links" + ends}}}
}

func bandwidthPhrase(c grammar.Bandwidth) faultPhrase {
	rate := "no limit"
	if c.Rate > 0 {
		rate = c.Rate.String()
	}
	if c.OneWay {
		return around(rate+" from "+sortedList(c.Left)+" to ", c.Right, "")
	}
	return around(rate+" between "+sortedList(c.Left)+" and ", c.Right, "")
}

func diskPhrase(c grammar.Disk) faultPhrase {
	disks := func(one, many string) faultPhrase {
		return faultPhrase{[]string{c.Node}, []numberForms{{nodesMark + "'s disk " + one, "disks of " + nodesMark + " " + many}}}
	}
	//raftscope:covers diskState
	//raftscope:except DiskHeal: it is the default
	switch c.State {
	case grammar.DiskFull:
		return disks("is full", "are full")
	case grammar.DiskNoSync:
		return disks("does not sync", "do not sync")
	case grammar.DiskUnreadable:
		cannot := " cannot read entry " + strconv.FormatUint(c.Index, 10)
		return about(c.Node, cannot, cannot)
	}
	return disks("works again", "work again")
}

func variablePhrase(c grammar.CorruptRaft) faultPhrase {
	variable := c.Node + "'s " + c.Variable.ShortName()
	value := " set to " + strconv.FormatUint(c.Value, 10)
	if c.Peer == "" {
		return fixed(variable+value, variable+" changed")
	}
	return fixed(variable+" for "+c.Peer+value, variable+value, variable+" changed")
}

func sortedList(nodes []string) string { return human.JoinAnd(slices.Sorted(slices.Values(nodes))) }
