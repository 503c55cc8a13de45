package random

import (
	"slices"
	"strings"
)

var netFamily = Family{
	Name: "net", Doc: "cut links, and lost, late, duplicated or reordered messages",
	actions: []faultAction{
		{weight: 8, stages: onConflict | onStrand, do: (*trialRunner).depose}, // depose the leader
		{weight: 4, traps: onChange, do: (*trialRunner).isolate},              // isolate a node
		{weight: 2, do: (*trialRunner).cutSome},                               // cut some links
		{weight: 2, traps: onConflict | onInstall, do: (*trialRunner).lose},   // lose messages
		{weight: 1, do: (*trialRunner).reset},                                 // break connections
		{weight: 1, do: (*trialRunner).slow},                                  // delay messages
		{weight: 1, do: (*trialRunner).double},                                // duplicate messages
		{weight: 1, do: (*trialRunner).overtake},                              // reorder messages
	},
}

// strandLeader cuts the leader off while clients write to it, so it keeps a tail of entries that nobody else
// has. Some nodes may stay with it. It returns the leader and the voters on the other side, who are
// a majority if the cluster has over two. It returns no voters if it could not cut.
func (t *trialRunner) strandLeader() (old string, rest []string) {
	t.heal()
	t.until(electionTime, "leader")
	old = t.leader()
	voters, others := t.members()
	side := []string{old}
	if len(voters) >= 5 && t.oneIn(3) {
		side = append(side, t.pickWord(without(voters, old)...))
	}
	if t.oneIn(2) {
		side = append(side, without(others, old)...)
	}
	if old == "" || !t.cut(side, "|", without(t.nodes, side...)) {
		return "", nil
	}
	t.target = old
	t.writeOn(old, pick(t.rnd, 1, 2, 3, batch), false)
	t.trap(onStrand, old)
	return old, without(voters, side...)
}

// depose strands the leader, and lets the others continue.
func (t *trialRunner) depose() {
	old, rest := t.strandLeader()
	if len(rest) < 2 || !t.until(electionTime, "leader and not leader %s", old) {
		return
	}
	if !t.oneIn(4) {
		t.write()
	}
	if t.cluster.TrailingLogs <= shortLog && t.oneIn(3) {
		t.writePastSnapshot()
	}
	t.trap(onConflict, old)
	if t.oneIn(2) {
		t.do("heal")
		t.until(answer, "logs equal")
	}
}

func (t *trialRunner) isolate() {
	t.cutOff(t.victim())
}

// cutSome cuts between two groups, perhaps in one direction. Other nodes may still reach both.
func (t *trialRunner) cutSome() {
	all := slices.Clone(t.nodes)
	t.rnd.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	if t.oneIn(3) {
		all = all[:min(2, len(all))]
	}
	n := 1 + t.rnd.IntN(max(1, len(all)-1))
	t.cut(all[:n], t.pickWord("|", ">"), all[n:])
}

func (t *trialRunner) cut(left []string, between string, right []string) bool {
	names := func(nodes []string) string { return strings.Join(slices.Sorted(slices.Values(nodes)), " ") }
	return len(right) > 0 && t.do("cut %s %s %s", names(left), between, names(right))
}

func (t *trialRunner) lose() {
	t.do("drop %s%s %s", t.messages(), t.pickWord("", " answers"), t.pickWord("count=1", "count=3", "p=0.5", ""))
}

func (t *trialRunner) reset() {
	t.do("fail %s%s %s", t.messages(), t.pickWord("", " answers"), t.pickWord("count=1", "count=3", "p=0.5"))
}

func (t *trialRunner) slow() {
	t.do("delay %s%s by=%s", t.messages(), t.pickWord("", "", " answers"), t.pickWord("50ms", "10ms..300ms", "400ms", "2s count=1"))
}

func (t *trialRunner) double() {
	t.do("duplicate %s by=%s count=%d", t.messages(), t.pickWord("10ms", "1s", "3s"), pick(t.rnd, 1, 3, 10))
}

func (t *trialRunner) overtake() { t.do("reorder append-rpc %s count=%d", t.link(), pick(t.rnd, 1, 3)) }

// messages draws a kind of messages and their links, for a rule.
func (t *trialRunner) messages() string {
	return t.pickWord("append-rpc", "append-rpc", "append-rpc", "message", "message", "heartbeat", "vote-rpc", "prevote-rpc") + " " + t.link()
}

// link draws the links from or to a victim, or all links.
func (t *trialRunner) link() string {
	node := t.victim()
	if node == "" {
		return "all>all"
	}
	return t.pickWord("all>"+node, "all>"+node, node+">all", "all>all")
}

// cutOff cuts a node off from all others. It does nothing without a node.
func (t *trialRunner) cutOff(node string) bool {
	return node != "" && t.cut([]string{node}, "|", without(t.nodes, node))
}
