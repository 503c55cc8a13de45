package evidence

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
)

// Election says how a server would do in the next election, if all servers started as they are.
type Election struct {
	Chance WinChance
	Voters ServerGroup // the other servers with files here that would vote for it
	Text   string      // a short answer to "can it win?", like "yes, with n2"
	Lost   []EntryRun  // what other servers remove if it wins
}

// WinChance says whether a server can win.
type WinChance uint8

// The chances.
const (
	CannotWin WinChance = iota
	MayWin              // it needs votes of servers whose files are not here, or that have moved
	CanWin
)

// MarshalText implements encoding.TextMarshaler.
func (c WinChance) MarshalText() ([]byte, error) {
	return []byte([...]string{"no", "maybe", "yes"}[c]), nil
}

// votingLog returns what the server would campaign and vote with.
func (s *Server) votingLog() election.Log {
	latest := s.Latest()
	log := election.Log{End: s.Last, Config: election.Config{Index: latest.Index}}
	for _, m := range latest.Members {
		if !m.Nonvoter {
			log.Config.Voters = append(log.Config.Voters, m.ID)
		}
	}
	return log
}

// candidate asks package election how a server would do. A voter without usable files counts as one with an empty log.
func (c *Cluster) candidate(s *Server) election.Candidate {
	all := election.Cluster{Nodes: []election.Node{election.AtRest(s.ID, s.votingLog())}}
	for _, other := range c.Servers.without(s).where(canStart) {
		all.Nodes = append(all.Nodes, election.AtRest(other.ID, other.votingLog()))
	}
	return all.Candidate(s.ID)
}

func canStart(s *Server) bool { return s.Broken == "" }

func (g ServerGroup) hasID(id string) bool {
	return slices.ContainsFunc(g, func(s *Server) bool { return s.ID == id })
}

// election words the answer of package election. It adds what only files show: servers that are broken, absent or have moved.
func (c *Cluster) election(s *Server) Election {
	config := s.Latest()
	switch _, member := config.member(s.ID); {
	case !canStart(s):
		return Election{Text: "no, it cannot start"}
	case len(config.Members) == 0 && s.SnapshotMissing:
		return c.electionAmongAll(s)
	case len(config.Members) == 0:
		return Election{Text: "no, " + election.NoConfig.String()}
	case !member:
		return Election{Text: "no, it is not a member"}
	case !config.isVoter(s.ID):
		return Election{Text: "no, it is a non-voter"}
	}

	candidate := c.candidate(s)
	willing := c.Servers.without(s).where(func(voter *Server) bool { return canStart(voter) && slices.Contains(candidate.Voters, voter.ID) })
	moved := willing.where(func(voter *Server) bool {
		m, _ := config.member(voter.ID)
		return !voter.isAt(m.Address)
	})
	e := Election{Voters: willing.without(moved...)}

	isHere := func(id string) bool { return id == s.ID || e.Voters.hasID(id) }
	mayComeBack := func(id string) bool { return isHere(id) || !c.Servers.hasID(id) }
	mayBeFound := func(id string) bool { return mayComeBack(id) || moved.hasID(id) }
	switch {
	case candidate.CanWinAmong(isHere):
		e.Chance, e.Text = CanWin, "yes, "+withWhom(e.Voters, candidate.Log.Config)
	case candidate.CanWinAmong(mayComeBack):
		e.Chance, e.Text = MayWin, "only if others come back"
	case candidate.CanWinAmong(mayBeFound):
		e.Chance, e.Text = MayWin, "only if it can reach "+listWithOr(moved)
	case c.isRemoved(s):
		e.Text = "no, it was removed"
	case len(candidate.Newer) > 0:
		e.Text = "no, " + election.OldLog.String()
	default:
		e.Text = "no, it gets too few votes"
	}
	return e
}

// withWhom says which of its other voters a winner needs.
func withWhom(others ServerGroup, config election.Config) string {
	switch votes := len(others) + 1; {
	case config.Needs() == 1:
		return "alone"
	case votes == config.Needs():
		return "with " + list(others)
	case votes == len(config.Voters):
		return "with any majority"
	}
	return "with some of " + strings.Join(names(others), ", ")
}

// electionAmongAll is election if the members are unknown. It takes the servers that are here for all the voters.
func (c *Cluster) electionAmongAll(s *Server) Election {
	if len(c.Servers) == 1 {
		return Election{Chance: MayWin, Text: "unknown"}
	}

	var all election.Cluster
	config := election.Config{Voters: names(c.Servers)}
	for _, server := range c.Servers {
		all.Nodes = append(all.Nodes, election.AtRest(server.Name, election.Log{End: server.Last, Config: config}))
	}

	candidate := all.Candidate(s.Name)
	voters := c.Servers.without(s).where(func(voter *Server) bool { return slices.Contains(candidate.Voters, voter.Name) })
	if !candidate.CanWin() {
		return Election{Voters: voters, Text: "no, " + candidate.Obstacle.String()}
	}
	return Election{Chance: MayWin, Voters: voters, Text: "yes, if all voters are here"}
}

