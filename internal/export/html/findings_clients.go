package html

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// The findings in this file are about what clients noticed. Each is zero if there is nothing to say.

// unrecorded explains why real servers have applied entries, but no write has succeeded. A follower only records the writes that it refuses.
func (b *builder) unrecorded(n *census) finding {
	if !b.t.Joined() || n.summary.OK > 0 || !b.mayLackWrites() {
		return finding{}
	}
	f := finding{Mark: markOpen, Title: "No successful write is recorded.", Texts: []string{"Only the leader records them. To see them, export the recordings of all servers together."}}
	most := uint64(0)
	for _, node := range b.v.Nodes() {
		if applied := b.v.Node(node).Applied; applied > most {
			most, f.clause = applied, short(node)+" applied the log up to entry "+itoa(applied)+", but the leader's writes are not recorded"
		}
	}
	return f
}

func (b *builder) appliedTwice() finding {
	twice, _ := b.v.Doubtful()
	if len(twice) == 0 {
		return finding{}
	}
	return finding{
		Mark: markBad, clause: were(len(twice), "write") + " applied more than once", Texts: []string{"The client tried again, but an earlier attempt was applied too."},
		Links: b.examples(twice[0], func(m *replay.Machine) string { return b.placed(b.label(m) + " on")(m) }),
		pick:  twice[0][0], pickWhy: "the first attempt of a write that was applied more than once",
	}
}

func (b *builder) staleReads(n *census) finding {
	if len(n.staleReads) == 0 {
		return finding{}
	}
	first := n.staleReads[0]
	return finding{
		Mark: markWarning, clause: count(len(n.staleReads), "stale read") + " returned old data",
		Texts: []string{b.about(first), "Raft allows that, because the client asked for a stale read."},
		Links: b.examples(n.staleReads, func(m *replay.Machine) string { return b.placed(b.label(m) + " on")(m) }),
		pick:  first, pickWhy: "the first read that returned old data",
	}
}

func (b *builder) lost(n *census) finding {
	if len(n.lost) == 0 {
		return finding{}
	}
	f := finding{
		Mark: markBad, Title: were(len(n.lost), "write") + " stored, and then lost.", Texts: []string{"No client was told ok for a lost write."}, Links: b.examples(n.lost, b.label),
		clause: were(len(n.lost), "unacknowledged write") + " lost", // "lost" alone would suggest that raft broke a promise
		pick:   n.lost[len(n.lost)-1], pickWhy: "the newest write that was lost after a node had stored it",
	}
	if len(n.lostButOK) > 0 {
		f.Texts, f.clause = []string{"The client was told ok for " + count(len(n.lostButOK), "lost write") + "."}, n.lostButOKClause()
		f.pick, f.pickWhy = n.lostButOK[0], lostButOKWhy
	}
	return f
}

const lostButOKWhy = "the first write that was lost although its client was told ok"

func (n *census) lostButOKClause() string {
	return were(len(n.lostButOK), "acknowledged write") + " lost"
}

func (b *builder) failed(n *census) finding {
	if len(n.failed) == 0 {
		return finding{}
	}
	f := finding{Mark: markBad, Title: count(len(n.failed), "other write") + " got an error.", Links: b.examples(n.failed, b.label)}
	if len(n.lost) == 0 {
		f.Title, f.clause = "", human.Thousands(len(n.failed))+" of "+count(n.writes, b.writeNoun())+" got an error"
	}
	if m := b.v.Of(n.failed[0]); len(n.summary.Failures) > 0 && len(n.lost) == 0 {
		f.Texts = troubles(latency.Summary{Failures: n.summary.Failures})
	} else if err := cmp.Or(m.Text(catalog.AttrTold), m.Reason()); err != "" {
		f.Texts = []string{"The oldest of them got “" + clean(err) + "”."}
	}
	if n.failedButApplied > 0 {
		f.Texts = append(f.Texts, were(n.failedButApplied, "write")+" applied despite the error.")
	}
	for _, m := range n.failed { // a write that was refused at once shows nothing
		if b.v.Outcome(m).Fate != replay.FateNeverStored {
			f.pick, f.pickWhy = m, "the newest write that got an error after a node had stored it"
		}
	}
	return f
}

