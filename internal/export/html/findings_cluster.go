package html

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/overview"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The findings in this file are about nodes. Each is zero if there is nothing to say.

// titled makes the only text of a finding its title. Use it if that text says more than the clause, and repeats it.
func titled(f finding) finding {
	if len(f.Texts) == 1 {
		f.Title, f.Texts = f.Texts[0], nil
	}
	return f
}

func (b *builder) crashes(n *census) finding {
	if len(n.crashed) == 0 {
		return finding{}
	}
	first := b.v.Of(n.crashed[0])
	f := finding{Mark: markBad, isCause: true, clause: "nodes crashed " + human.Times(len(n.crashed))}
	if !slices.ContainsFunc(n.crashed, func(m *replay.Machine) bool { return m.Node() != first.Node() }) {
		f.clause = short(first.Node()) + " crashed " + human.Times(len(n.crashed))
	}
	if len(n.crashed) == 1 {
		if f.clause = short(first.Node()) + " crashed"; b.v.Node(first.Node()).Life > first.Life() {
			f.clause += " and came back"
		}
	}
	if len(n.summary.Downtimes) > 0 {
		f.Texts = troubles(latency.Summary{Downtimes: n.summary.Downtimes})
		return titled(f)
	}
	f.Texts = []string{some(n.crashed, ", ", func(m *replay.Machine) string { return short(m.Node()) + " at " + b.moment(b.v.Of(m).Since()) }) + "."}
	if len(n.crashed) == 1 {
		f.Texts = []string{"It crashed at " + b.moment(first.Since()) + "."}
	}
	for _, m := range n.crashed {
		if why := b.v.Of(m).Text(catalog.AttrReason); catalog.ParseCrash(why).IsPanic() {
			f.Texts = append(f.Texts, "The reason on "+short(m.Node())+": “"+clean(why)+"”.")
			break
		}
	}
	return f
}

// gapMin is the shortest time without a leader, or with two, that is worth a clause.
const gapMin sm.Time = 100e6

func (b *builder) leaders(n *census) finding {
	changes, gap := slices.Compact(slices.Clone(n.leaders)), human.Duration(n.gap.To-n.gap.From)
	long := n.gap.To-n.gap.From >= gapMin
	f := finding{Mark: markLeader, isCause: true}
	switch {
	case len(n.leaders) < 2:
		return finding{}
	case len(changes) < len(n.leaders): // a leader followed itself
		f.clause = "a leader was elected " + human.Times(len(n.leaders))
	case len(n.leaders) == 2 && long:
		f.clause, long = short(changes[1])+" took over after "+gap+" without a leader", false
	default:
		f.clause = "the leader changed " + human.Times(len(changes)-1)
	}
	if n.overlap.To-n.overlap.From >= gapMin { // the headline has that instead
		f.Title, f.clause = narrate.Sentence(b.v, f.clause), ""
	}
	if len(n.summary.LeaderChanges) > 0 {
		f.Texts = troubles(latency.Summary{LeaderChanges: n.summary.LeaderChanges})
		f = titled(f)
	} else if f.Texts = []string{"First " + some(n.leaders, ", then ", short) + "."}; long {
		f.Texts = append(f.Texts, "The longest time without a leader was "+gap+", from "+b.moment(n.gap.From)+".")
	}
	won := b.inState(catalog.Election, catalog.Won)
	f.Links = b.examples(won, b.placed("election of"))
	for _, m := range won {
		if n.gap.To-n.gap.From >= gapMin && m.Born() <= n.gap.To && b.v.Of(m).Since() > n.gap.From {
			f.pick, f.pickWhy = m, "the election that ended "+gap+" without a leader"
		}
	}
	return f
}

func (b *builder) twoLeaders(n *census) finding {
	took := n.overlap.To - n.overlap.From
	if took < gapMin || b.t.Traced() { // they may belong to two tests, or a line is lost
		return finding{}
	}
	return finding{
		Mark: markWarning, isCause: true, clause: "two nodes acted as leader for " + human.Duration(took),
		Texts: []string{"That began at " + b.moment(n.overlap.From) + ". An old leader keeps its role until it learns of the newer term, or its lease expires."},
	}
}

