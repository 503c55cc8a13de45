package evidence

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
)

// RecoveryChoice is a set of servers to keep.
type RecoveryChoice struct {
	Keep ServerGroup
	Why  string // a sentence
}

// lossUnit is what the losses of a cluster's recoveries are counted in, both to compare them and in sentences.
type lossUnit string

const (
	inCommands lossUnit = "command"
	inEntries  lossUnit = "entry"
)

// unitFor returns commands, unless a loss has none or is partly in a snapshot, where they cannot be counted.
func unitFor(all []RecoveryOutcome) lossUnit {
	for _, o := range all {
		partial := slices.ContainsFunc(o.Lost, func(s EntryRun) bool { return s.Partial })
		if partial || len(o.Lost) > 0 && o.lost(inCommands) == 0 {
			return inEntries
		}
	}
	return inCommands
}

// lost counts what is gone although clients may have been told ok.
func (o RecoveryOutcome) lost(in lossUnit) (n uint64) {
	for _, s := range o.Lost {
		if in == inCommands {
			n += uint64(s.Commands)
		} else {
			n += s.Last - s.First + 1
		}
	}
	return n
}

func (r *Recovery) lost(o RecoveryOutcome) uint64 { return o.lost(r.unit) }

func (r *Recovery) lostText(o RecoveryOutcome) string { return human.Plural(r.lost(o), string(r.unit)) }

// worst returns the outcome that loses most.
func (r *Recovery) worst() RecoveryOutcome {
	return slices.MaxFunc(r.Outcomes, func(a, b RecoveryOutcome) int { return cmp.Compare(r.lost(a), r.lost(b)) })
}

// alternatives returns the outcome for each set of fit servers with the same log. No election decides their result.
// Unverified servers have sets of their own.
func (c *Cluster) alternatives() []RecoveryOutcome {
	var verified, unverified []RecoveryOutcome
	for _, s := range c.worthKeeping().fit() {
		if s.isUnverified() {
			unverified = c.addOutcome(unverified, s)
		} else {
			verified = c.addOutcome(verified, s)
		}
	}
	return append(verified, unverified...)
}

// verifiedFirst orders alternatives.
func verifiedFirst(a, b RecoveryOutcome) int {
	switch {
	case a.isVerified() == b.isVerified():
		return 0
	case a.isVerified():
		return -1
	}
	return 1
}

// choicesMax is how many better choices are named.
const choicesMax = 2

// better returns the alternatives that lose less, or that avoid the recovery's risk or its unverified files. Of equal ones,
// a verified one comes first, and then that with the newer log: committing an entry too many harms less than losing one.
//
// Counts do not say whose writes matter more. So a mix of histories gets the best choice of each, and
// servers of one history get no choice of another.
func (r *Recovery) better(alternatives []RecoveryOutcome) (all []RecoveryChoice) {
	slices.SortStableFunc(alternatives, func(a, b RecoveryOutcome) int {
		return cmp.Or(cmp.Compare(r.lost(a), r.lost(b)), verifiedFirst(a, b), b.Survives.Compare(a.Survives))
	})
	if r.Keep.spansHistories() {
		return r.bestOfEachHistory(alternatives)
	}

	limit := r.lost(r.worst())
	for _, o := range alternatives {
		isSafer := r.Risk != "" || r.avoidsUnverified(o, limit)
		isBetter := r.lost(o) < limit || isSafer && len(all) == 0 // one safer choice is enough
		if o.Leaders[0].history == r.Keep[0].history && len(all) < choicesMax && isBetter {
			all = append(all, r.choice(o, r.advantage(o, limit)))
		}
	}
	return all
}

// avoidsUnverified reports whether an alternative is verified, unlike the kept servers, and loses at most limit.
func (r *Recovery) avoidsUnverified(o RecoveryOutcome, limit uint64) bool {
	return slices.ContainsFunc(r.Keep, (*Server).isUnverified) && o.isVerified() && r.lost(o) <= limit
}

