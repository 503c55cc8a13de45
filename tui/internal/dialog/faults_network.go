package dialog

import (
	"slices"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

// needsOtherSide is why a fault between a group and the rest is impossible for all nodes.
const needsOtherSide = "This needs a node on the other side. Choose fewer nodes."

func (b *menuBuilder) networkItems(g nodeGroup) []MenuItem {
	if len(b.others(g.first())) == 0 {
		return nil
	}
	return append(b.cutItems(g), b.onEach(g, delayMessages), b.onEach(g, dropMessages))
}

// cutItems returns the cuts between a group and the other nodes. The links within the group stay.
func (b *menuBuilder) cutItems(g nodeGroup) []MenuItem {
	others := b.others(g.nodes...)
	isUnheard := b.areCut(g.nodes, others)
	isDeaf := b.areCut(others, g.nodes)

	both := item("p", g.textFor("partition it", "partition them"), grammar.Cut{Left: g.nodes, Right: others},
		g.textFor("NODE is cut off from everyone. ", "NODE are cut off from the others. ")+b.majorityWithout(g, cutOff))
	out := item("o", g.textFor("block what it sends", "block what they send"), grammar.Cut{Left: g.nodes, Right: others, OneWay: true},
		g.textFor("NODE still hears the others, but nobody hears NODE.", "NODE still hear the others, but the others do not hear them."))
	in := item("i", g.textFor("block what it hears", "block what they hear"), grammar.Cut{Left: others, Right: g.nodes, OneWay: true},
		g.textFor("The others still hear NODE, but NODE hears nobody.", "NODE do not hear the others, but the others still hear them."))

	if g.isAll {
		return []MenuItem{b.isolateAll(both), impossible(out, needsOtherSide), impossible(in, needsOtherSide)}
	}
	return []MenuItem{
		refuseIf(both, isUnheard && isDeaf, g.textFor("NODE is already cut off from everyone.", "NODE are already cut off from the others.")),
		refuseIf(out, isUnheard, g.textFor("Nobody hears NODE already.", "The links from NODE to the others are already cut.")),
		refuseIf(in, isDeaf, g.textFor("NODE hears nobody already.", "The links from the others to NODE are already cut.")),
	}
}

// isolateAll turns the partition of a group into that of all nodes, which have no other side.
func (b *menuBuilder) isolateAll(partition MenuItem) MenuItem {
	it := withLine(partition, "cut "+cond.AllNodes)
	it.Effect = "Each node is cut off from every other one."

	hasLink := func(node string) bool { return !b.isolated(node) }
	return refuseIf(it, !b.allNodes().has(hasLink), "All links are already cut.")
}

// areCut reports whether all links from some nodes to others are cut.
func (b *menuBuilder) areCut(from, to []string) bool {
	return !slices.ContainsFunc(from, func(sender string) bool {
		return slices.ContainsFunc(to, func(receiver string) bool { return !b.IsCut(sender, receiver) })
	})
}

func requestsOf(g nodeGroup) grammar.OpSelector {
	return grammar.OpSelector{Kind: grammar.AnyMessage, From: g.word(), To: cond.AllNodes}
}

func delayMessages(g nodeGroup) MenuItem {
	rule := grammar.Fault{Verb: grammar.Delay, Ops: requestsOf(g), By: slower, Chance: 1}
	effect := g.textFor("Every request that NODE sends takes 20 ms longer.", "Every request that NODE send takes 20 ms longer.")
	return editItem("d", g.textFor("delay its messages", "delay their messages"), rule, effect)
}

func dropMessages(g nodeGroup) MenuItem {
	rule := grammar.Fault{Verb: grammar.Drop, Ops: requestsOf(g), Chance: 0.5}
	effect := g.textFor("Half of the requests that NODE sends never arrive.", "Half of the requests that NODE send never arrive.")
	return editItem("D", "drop some messages", rule, effect)
}

// limitBandwidth offers thin links between a group and the other nodes.
func (b *menuBuilder) limitBandwidth(g nodeGroup) MenuItem {
	thin := grammar.Bandwidth{Left: g.nodes, Right: b.others(g.nodes...), Rate: 1e6}
	effect := g.textFor("Each link of NODE carries 1 Mbit per second.", "Each link between NODE and the others carries 1 Mbit per second.")
	it := editItem("B", g.textFor("limit its bandwidth", "limit their bandwidth"), thin, effect)
	if g.isAll {
		return impossible(it, needsOtherSide)
	}
	return it
}