// stuckUnder returns the candidates whose entries a server can reject forever. Raft only looks for the entry
// before a conflict in the log (raft.go, appendEntries), so it does not find one that ends the snapshot.
func (c *Cluster) stuckUnder(s *Server) ServerGroup {
	if len(s.log) == 0 || s.Snapshot().Index == 0 || s.log[0].Index != s.snapshot.Index+1 {
		return nil
	}
	return c.rivals(ServerGroup{s}, c.Candidates()).where(func(leader *Server) bool {
		e, ok := leader.Entry(s.log[0].Index)
		putsNoopThere := leader.Last.Index == s.snapshot.Index
		return ok && e.Term != s.log[0].Term || putsNoopThere
	})
}

func canWin(s *Server) bool { return s.Election.Chance == CanWin }

// Candidates returns the servers that can or may win the next election.
func (c *Cluster) Candidates() ServerGroup {
	return c.Servers.where(func(s *Server) bool { return s.Election.Chance != CannotWin })
}

// Fate says what can become of the entries in a range, in sentences.
func (c *Cluster) Fate(r Range) string {
	if len(r.Versions) == 0 {
		return "No server has " + pick(r.Range, "this entry", "these entries") + "."
	}
	if i := slices.IndexFunc(r.Versions, func(v RangeVersion) bool { return v.support == confirmed }); i >= 0 {
		return "Same term, different contents. " + list(c.inLog(r, r.Versions[i])) + " are the majority."
	}
	if r.Twins {
		return "Same term, different contents. Raft never notices that."
	}
	var all []string
	for _, v := range r.Versions {
		if text := c.fateOf(r, v); text != "" {
			all = append(all, text)
		}
	}
	if len(r.committed()) > 1 {
		return "Different entries are committed. Only a recovery or a lost disk does that."
	}
	return strings.Join(all, " ")
}

// rivals returns the servers that lack a version, and share a history with one that has it. A leader of another history removes nothing.
func (c *Cluster) rivals(holders, among ServerGroup) ServerGroup {
	return among.without(holders...).where(func(s *Server) bool {
		return slices.ContainsFunc(holders, func(holder *Server) bool { return holder.history == s.history })
	})
}

func (c *Cluster) fateOf(r Range, v RangeVersion) string {
	holders := c.sorted(v.Servers)
	keep, remove := c.Candidates().where(v.Has), c.rivals(holders, c.Candidates())
	removes := list(holders) + verb(holders, " removes ", " remove ") + them(r.Range)
	switch {
	case v.Unmatched:
		return list(holders) + verb(holders, "'s entries", " have entries that") + " cannot be compared with a snapshot."
	case len(r.Versions) > 1 && (!r.Conflict() || len(remove) == 0 && len(keep) > 0):
		return "" // the sentence about the other version says it
	case len(r.Versions) > 1 && len(remove) == 0:
		return list(holders) + ": " + v.Standing.String() + "."
	case v.Standing == Committed && !slices.ContainsFunc(remove, canWin):
		behind := slices.DeleteFunc(c.rivals(holders, c.Servers), func(s *Server) bool { return s.Broken != "" || c.isRemoved(s) })
		if len(behind) > 0 && len(r.Versions) == 1 {
			return "Committed. " + list(behind) + verb(behind, " has", " have") + " to catch up."
		}
		return "Committed."
	case len(remove) == 0 && len(keep) == 0:
		return human.Capital(v.Standing.String()) + "."
	case len(remove) == 0 && (c.absentVoters(c.Configuration) > 0 || len(c.Configuration.Members) == 0):
		return human.Capital(v.Standing.String()) + ". If " + listWithOr(keep) + " wins, it commits " + them(r.Range) + "."
	case len(remove) == 0:
		return "The next leader commits " + them(r.Range) + "."
	case len(keep) == 0:
		return removes + " after any election."
	case v.Standing == Committed:
		return "Committed. But if " + listWithOr(remove) + " wins, " + removes + "."
	}
	return "If " + listWithOr(remove) + " wins, " + removes + "."
}

// Outlook says in sentences whether a server can win the next election, and what is lost if it does.
func (c *Cluster) Outlook(s *Server) string {
	e := s.Election
	text := "Can " + s.Name + " win an election? " + human.Capital(e.Text) + "."
	if len(e.Lost) == 0 {
		return text
	}
	var lost []string
	all := EntryRun{Range: e.Lost[0].Range, Standing: Uncommitted}
	for _, part := range e.Lost {
		lost = append(lost, part.Entries()+" of "+list(part.Servers))
		all.First, all.Last = min(all.First, part.First), max(all.Last, part.Last)
		if part.Standing != Uncommitted {
			all.Standing = part.Standing
		}
	}
	if len(lost) > choicesMax {
		lost = append(lost[:choicesMax], "more")
	}
	return text + " Then " + human.JoinAnd(lost) + pick(all.Range, " is", " are") + " lost. " + all.clientKnowledge()
}
