package evidence

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/base/majority"
	"raftscope/sm/catalog"
)

// Recovery is what happens if some servers are given the same peers.json, with only themselves in it.
//
// Each of them runs raft.RecoverCluster (api.go). That applies its whole log, committed or not,
// and replaces the log with a snapshot. Then they elect a leader, whose snapshot replaces the others'.
type Recovery struct {
	Doubts []string // sentences about what can make the prediction wrong; show them first
	Unread []Unused // the files among them

	Keep     Group
	Outcomes []Outcome // one for each log that can win the election, the most up-to-date one first
	Better   []Choice  // sets of servers that lose less, the best one first

	Needless bool     // the kept servers can elect a leader without a recovery
	Unseen   bool     // servers whose logs are not here may be a majority, and so may have committed entries that are in no file here
	Peers    []Member // the peers.json. The ID and the address of an unknown server are placeholders.
	Warnings []string // sentences

	Incomplete string // why Peers has placeholders; or empty

	cluster *Cluster
}

// Outcome is the result of a recovery if one of some servers leads.
type Outcome struct {
	Leaders  Group            // they have the same log
	Survives catalog.Position // the end of that log; all of it becomes committed

	Lost     []Stretch // gone, although clients may have been told ok
	Dropped  []Stretch // gone, and never committed
	Promoted []Stretch // survive, although they are Uncommitted or Undecided
}

// Choice is a set of servers to keep.
type Choice struct {
	Keep Group
	Why  string // a sentence
}

// Recover predicts a recovery. Servers are named by their name, ID or address. Without any, it keeps
// those of a peers.json, or else all. It fails if a server is unknown, if that peers.json is wrong, or if raft would refuse.
func (c *Cluster) Recover(keep []string) (*Recovery, error) {
	if c.incomplete {
		return nil, errors.New("the logs differ in too many places to predict a recovery: expected the files of one cluster")
	}
	kept, err := c.chosen(keep)
	if err != nil {
		return nil, err
	}
	r := &Recovery{cluster: c, Keep: kept, Outcomes: c.outcomes(kept)}
	r.Unseen = c.absentSuffice(c.Configuration)
	r.Needless = canElect(kept)
	r.doubt()
	r.Better = c.better(r.Outcomes, r.Unseen || len(r.Doubts) > 0)
	r.writePeers()
	r.warn()
	return r, nil
}

// canElect reports whether some servers can elect a leader as they are, without any other.
func canElect(servers Group) bool {
	return slices.ContainsFunc(servers, func(s *Server) bool {
		voters := s.Election.Voters.where(servers.has)
		return canWin(s) && len(voters)+1 >= s.Latest().Quorum()
	})
}

// Names returns the names of the kept servers.
func (r *Recovery) Names() []string { return names(r.Keep) }

// chosen returns the servers to keep.
func (c *Cluster) chosen(keep []string) (kept Group, err error) {
	if len(keep) == 0 && len(c.Peers)+len(c.badPeers) > 0 {
		return c.listed()
	}
	if len(keep) == 0 {
		kept = c.recoverable()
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
			return nil, fmt.Errorf("the files of %s are not here, expected %s", s.Name, either(c.Servers))
		case s.refusal() != "":
			return nil, errors.New(s.refusal())
		}
		kept = append(kept, s)
	}
	return c.sorted(kept), nil
}

func (c *Cluster) recoverable() Group {
	return c.Servers.where(func(s *Server) bool { return s.refusal() == "" })
}