// bestOfEachHistory returns a choice for each history, that with the newest entry first.
func (r *Recovery) bestOfEachHistory(alternatives []RecoveryOutcome) (all []RecoveryChoice) {
	histories := slices.Clone(r.cluster.histories)
	slices.SortStableFunc(histories, func(a, b HistorySide) int { return b.LastAppended.Compare(a.LastAppended) })

	for _, h := range histories {
		if i := slices.IndexFunc(alternatives, func(o RecoveryOutcome) bool { return h.Servers.has(o.Leaders[0]) }); i >= 0 {
			all = append(all, r.choice(alternatives[i], r.sideAdvantage(alternatives[i])))
		}
	}
	return all
}

// choice returns the servers of an outcome. What their advantage depends on comes before it.
func (r *Recovery) choice(o RecoveryOutcome, advantage string) RecoveryChoice {
	if skipping := r.cluster.skippingRestore(o.Leaders); len(skipping) > 0 {
		advantage = "Before a recovery, " + deleteCleanSnapshot(skipping) + ". " + advantage
	}
	return RecoveryChoice{o.Leaders, advantage + unverifiedText(o.Leaders)}
}

// advantage says why an outcome is better than one that loses up to limit.
func (r *Recovery) advantage(o RecoveryOutcome, limit uint64) string {
	text := "Then raft's log loses no committed entry."
	avoidsUnfit := len(r.Keep.unfit()) > 0
	switch lost := r.lost(o); {
	case avoidsUnfit && lost > 0:
		text = "That avoids the damaged files, but you lose " + r.lostText(o) + "."
	case r.Risk == "" && lost >= limit:
		text = "That loses no more, and avoids the unverified files."
	case !avoidsUnfit && lost >= limit:
		text = "If you recover at all, that is safer: no election decides the result."
	case lost > 0:
		text = "Then you only lose " + r.lostText(o) + "."
	case r.Unseen || len(r.Doubts) > 0:
		text = "Then raft's log loses no committed entry that raftscope could read."
	}

	if len(r.Doubts) == 0 && canElect(o.Leaders) {
		text += verb(o.Leaders, " Just start it: it needs", " Just start them: they need") + " no recovery."
	}
	return text
}

// sideAdvantage says what speaks for and against the outcome of one history.
func (r *Recovery) sideAdvantage(o RecoveryOutcome) string {
	text := "Then raft's log loses no committed entry that raftscope could compare."
	if len(o.Lost) > 0 {
		text = "Then you lose " + r.lostText(o) + " of the other servers."
	}
	if r.cluster.newestSide().has(o.Leaders[0]) {
		text = "That side has the newest entry. " + text
	}
	return text
}

// against begins each Risk.
const against = "Do not use this peers.json. "

// risk says what can happen if the kept servers should not be recovered together, or returns "".
func (r *Recovery) risk() string {
	const diverge = "silently keep other data than the leader, under the same indexes"

	var longer ServerGroup // those that can lose the election to a log that is not newer
	for _, o := range r.Outcomes[:len(r.Outcomes)-1] {
		longer = append(longer, o.Leaders...)
	}

	switch unfit, failing := r.Keep.unfit(), r.Keep.failing(); {
	case len(failing) > 0:
		return against + list(failing) + " can exit during the recovery or after it, and leave the cluster without a quorum."
	case len(unfit) > 0:
		return against + "Raft does not notice if the entries of " + listWithOr(unfit) + " are damaged, and the recovery applies them."
	case r.Keep.spansHistories():
		return against + "It mixes servers with different histories, and raft does not merge them. " +
			"A server that loses the election loses its own writes. It can also get stuck, return to its old data, panic, or " + diverge + "."
	case len(r.Outcomes) == 1:
		return ""
	case r.Outcomes[0].Survives == r.Outcomes[1].Survives:
		return against + longer[0].Name + " and " + r.Outcomes[1].Leaders[0].Name +
			" end at the same index and term with different contents. Raft will not notice, so their data silently stays different."
	}

	// Raft restores the snapshot with the highest term and index, and keeps only the first two (file_snapshot.go).
	return against + "If " + listWithOr(longer) + " loses the election after the recovery, it can " + diverge +
		". It can also get stuck, return to its old data, or panic."
}