// troubles returns the sentences of "raftscope slow" about a part of a summary.
func troubles(part latency.Summary) (all []string) {
	for _, text := range part.Troubles(short) {
		all = append(all, clean(text))
	}
	return all
}

func (b *builder) unanswered(n *census) finding {
	if len(n.open) == 0 {
		return finding{}
	}
	return finding{Mark: markOpen, Title: "The recording has no answer to " + count(len(n.open), "write") + ".", Links: b.examples(n.open, b.label)}
}

// slowness is the time in which writes were much slower than in the rest of the run.
type slowness struct {
	latency.Span
	write          *replay.Machine // the slowest one
	clause, detail string          // for its finding
	caption, story string
}

// When a simulated write is slow: if it takes slowAlways, or if it takes slowMin and slowFactor times as long as the fastest one.
const (
	slowAlways = 500e6
	slowMin    = 50e6
	slowFactor = 8
)

// slownessOf returns nil if no write was slow enough to matter.
func (b *builder) slownessOf(n *census) *slowness {
	if len(n.slowest) == 0 {
		return nil
	}
	s, w := &n.summary, n.slowest[0]
	if b.t.Joined() && len(s.Slow) > 0 && s.Slow[0].Average() >= slowFactor/2*s.Median && 4*float64(s.Slow[0].Took) >= float64(s.Took)*float64(s.OK) { // real servers always have a few
		most := s.Slow[0]
		cause, took := short(most.Name()), human.Duration(most.Average())
		when := "That was"
		if most.Count > 1 {
			when = "The worst time was"
		}
		return &slowness{
			Span: most.Worst, write: w.Exec, clause: cause + " slowed down " + count(most.Writes, "write"), caption: cause,
			detail: sentences(when+" from "+b.moment(most.Worst.From)+" to "+b.moment(most.Worst.To)+".", "They took "+took+" on average, and the median of all writes is "+human.Duration(s.Median)+".", s.SlowReason(short)),
			story:  "Writes are slow until " + b.moment(most.Worst.To) + ", because of " + cause + ".",
		}
	}
	if b.t.Joined() || w.Took < slowAlways && (w.Took < slowMin || w.Took/slowFactor < n.fastest) {
		return nil
	}
	took := human.Duration(w.Took)
	return &slowness{
		Span: latency.Span{From: w.Exec.Born(), To: w.Exec.Born() + w.Took}, write: w.Exec, clause: "the slowest write took " + took,
		detail: b.about(w.Exec), caption: b.label(w.Exec) + ", " + took, story: "The slowest write, " + b.label(w.Exec) + ", took " + took + ".",
	}
}

func (b *builder) slow(n *census) finding {
	if n.slow == nil {
		return finding{}
	}
	return finding{Mark: markWarning, clause: n.slow.clause, Texts: []string{n.slow.detail}, pick: n.slow.write, pickWhy: "the slowest write"}
}

func (b *builder) speed(n *census) finding {
	if len(n.slowest) == 0 {
		return finding{}
	}
	f := finding{Mark: markNone, Title: clean(b.typical(&n.summary))}
	if slow := sentences(n.summary.SlowHeadline(), n.summary.SlowReason(short)); slow != "" && n.slow == nil {
		f.Texts = []string{slow}
	}
	if w := n.slowest[0]; n.summary.OK > 1 {
		f.Links = []link{{b.ref(w.Exec), "the slowest: " + b.label(w.Exec) + ", " + human.Duration(w.Took)}}
	}
	return f
}

// oldReads returns the stale reads that missed an acknowledged write.
func (b *builder) oldReads() []*replay.Machine {
	return slices.DeleteFunc(slices.Clone(b.v.ByKind(catalog.Read)), func(m *replay.Machine) bool { return narrate.MissedWrite(b.v, m) == "" })
}