// refusal says why a recovery fails on the server, or "".
func (s *Server) refusal() string {
	refuses := "raft would refuse to recover " + s.Name + ": "
	switch {
	case s.isEmpty():
		return refuses + "it has no term, no entries and no snapshot"
	case s.Broken != "":
		return refuses + s.Broken
	case s.recovered().Term < s.snapshot.Term: // raft sorts snapshots by term first (file_snapshot.go)
		return fmt.Sprintf("%s would ignore a recovery: its log ends in term %d, but its snapshot is of term %d, so raft would start from that snapshot again",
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
func (c *Cluster) outcomes(kept Group) (all []Outcome) {
	newestFirst := slices.SortedStableFunc(slices.Values(kept), func(a, b *Server) int { return b.recovered().Compare(a.recovered()) })
	oldestWinner := newestFirst[len(kept)-majority.Of(len(kept))].recovered()
	for _, s := range newestFirst {
		if s.recovered().Compare(oldestWinner) < 0 {
			break
		}
		if i := slices.IndexFunc(all, func(o Outcome) bool { return c.sameLog(o.Leaders[0], s) }); i >= 0 {
			all[i].Leaders = append(all[i].Leaders, s)
		} else {
			all = append(all, c.outcome(s))
		}
	}
	return all
}

// sameLog reports whether two servers end at the same entry, and nothing shows a difference.
func (c *Cluster) sameLog(a, b *Server) bool {
	return a.recovered() == b.recovered() && !slices.ContainsFunc(c.Ranges, func(r Range) bool {
		return r.Twins && slices.ContainsFunc(r.Versions, func(v Version) bool { return v.Has(a) != v.Has(b) })
	})
}

func (c *Cluster) outcome(leader *Server) Outcome {
	o := Outcome{Leaders: Group{leader}, Survives: leader.recovered()}
	for _, s := range c.lackedBy(leader) {
		if s.Standing == Uncommitted {
			o.Dropped = append(o.Dropped, s)
		} else {
			o.Lost = append(o.Lost, s)
		}
	}
	o.Promoted = c.stretches(func(_ Range, v Version) bool { return v.Has(leader) && v.Standing != Committed })
	return o
}

// lost counts the entries that are gone although clients may have been told ok.
func (o Outcome) lost() (n uint64) {
	for _, s := range o.Lost {
		n += s.Last - s.First + 1
	}
	return n
}

// worst returns the outcome that loses most.
func worst(all []Outcome) Outcome {
	return slices.MaxFunc(all, func(a, b Outcome) int { return cmp.Compare(a.lost(), b.lost()) })
}

// choicesMax is how many better choices are named.
const choicesMax = 2

// better returns the choices that lose less than the worst of some outcomes. A choice only has
// servers with the same log, so that no election decides its result. Of equal choices, the one with
// the newer log comes first: committing an entry too many harms less than losing one. partial says that the files may lack entries.
func (c *Cluster) better(outcomes []Outcome, partial bool) (all []Choice) {
	limit := worst(outcomes).lost()
	var others []Outcome
	for _, s := range c.recoverable() {
		if i := slices.IndexFunc(others, func(o Outcome) bool { return c.sameLog(o.Leaders[0], s) }); i >= 0 {
			others[i].Leaders = append(others[i].Leaders, s)
		} else if o := c.outcome(s); o.lost() < limit || o.lost() == limit && len(outcomes) > 1 {
			others = append(others, o)
		}
	}
	slices.SortStableFunc(others, func(a, b Outcome) int {
		return cmp.Or(cmp.Compare(a.lost(), b.lost()), b.Survives.Compare(a.Survives))
	})
	for _, o := range others[:min(len(others), choicesMax)] {
		if o.lost() < limit || len(all) == 0 { // one way to avoid the election is enough
			all = append(all, Choice{o.Leaders, o.summary(limit, partial)})
		}
	}
	return all
}

// doubt sets Doubts and Unread. It repeats findings, for those who only ask for a recovery.
func (r *Recovery) doubt() {
	c := r.cluster
	for _, u := range c.Unused {
		switch {
		case u.Partly:
			r.Unread, r.Doubts = append(r.Unread, u), append(r.Doubts, u.sentence()+" Copy it again before you recover.")
		case u.Matters:
			r.Unread, r.Doubts = append(r.Unread, u), append(r.Doubts, u.sentence()+" It is left out.")
		}
	}
	r.Unread = slices.Concat(r.Unread, c.unreadable, c.badPeers)
	for _, f := range c.Findings {
		if f.Topic == Mixed || f.Topic == Damaged {
			r.Doubts = append(r.Doubts, strings.TrimSpace(f.Text+" "+f.More))
		}
	}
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

// writePeers sets Peers, and warns of what the operator has to check in it.
func (r *Recovery) writePeers() {
	var unknown Group
	for _, s := range r.Keep {
		m := Member{ID: s.ID, Address: s.Address}
		for _, p := range r.cluster.Peers { // the operator knows if a server has moved
			if given, ok := (Configuration{Members: p.Members}).member(s.ID); ok && given.Address != "" {
				m.Address = given.Address
			}
		}
		if s.Assumed || m.ID == "" {
			m = Member{ID: "ID OF " + s.Name}
		}
		if m.Address == "" {
			m.Address, unknown = "ADDRESS OF "+s.Name, append(unknown, s)
		}
		r.Peers = append(r.Peers, m)
	}
	if len(unknown) > 0 {
		r.Incomplete = "the files do not have the ID and the address of " + list(unknown)
		if r.Incomplete += ". To say who is who, add --as ID=PATH"; len(r.cluster.Configuration.Members) == 0 {
			r.Incomplete = "the IDs and addresses are only in the snapshots. Copy the whole data directories"
		}
		r.warnf("This peers.json is not complete: %s.", r.Incomplete)
	}
	for _, problem := range r.cluster.addressProblems(r.Peers) {
		r.warnf("In this peers.json, %s", problem.text)
	}
	if len(r.Peers) == 1 && isLocal(r.Peers[0].Address) && len(r.cluster.addressProblems(r.cluster.Configuration.Members)) > 0 {
		r.warnf("Servers on other computers cannot reach %s at %s. Write its real address.", r.Keep[0].Name, show(r.Peers[0].Address))
	}
	if !slices.ContainsFunc(r.Peers, func(m Member) bool { return m.ID != m.Address || !strings.Contains(m.Address, ":") }) {
		r.warnf(`The IDs are addresses, as before raft protocol 3. Today's Consul, Nomad, Vault and rqlite need the form above. Only with protocol 2, write a list of addresses: ["%s"]`, show(r.Peers[0].Address))
	}
}

func (r *Recovery) warn() {
	r.warnf("Stop all servers, and back up their data directories. A recovery cannot be undone.")
	if len(r.Outcomes) > 1 && r.Outcomes[0].Survives != r.Outcomes[1].Survives {
		var newest Group
		for _, o := range r.Outcomes[:len(r.Outcomes)-1] {
			newest = append(newest, o.Leaders...)
		}
		// Raft restores the snapshot with the highest term and index, and keeps only the first two (file_snapshot.go).
		r.warnf("If %s loses the election after the recovery, it can get stuck, return to its old data, or panic. So keep only servers with the same log.", either(newest))
	}
	if len(r.Keep) < len(r.cluster.Servers) || len(r.cluster.Absent) > 0 || len(r.cluster.Configuration.Members) == 0 {
		r.warnf("Other servers must join again empty, so move their data away. With their old logs, they can form a second cluster, or keep entries that this one lacks.")
	}
	if len(r.Outcomes) > 1 && r.Outcomes[0].Survives == r.Outcomes[1].Survives {
		r.warnf("%s and %s end at the same index and term with different contents. Raft will not notice, so their data stays different.", r.Outcomes[0].Leaders[0].Name, r.Outcomes[1].Leaders[0].Name)
	}
	if promoted := r.Keep.where(func(s *Server) bool { return s.Member && !s.Voter }); len(promoted) > 0 {
		r.warnf("%s %s.", list(promoted), verb(promoted, "was a non-voter, and becomes a voter", "were non-voters, and become voters"))
	}
}

func (r *Recovery) warnf(format string, args ...any) {
	r.Warnings = append(r.Warnings, fmt.Sprintf(format, args...))
}
