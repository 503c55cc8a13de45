package evidence

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// Recovery is what happens if some servers are given the same peers.json, with only themselves in it.
//
// Each of them runs raft.RecoverCluster (api.go). That applies its whole log, committed or not,
// and replaces the log with a snapshot. Then they elect a leader, whose snapshot replaces the others'.
type Recovery struct {
	Doubts []string     // sentences about what can make the prediction wrong; show them first
	Unread []UnusedFile // the files among them

	Keep     ServerGroup
	Outcomes []RecoveryOutcome // one for each log that can win the election, the most up-to-date one first
	Better   []RecoveryChoice  // sets of servers that lose less or avoid the risk, the best one first
	Risk     string            // why Peers should not be used, and what can happen; or empty

	Start    ServerGroup    // the kept or outranked servers that can elect a leader as they are; nil if they cannot, or should not
	Needless bool           // Start is enough: the cluster has not split
	Unseen   bool           // servers whose logs are not here may be a majority, and so may have committed entries that are in no file here
	Peers    []Member       // the peers.json. The ID and the address of an unknown server are placeholders.
	Warnings []string       // sentences
	Steps    []RecoveryStep // from a copy to a comparison of the data

	Incomplete string // why Peers has placeholders; or empty

	// Command returns the command line that keeps some servers of the same files. If the caller sets it, better choices come with their commands.
	Command func(keep []string) string

	cluster     *Cluster
	unit        lossUnit
	isDefault   bool        // the user has named no servers, not even in a peers.json
	outranked   ServerGroup // fit servers that the default choice leaves out
	skipRestore ServerGroup // see skippingRestore
}

// RecoveryOutcome is the result of a recovery if one of some servers leads.
type RecoveryOutcome struct {
	Leaders  ServerGroup      // they have the same log
	Survives catalog.Position // the end of that log; all of it becomes committed

	Lost     []EntryRun // gone, although clients may have been told ok
	Dropped  []EntryRun // gone, and never committed
	Promoted []EntryRun // survive, although they are Uncommitted or Undecided

	Uncompared []EntryRun // a snapshot hides if the leader has them
}

// Recover predicts a recovery. Servers are named by their name, ID or address. Without any, it keeps
// those of a peers.json, or else all that have data and sound files, and are not outranked.
// It only warns of an unfit server that it has to keep.
// It fails if a server is unknown, if that peers.json is wrong, or if raft would refuse.
func (c *Cluster) Recover(keep []string) (*Recovery, error) {
	if c.incomplete {
		return nil, errors.New("the raft logs differ in too many places to predict a recovery: expected the files of one cluster")
	}
	kept, err := c.chosen(keep)
	if err != nil {
		return nil, err
	}
	r := &Recovery{cluster: c, isDefault: len(keep) == 0 && !c.hasPeersFile()}
	r.Start = c.startable(kept) // a plain start destroys nothing, so unverified servers count
	if r.isDefault {
		r.outranked = c.outranked()
		kept = kept.without(r.outranked...)
	}

	r.Keep = kept
	r.Outcomes = c.outcomes(kept)
	r.Unseen = c.absentSuffice(c.Configuration) || c.absentSuffice(c.configurationOf(kept[0]))
	r.Needless = len(r.Start) > 0 && len(c.Sides) == 0
	r.skipRestore = c.skippingRestore(kept)
	r.doubt()

	alternatives := c.alternatives()
	r.unit = unitFor(slices.Concat(alternatives, r.Outcomes))
	r.Risk = r.risk()
	r.Better = r.better(alternatives)

	r.writePeers()
	r.warn()
	r.Steps = r.steps()
	return r, nil
}

// startable returns the kept servers that form one sound cluster if they start as they are, or nil.
func (c *Cluster) startable(kept ServerGroup) ServerGroup {
	ready := kept.where(func(s *Server) bool {
		return s.Member && !s.isUnfit() && !s.hasMoved() && !s.hasNoData() && len(c.stuckUnder(s)) == 0 && c.histories[s.history].elects
	})
	if ready.spansHistories() || !canElect(ready) || c.haveDiverged(ready) {
		return nil
	}
	return ready
}

// haveDiverged reports whether some servers have entries that raft takes for the same, or have committed different ones.
func (c *Cluster) haveDiverged(servers ServerGroup) bool {
	return slices.ContainsFunc(c.Ranges, func(r Range) bool {
		theirs := slices.DeleteFunc(slices.Clone(r.Versions), func(v RangeVersion) bool { return !slices.ContainsFunc(servers, v.Has) })
		return r.Twins && len(theirs) > 1 || len(Range{Versions: theirs}.committed()) > 1
	})
}

// canElect reports whether some servers can elect a leader as they are, without any other.
func canElect(servers ServerGroup) bool {
	return slices.ContainsFunc(servers, func(s *Server) bool {
		voters := s.Election.Voters.where(servers.has)
		return canWin(s) && len(voters)+1 >= s.Latest().Quorum()
	})
}