// stuck is about a deadlock in raft.
func (b *builder) stuck(n *census) finding {
	if len(n.stuck) == 0 {
		return finding{}
	}
	e := b.t.Event(n.stuck[0])
	return finding{
		Mark: markBad, clause: "a deadlock stopped the replication to a follower", isCause: true,
		Texts: []string{"That was at " + b.moment(e.At) + ".", clean(narrate.Sentence(b.v, narrate.Line(b.t, n.stuck[0])))},
	}
}

// installs is about the node that installed the most snapshots: if it needed several, or else if it needed one.
func (b *builder) installs(n *census, several bool) finding {
	var most []*replay.Machine
	byNode := make(map[string][]*replay.Machine)
	for _, m := range n.installs {
		if byNode[m.Node()] = append(byNode[m.Node()], m); len(byNode[m.Node()]) > len(most) {
			most = byNode[m.Node()]
		}
	}
	if len(most) == 0 || len(most) > 1 != several {
		return finding{}
	}
	same, times := most[0], make(map[uint64]int) // the snapshot that came most often
	index := func(m *replay.Machine) uint64 { return b.v.Of(m).Number(catalog.AttrLastIndex) }
	for _, m := range most {
		if times[index(m)]++; times[index(m)] >= times[index(same)] {
			same = m
		}
	}
	node := short(same.Node())
	f := finding{
		Mark: markWarning, clause: node + " installed " + count(len(most), "snapshot") + " from the leader", Links: b.examples(most, b.placed("install on")),
		Texts: []string{"A leader sends a snapshot if its log no longer has the entries that a follower asks for."},
		pick:  same, pickWhy: "a snapshot that " + node + " installed",
	}
	if again := times[index(same)]; again > 1 && index(same) > 0 {
		f.clause = node + " installed the same snapshot " + human.Times(again)
		f.Texts = []string{"That snapshot ends with entry " + itoa(index(same)) + ". Once should be enough."}
		if again < len(most) {
			f.Texts = append(f.Texts, "In all, "+node+" installed "+count(len(most), "snapshot")+".")
		}
	}
	if others := len(n.installs) - len(most); others > 0 {
		f.Texts = append(f.Texts, "Other nodes installed "+count(others, "snapshot")+".")
	}
	return f
}

func (b *builder) failedSnapshots() finding {
	failed := slices.DeleteFunc(b.inState(catalog.Snapshot, catalog.Failed), func(m *replay.Machine) bool {
		return b.v.Of(m).Number(catalog.AttrIndex) == 0 // raft did not even try, mostly because there is nothing new
	})
	if len(failed) == 0 {
		return finding{}
	}
	return finding{Mark: markBad, clause: count(len(failed), "snapshot") + " failed", Texts: []string{b.about(failed[0])}, Links: b.examples(failed, b.placed("snapshot on"))}
}

// requests returns findings about the requests of administrators, for each kind: that some got an error, or else that some succeeded.
// A change can take effect despite its error.
func (b *builder) requests() (refused, granted []finding) {
	for _, r := range []struct {
		kind                     *sm.Kind
		noun, failed, done, note string
	}{
		{catalog.UserRestore, "restore", "got an error", "a backup was restored", "That discards all writes that are not in the backup."},
		{catalog.ConfigChange, "membership change", "got an error", "the membership changed", ""},
		{catalog.Transfer, "leadership transfer", "failed", "the leadership was transferred", ""},
	} {
		all, done, failed := b.v.ByKind(r.kind), b.inState(r.kind, catalog.Done), b.inState(r.kind, catalog.Failed)
		if len(failed) > 0 {
			h, share := b.headlineOf(failed[0]), count(len(failed), r.noun)
			if len(failed) < len(all) {
				share = human.Thousands(len(failed)) + " of " + count(len(all), r.noun)
			}
			if h.Text == "The "+r.noun+" failed." { // the title says that
				h.Text = ""
			}
			refused = append(refused, finding{
				Mark: markBad, isCause: true, clause: share + " " + r.failed, Texts: []string{sentences(h.Text, h.More, narrate.Explain(b.v, failed[0]))},
				Links: b.examples(failed, b.label), pick: failed[0], pickWhy: "the first " + r.noun + " that " + r.failed,
			})
		}
		if len(done) > 0 && (len(failed) == 0 || r.note != "") {
			granted = append(granted, finding{
				Mark: markNone, isCause: true, clause: r.done + " " + human.Times(len(done)), Texts: []string{r.note},
				Links: b.examples(done, b.label), pick: done[0], pickWhy: "the first " + r.noun,
			})
		}
	}
	return refused, granted
}

