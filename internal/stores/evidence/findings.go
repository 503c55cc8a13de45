package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// Finding is something that an operator should know about the files.
type Finding struct {
	Topic Topic  `json:"topic"`
	Text  string `json:"text"`            // one sentence
	More  string `json:"more,omitempty"`  // further sentences
	Index uint64 `json:"index,omitempty"` // the first entry that it is about, or 0

	Server *Server `json:"-"` // the server that it is about, or nil

	ofSnapshot bool // it is about the snapshots of a server whose newest one fails
	inFlight   bool // see Cluster.isInFlight
}

func (f Finding) sentences() string { return strings.TrimSpace(f.Text + " " + f.More) }

// IsProblem reports whether the files of a healthy cluster would not have this finding.
func (f Finding) IsProblem() bool { return f.Topic < Behind && !f.inFlight }

// Topic is what a finding is about. The most important one comes first.
type Topic uint8

// The topics.
const (
	Split      Topic = iota // there are several clusters, or raft's promises are broken
	Cloned                  // two servers have the same ID
	Moved                   // a server is not at its configured address
	Wiped                   // a server has no data, or has lost it
	Mixed                   // the files are not those of one cluster at one moment
	Damaged                 // files are damaged, or a server cannot start
	Quorum                  // no leader can be elected
	Addresses               // addresses or a peers.json cannot work
	Unread                  // files that may matter were not read, or not in full
	Diverged                // raft logs conflict
	Tail                    // an election can remove entries
	Membership              // servers have different configurations
	Behind                  // a server lacks committed entries
	Agreed                  // the logs agree
	Remark                  // everything else
)

// IsTrouble reports whether raft will not repair this by itself.
func (t Topic) IsTrouble() bool { return t <= Unread }

// MarshalText implements encoding.TextMarshaler.
func (t Topic) MarshalText() ([]byte, error) {
	return []byte([...]string{
		"split", "cloned", "moved", "wiped", "mixed", "damaged", "quorum", "addresses", "unread",
		"diverged", "tail", "membership", "behind", "agreed", "remark",
	}[t]), nil
}

func (c *Cluster) add(t Topic, text, more string) { c.addAt(t, 0, text, more) }

func (c *Cluster) addAt(t Topic, index uint64, text, more string) {
	c.addAbout(nil, t, index, text, more)
}

func (c *Cluster) addAbout(s *Server, t Topic, index uint64, text, more string) {
	c.Findings = append(c.Findings, Finding{Topic: t, Text: text, More: strings.TrimSpace(more), Index: index, Server: s})
}

// find adds the findings.
func (c *Cluster) find() {
	c.findSides()
	c.findMoves()
	c.findWipes()
	c.findDamage()
	c.findSplit()
	c.findQuorum()
	c.findAddresses()
	c.findDivergence()
	c.findTails()
	c.findMembership()
	c.findBehind()
	c.findUnread()
	c.findRemarks()
	slices.SortStableFunc(c.Findings, func(a, b Finding) int { return cmp.Compare(a.Topic, b.Topic) })
}

func (c *Cluster) findDamage() {
	for _, s := range c.Servers {
		if s.Broken != "" {
			text := s.Name + " cannot start from these files: " + s.Broken + "."
			c.Findings = append(c.Findings, Finding{Topic: Damaged, Text: text, Server: s, ofSnapshot: s.snapshot.Integrity() == Failed})
		}
		if s.lacksLog() && !s.isEmpty() && !c.onlySnapshots() {
			c.addAbout(s, Damaged, 0, "The raft log of "+s.Name+" is missing.", "It may have had more entries than you see, and may not vote as predicted.")
		}
		if leaders := c.stuckUnder(s); len(leaders) > 0 {
			c.addAbout(s, Damaged, s.log[0].Index, s.Name+" may never catch up if "+listWithOr(leaders)+" leads.",
				"Their entries conflict right after its snapshot, and raft cannot repair that. Let it join again empty.")
		}
		for _, problem := range s.Store.Problems {
			c.addAbout(s, Damaged, 0, s.Name+": "+cleanSentences(problem), "")
		}
		for i, snap := range s.Store.Snapshots {
			mayBeTried := i == 0 || !s.Store.snapshotStore.IsRqlite
			if mayBeTried && snap.Integrity() == Failed {
				c.Findings = append(c.Findings, Finding{Topic: Damaged, Text: s.cannotRestore(snap), Server: s, ofSnapshot: s.integrity() == Failed})
			}
		}
	}
	if c.incomplete {
		c.add(Damaged, fmt.Sprintf("The raft logs differ in more than %d places, so they are only compared up to entry %d.", rangesMax, c.Ranges[rangesMax-1].Last), "")
	}
}