// Names returns the names of the kept servers.
func (r *Recovery) Names() []string { return names(r.Keep) }

func (c *Cluster) hasPeersFile() bool { return len(c.Peers)+len(c.badPeers) > 0 }

// chosen returns the servers that the user has named, or else the best that are left.
func (c *Cluster) chosen(keep []string) (kept ServerGroup, err error) {
	if len(keep) == 0 && c.hasPeersFile() {
		return c.listed()
	}
	if len(keep) == 0 {
		kept = c.worthKeeping()
		if fit := kept.fit(); len(fit) > 0 {
			return fit, nil
		}
		if len(kept) > 0 {
			return kept, nil
		}
		keep = names(c.Servers) // for the reason
	}
	for _, word := range keep {
		s := cmp.Or(c.Named(word), c.Named(c.NameOf(word)))
		switch {
		case s == nil:
			return nil, human.Unknown("server", word, names(c.Servers))
		case s.Store == nil:
			return nil, fmt.Errorf("the files of %s are not here, expected %s", s.Name, listWithOr(c.Servers))
		case s.refusal() != "":
			return nil, errors.New(s.refusal())
		}
		kept = append(kept, s)
	}
	return c.sorted(kept), nil
}

// worthKeeping returns the servers that are not refused, fit or not. Those without data only count if there is no other.
func (c *Cluster) worthKeeping() ServerGroup {
	recoverable := c.Servers.where(func(s *Server) bool { return s.refusal() == "" })
	if withData := recoverable.where(func(s *Server) bool { return !s.hasNoData() }); len(withData) > 0 {
		return withData
	}
	return recoverable
}

// refusal says why a recovery fails on the server, or "".
func (s *Server) refusal() string {
	refuses := "raft would refuse to recover " + s.Name + ": "
	switch {
	case s.isEmpty():
		return refuses + "it has no term, no entries and no snapshot"
	case s.Broken != "" && s.integrity() != Failed: // a failed snapshot gets a warning, because only the copy may be damaged
		return refuses + s.Broken
	case s.recovered().Term < s.snapshot.Term: // raft sorts snapshots by term first (file_snapshot.go)
		return fmt.Sprintf("%s would ignore a recovery: its raft log ends in term %d, but its snapshot is of term %d, so raft would start from that snapshot again",
			s.Name, s.Last.Term, s.snapshot.Term)
	}
	return ""
}

// recovered returns where the snapshot of a recovery ends.
func (s *Server) recovered() catalog.Position {
	if s.Last.Index > s.snapshot.Index {
		return s.Last
	}
	return catalog.Position{Term: s.snapshot.Term, Index: s.snapshot.Index}
}

// outcomes returns what happens for each log that a majority of the kept servers would vote for.
func (c *Cluster) outcomes(kept ServerGroup) (all []RecoveryOutcome) {
	newestFirst := slices.SortedStableFunc(slices.Values(kept), func(a, b *Server) int { return b.recovered().Compare(a.recovered()) })
	oldestWinner := newestFirst[len(kept)-election.Majority(len(kept))].recovered()
	for _, s := range newestFirst {
		if s.recovered().Compare(oldestWinner) < 0 {
			break
		}
		all = c.addOutcome(all, s)
	}
	return all
}

// addOutcome adds a server to the leaders of the outcome with the same log, or adds its own outcome.
func (c *Cluster) addOutcome(all []RecoveryOutcome, s *Server) []RecoveryOutcome {
	i := slices.IndexFunc(all, func(o RecoveryOutcome) bool { return c.sameLog(o.Leaders[0], s) })
	if i < 0 {
		return append(all, c.outcome(s))
	}
	all[i].Leaders = append(all[i].Leaders, s)
	return all
}

// sameLog reports whether two servers end at the same entry, and nothing shows a difference.
func (c *Cluster) sameLog(a, b *Server) bool {
	return a.history == b.history && a.recovered() == b.recovered() && !slices.ContainsFunc(c.Ranges, func(r Range) bool {
		return r.Twins && slices.ContainsFunc(r.Versions, func(v RangeVersion) bool { return v.Has(a) != v.Has(b) })
	})
}

func (c *Cluster) outcome(leader *Server) RecoveryOutcome {
	o := RecoveryOutcome{Leaders: ServerGroup{leader}, Survives: leader.recovered(), Uncompared: c.uncomparedWith(leader)}
	for _, s := range c.lackedBy(leader) {
		if s.Standing == Uncommitted {
			o.Dropped = append(o.Dropped, s)
		} else {
			o.Lost = append(o.Lost, s)
		}
	}
	o.Promoted = c.stretches(func(_ Range, v RangeVersion) bool { return v.Has(leader) && v.Standing != Committed })
	return o
}