// lagMin is the shortest lag that is a finding.
const lagMin sm.Time = 1e9

// lag is about the running member that lacked a committed entry for the longest time. It looks at the moments of the overview.
func (b *builder) lag() (f finding) {
	if !b.hasCluster() || b.t.Traced() { // a trace may not show the index of an entry
		return f
	}
	scale, longest := overview.Scale{Run: b.v, Width: columns}, lagMin-1
	type debt struct {
		since  sm.Time
		commit uint64
	}
	debts := make(map[string][]debt) // the oldest first
	for c := range columns {
		then := scale.At(c)
		commit, members := then.Node(then.NewestLeader()).Commit, then.Cluster()
		for _, name := range then.Nodes() {
			node := then.Node(name)
			if !node.Up || node.Last == 0 && b.t.Joined() || members != nil && members.Of(name) == replay.Outside {
				delete(debts, name)
				continue
			}
			owed := slices.DeleteFunc(append(debts[name], debt{then.Now(), commit}), func(d debt) bool { return d.commit <= node.Last })
			if debts[name] = owed; len(owed) > 0 && then.Now()-owed[0].since > longest {
				longest = then.Now() - owed[0].since
				f = finding{
					Mark: markWarning, clause: short(name) + " was behind for at least " + human.Duration(longest),
					Texts: []string{"From " + b.moment(owed[0].since) + " to " + b.moment(then.Now()) + ", it ran without the committed entry " + itoa(owed[0].commit) + "."},
				}
			}
		}
	}
	return f
}

func (b *builder) removals(n *census) finding {
	if len(n.truncations) == 0 {
		return finding{}
	}
	f := finding{Mark: markRemoved, Title: "Nodes removed entries from their logs " + human.Times(len(n.truncations)) + ".", Links: b.examples(n.truncations, b.placed("removal on"))}
	if len(n.lost) == 0 {
		f.clause = "entries were removed from a log " + human.Times(len(n.truncations))
	}
	if len(n.truncations) == 1 {
		f.Title = clean(b.headlineOf(n.truncations[0]).Text)
	}
	return f
}

// end says in which state the run ends. A shutdown of all nodes, or the end of their recordings, is no outage.
func (b *builder) end(n *census) string {
	var up bool
	nodes := make(map[string][]string) // by what became of them
	for _, name := range b.v.Nodes() {
		if node := b.v.Node(name); node.Up {
			up = true
		} else if j := b.t.Join(); j == nil || j.Server(name).Recorded {
			nodes[node.Role] = append(nodes[node.Role], short(name))
		}
	}
	if up || len(nodes[catalog.Stopped])+len(nodes[catalog.Unseen]) == 0 {
		return b.about(nil)
	}
	var texts []string
	for _, end := range [][2]string{{catalog.Crashed, " had crashed."}, {catalog.Stopped, " shut down cleanly."}, {catalog.Unseen, " stopped recording, and may have run on."}} {
		if names := nodes[end[0]]; len(names) > 0 {
			texts = append(texts, human.JoinAnd(names)+end[1])
		}
	}
	if len(n.leaders) > 0 {
		texts = append(texts, "The last leader was "+short(n.leaders[len(n.leaders)-1])+".")
	}
	return sentences(texts...)
}