// findSplit finds what raft promises never to happen.
func (c *Cluster) findSplit() {
	c.findOutvoted()
	c.findDisputes()
	for _, r := range c.Ranges {
		if r.Versions = r.twinsAcrossHistories(); len(r.Versions) > 0 {
			c.addAt(Split, r.First, c.sides(r)+" have different contents in "+r.Entries()+", with the same term.", "Raft only compares terms, so it never repairs this.")
			return // one conflict is enough to show what the sides mean
		}
	}
	for _, r := range c.Ranges {
		if committed := r.committed(); len(committed) > 1 && !r.Twins {
			r.Versions = committed
			more := "Their data differs."
			if !c.forked() {
				more += " That happens after a recovery on only some of the servers, or after a disk has lost data."
			}
			c.addAt(Split, r.First, fmt.Sprintf("%s have committed different entries, at least from entry %d on.", c.sides(r), r.First), more)
			return
		}
	}
}

// sides names one server for each version of a range. It prefers those that have it in their logs.
func (c *Cluster) sides(r Range) string {
	var sides ServerGroup
	for _, v := range r.Versions {
		sides = append(sides, slices.Concat(c.inLog(r, v), c.sorted(v.Servers))[0])
	}
	return list(c.sorted(sides))
}

func (c *Cluster) findQuorum() {
	config := c.Configuration
	switch absent := c.absentVoters(config); {
	case c.onlySnapshots():
		c.add(Quorum, fmt.Sprintf("There is no raft log, only a snapshot up to entry %d.", mostUpToDate(c.Servers).Last.Index),
			"Its members are "+c.Members(config)+". To see more, open the whole data directory.")
	case len(config.Members) == 0 && slices.ContainsFunc(c.Servers, func(s *Server) bool { return s.SnapshotMissing }):
		c.add(Membership, "The members are unknown, so the files prove little about what is committed.",
			"Only the snapshots have the members. Copy the whole data directories to learn more.")
	case len(config.Members) == 0:
		c.add(Quorum, "The files have no configuration, so there can be no leader.", "A server without one waits until it is bootstrapped, or until a leader adds it.")
	case slices.ContainsFunc(c.Servers, canWin):
	case absent == 0 && len(c.Moved) > 0 && len(c.Candidates()) > 0:
		c.add(Quorum, "Too few servers are at their configured addresses to be sure of a leader.",
			"Give them their old addresses back, or recover the cluster with the new ones.")
	case absent == 0:
		c.add(Quorum, "No server can win an election, so the cluster needs a recovery.", "")
	default:
		voters := c.Absent.where(func(s *Server) bool { return s.Voter })
		c.add(Quorum, fmt.Sprintf("%s cannot elect a leader alone: that takes %d of %s.", list(c.Servers), config.Quorum(), human.Plural(config.Voters(), "voter")),
			c.missingFilesText(voters, "voter")+" If no other server comes back, the cluster needs a recovery.")
	}
}

func (c *Cluster) onlySnapshots() bool {
	return !slices.ContainsFunc(c.Servers, func(s *Server) bool { return !s.lacksLog() || s.snapshot.Index == 0 })
}

func (c *Cluster) assumed() ServerGroup {
	return c.Servers.where(func(s *Server) bool { return s.Assumed })
}

func (c *Cluster) findAddresses() {
	for _, problem := range c.addressProblems(c.Configuration.Members) {
		c.add(Addresses, "In the configuration, "+problem.text, "")
	}
	for _, problem := range c.peersProblems() {
		c.add(Addresses, problem.text, "")
	}
	for _, text := range c.differentPeers() {
		c.add(Addresses, text, sameList)
	}
}

// findDivergence finds the first conflict that an election decides.
func (c *Cluster) findDivergence() {
	i := slices.IndexFunc(c.Ranges, func(r Range) bool {
		return r.Conflict() && !r.Twins && len(r.committed()) < len(r.Versions)
	})
	if i < 0 || c.forked() { // no election decides between two histories
		return
	}
	r, more := c.Ranges[i], "It is still open which entries survive."
	for _, s := range c.stretches(func(other Range, v RangeVersion) bool { return other.First >= r.First && c.isDoomed(v) }) {
		if s.First == r.First {
			more = fmt.Sprintf("%s will remove %s%s. %s", list(s.Servers), s.Entries(), s.count(), s.clientKnowledge())
		}
	}
	c.addAt(Diverged, r.First, fmt.Sprintf("%s disagree from entry %d on.", c.sides(r), r.First), more)
}