// doubt sets Doubts and Unread. It repeats findings, for those who only ask for a recovery.
func (r *Recovery) doubt() {
	c := r.cluster
	repeat := func(topics ...Topic) {
		for _, f := range c.Findings {
			if slices.Contains(topics, f.Topic) && !f.ofSnapshot {
				r.Doubts = append(r.Doubts, f.sentences())
			}
		}
	}

	r.doubtUnfit()
	repeat(Split, Cloned, Moved, Wiped)
	for _, u := range c.Unused {
		switch {
		case u.Partly:
			r.Doubts = append(r.Doubts, u.sentence()+" Copy it again before you recover.")
		case u.Skipped:
			r.Doubts = append(r.Doubts, u.sentence()+" It is left out.")
		case u.Matters:
			r.Unread, r.Doubts = append(r.Unread, u), append(r.Doubts, u.sentence()+" It is left out.")
		}
	}
	for _, u := range c.flawedLogs {
		r.Doubts = append(r.Doubts, u.sentence())
	}
	r.Unread = slices.Concat(r.Unread, c.Unread)
	repeat(Mixed, Damaged)
	for _, problem := range c.peersProblems() {
		if problem.severity == unusual {
			r.Warnings = append(r.Warnings, problem.text)
		} else {
			r.Doubts = append(r.Doubts, problem.text)
		}
	}
	r.Doubts = append(r.Doubts, c.differentPeers()...)
	if text := c.otherPeers(r.Keep); text != "" {
		r.Doubts = append(r.Doubts, text)
	}
}

// noAddress begins the placeholder for an address.
const noAddress = "ADDRESS OF "

// writePeers sets Peers, and warns of what the operator has to check in it.
func (r *Recovery) writePeers() {
	var unknown ServerGroup
	for _, s := range r.Keep {
		m := Member{ID: s.ID, Address: cmp.Or(s.ownAddress, s.Address)}
		for _, p := range r.cluster.Peers { // the operator knows if a server has moved
			if given, ok := (Configuration{Members: p.Members}).member(s.ID); ok && given.Address != "" {
				m.Address = given.Address
			}
		}
		if s.Assumed || m.ID == "" {
			m = Member{ID: "ID OF " + s.Name}
		}
		if m.Address == "" {
			m.Address, unknown = noAddress+s.Name, append(unknown, s)
		}
		r.Peers = append(r.Peers, m)

		if s.hasMoved() && m.Address == s.ownAddress {
			r.warnf("This peers.json has %s at %s, as in its server log. Check that it is still there.", s.Name, cleanText(m.Address))
		} else if s.formerAddress != "" && m.Address == s.Address {
			r.warnf("%s Check which one is right.", s.formerAddressText())
		}
	}
	if len(unknown) > 0 {
		r.Incomplete = "the files do not have the ID and the address of " + list(unknown)
		if r.Incomplete += ". To say who is who, add --as ID=PATH"; len(r.cluster.Configuration.Members) == 0 {
			r.Incomplete = "the IDs and addresses are only in the snapshots. Copy the whole data directories"
		}
		r.warnf("This peers.json is not complete: %s.", r.Incomplete)
	}
	addressed := slices.DeleteFunc(slices.Clone(r.Peers), func(m Member) bool { return strings.HasPrefix(m.Address, noAddress) })
	for _, problem := range r.cluster.addressProblems(addressed) {
		r.warnf("In this peers.json, %s", problem.text)
	}
	if len(r.Peers) == 1 && isLocal(r.Peers[0].Address) && len(r.cluster.addressProblems(r.cluster.Configuration.Members)) > 0 {
		r.warnf("Servers on other computers cannot reach %s at %s. Write its real address.", r.Keep[0].Name, cleanText(r.Peers[0].Address))
	}
	if !slices.ContainsFunc(r.Peers, func(m Member) bool { return m.ID != m.Address || !strings.Contains(m.Address, ":") }) {
		r.warnf(`The IDs are addresses, as before raft protocol 3. Today's Consul, Nomad, Vault and rqlite need the form above. Only with protocol 2, write a list of addresses: ["%s"]`, cleanText(r.Peers[0].Address))
	}
}

func (r *Recovery) warn() {
	r.warnOfUnverified()
	r.warnOfUnfit()

	// A leader with a low term steps down at once. Its no-op follows its snapshot, where raft cannot remove it: see stuckUnder.
	canBeDeposed := func(leader *Server) bool {
		return slices.ContainsFunc(r.Keep, func(s *Server) bool { return s.Store.Term > leader.Store.Term+1 })
	}
	if len(r.Keep) > 2 && slices.ContainsFunc(r.Outcomes[0].Leaders, canBeDeposed) {
		r.warnf("The terms of these servers differ, so the first leader may not last. " +
			"If it does not catch up then, let it join again empty.")
	}
	if promoted := r.Keep.where(func(s *Server) bool { return s.Member && !s.Voter }); len(promoted) > 0 {
		r.warnf("%s %s.", list(promoted), verb(promoted, "was a non-voter, and becomes a voter", "were non-voters, and become voters"))
	}
}

func (r *Recovery) warnf(format string, args ...any) {
	r.Warnings = append(r.Warnings, fmt.Sprintf(format, args...))
}