// isDoomed reports whether a leader can be elected, and none has a version.
func (c *Cluster) isDoomed(v RangeVersion) bool {
	candidates := c.Candidates()
	return len(candidates) > 0 && v.Standing != Committed && !v.Unmatched && !slices.ContainsFunc(candidates, v.Has)
}

// clientKnowledge says what clients may know about a stretch.
func (s EntryRun) clientKnowledge() string {
	if s.Standing == Uncommitted {
		return "No client was told ok for " + them(s.Range) + s.unless()
	}
	if s.Standing == Undecided {
		return "The files cannot tell if clients were told ok for " + them(s.Range) + "."
	}
	return "Clients may have been told ok for " + them(s.Range) + "."
}

// unless ends a sentence that says that the stretch was never committed.
func (s EntryRun) unless() string {
	if s.Counted {
		return ", unless you copied running servers."
	}
	return "."
}

// findTails finds the entries that some winners keep and others remove.
func (c *Cluster) findTails() {
	var tails []EntryRun
	var removers []ServerGroup // for each tail
	for _, winner := range c.Candidates() {
		for _, lost := range winner.Election.Lost {
			if lost.Standing == Committed && winner.Election.Chance != CanWin { // the absent servers have them, and will not vote for it
				continue
			}
			i := slices.IndexFunc(tails, func(s EntryRun) bool { return s.Range == lost.Range && slices.Equal(s.Servers, lost.Servers) })
			if i < 0 && len(tails) == rowsMax {
				continue
			} else if i < 0 {
				i, tails, removers = len(tails), append(tails, lost), append(removers, nil)
			}
			removers[i] = append(removers[i], winner)
		}
	}
	for i, s := range tails {
		topic := Tail
		if s.Standing == Committed {
			topic = Split
		}
		if slices.ContainsFunc(c.Findings, func(f Finding) bool {
			return f.Index == s.First && (f.Topic == Split || f.Topic == Diverged && len(removers[i]) == len(c.Candidates()))
		}) {
			continue // that finding has said it
		}
		more := s.clientKnowledge()
		if keepers := c.Candidates().where(s.Servers.has); len(keepers) > 0 && topic == Tail {
			more += " If " + listWithOr(keepers) + " wins, it commits " + them(s.Range) + "."
		}
		c.addAt(topic, s.First, fmt.Sprintf("If %s wins the next election, %s %s lost.", listWithOr(removers[i]), s.Text(), pick(s.Range, "is", "are")), more)
		c.Findings[len(c.Findings)-1].inFlight = topic == Tail && c.isInFlight(s)
	}
}

// isInFlight reports whether a tail is what any busy cluster has when it stops: the writes of the last moment, in a term that all
// servers are in. Without times, only a single entry counts as that.
func (c *Cluster) isInFlight(tail EntryRun) bool {
	if !tail.Counted || tail.Partial || len(tail.Servers) == 0 {
		return false
	}

	entries := tail.Servers[0].Entries(tail.Range)
	if len(entries) == 0 {
		return false
	}

	first := entries[0]
	last := entries[len(entries)-1]
	isBrief := len(entries) == 1 || !first.Time().IsZero() && last.Time().Sub(first.Time()) < time.Second
	isElsewhere := func(s *Server) bool { return s.Store.Term != first.Term || s.Last.Term != first.Term }
	return isBrief && !slices.ContainsFunc(c.Servers, isElsewhere)
}

func (c *Cluster) findMembership() {
	for _, s := range c.Servers {
		switch own := s.Latest(); {
		case s.hasNoData() || len(own.Members) == 0 || len(c.Configuration.Members) == 0:
		case c.isRemoved(s):
			c.addAbout(s, Membership, 0, s.Name+" is not a member of the cluster.", "It was removed, or it has a new ID: the latest configuration lacks "+cleanText(s.ID)+".")
		case !sameMembers(own.Members, c.configurationOf(s).Members):
			c.addAbout(s, Membership, own.Index, s.Name+" has another configuration than "+c.newestFor(s).Name+".", "It has "+c.Members(own)+".")
		}
	}
}

// Members returns the members of a configuration in words: "n1, n2 and n3 (non-voter)".
func (c *Cluster) Members(config Configuration) string {
	var all []string
	for _, m := range config.Members[:min(len(config.Members), ServersMax)] {
		name := c.NameOf(m.ID)
		if s := c.byID(m.ID); s != nil && s.Address != m.Address {
			name += " at " + cleanText(m.Address)
		}
		if m.Nonvoter {
			name += " (non-voter)"
		}
		all = append(all, name)
	}
	return cmp.Or(human.JoinAnd(all), "no members")
}

func (c *Cluster) findBehind() {
	for _, s := range c.Servers {
		newest := c.newestFor(s)
		if s.Last.Index >= newest.Committed || s.hasNoData() || c.isRemoved(s) || c.diverges(s) {
			continue
		}
		more := "A leader can send them from its raft log."
		if _, ok := newest.Entry(s.Last.Index); s.hasMoved() {
			more = "A leader can only send them if it can reach it."
		} else if s.isUnfit() {
			more = "It can only catch up if it runs, but its files are damaged."
		} else if !ok && newest.snapshot.Index > s.Last.Index {
			more = newest.Name + "'s raft log no longer has them all, so it would send a snapshot."
		}
		c.addAbout(s, Behind, s.Last.Index+1, fmt.Sprintf("%s lacks %s.", s.Name, human.Plural(newest.Committed-s.Last.Index, "committed entry")), more)
	}
	if c.forked() || slices.ContainsFunc(c.Ranges, Range.Conflict) {
		return
	}
	newest := mostUpToDate(c.Servers)
	switch end := newest.Last.Index; {
	case end == 0:
		c.add(Agreed, "There are no entries.", "")
	case len(c.Servers) == 1:
		c.add(Agreed, fmt.Sprintf("%s has entries up to %d.", newest.Name, end), "To compare raft logs, open the files of several servers together.")
	case !slices.ContainsFunc(c.Ranges, func(r Range) bool { return !r.Alike() }):
		c.add(Agreed, fmt.Sprintf("The raft logs of %s are alike, and end at entry %d.", list(c.Servers), end), "")
	default:
		c.add(Agreed, "No two raft logs conflict, as far as they can be compared.", "")
	}
}

// newestFor returns the most up-to-date server that shares a history with s.
func (c *Cluster) newestFor(s *Server) *Server { return mostUpToDate(c.histories[s.history].Servers) }

// isRemoved reports whether a server is known to be no member.
func (c *Cluster) isRemoved(s *Server) bool {
	return !s.Member && s.ID != "" && len(c.Configuration.Members) > 0
}

// diverges reports whether a server has entries that conflict with another's.
func (c *Cluster) diverges(s *Server) bool {
	return slices.ContainsFunc(c.Ranges, func(r Range) bool {
		return r.Conflict() && slices.ContainsFunc(r.Versions, func(v RangeVersion) bool { return v.Has(s) })
	})
}

// wasteMin is the amount of free space in a file that is worth a remark, in bytes.
const wasteMin = 64 << 20

func (c *Cluster) findRemarks() {
	if c.Configuration.Voters() == 2 {
		c.add(Remark, "The cluster has 2 voters, so it stops if either of them fails.", "")
	}
	first := map[uint64]bool{} // hashes
	for _, s := range c.Servers {
		if e, ok := s.Entry(1); ok {
			first[e.Hash] = true
		}
	}
	if len(first) > 1 && !c.Ranges[0].Conflict() {
		c.addAt(Remark, 1, "Entry 1 differs, because each server wrote its first configuration itself.", "That has no effect, so it counts as alike.")
	}
	if some := c.Servers.where(func(s *Server) bool { return s.SnapshotMissing }); len(some) > 0 {
		c.add(Remark, "There is no snapshot for "+list(some)+", and "+verb(some, "its raft log does", "their raft logs do")+" not begin at entry 1.",
			"If a server really has no snapshot, it cannot start.")
	}
	if assumed := c.assumed(); len(assumed) > 0 {
		c.add(Remark, "Nothing says which "+verb(assumed, "member ", "members ")+list(assumed)+verb(assumed, " is.", " are."),
			"A raft log does not have the ID of its server. To set it, add --as ID=PATH.")
	}
	for _, s := range c.Servers {
		if store := s.Store; store.Format == BoltDB && store.Free >= wasteMin && store.Free > store.Size/2 {
			c.add(Remark, fmt.Sprintf("%s of %s's %s are free pages.", human.Bytes(store.Free), s.Name, human.Bytes(store.Size)),
				"The raft log was once much longer, and bbolt never shrinks its file.")
		}
		if s.Store.Skipped > 0 {
			c.add(Remark, fmt.Sprintf("%s's raft log is so long that only its last %d entries are compared.", s.Name, len(s.Store.Entries)), "")
		}
	}
}
