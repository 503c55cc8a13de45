package facts

import (
	"slices"

	"raftscope/internal/base/majority"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Takeover is how a node without an entry can become the leader, so that raft truncates the entry.
type Takeover struct {
	Electors   []string // a majority in which only the candidates can win
	Candidates []string // the electors without the entry
	Crashed    []string // electors that must lose what they are writing, or their leadership
	CutOff     []string // all other nodes that have the entry or are getting it
	Losers     []string // the running members that will have the entry, and then remove it
}

// Obstacle is why there is no takeover. Package obstacle words it.
type Obstacle struct {
	Kind   ObstacleKind
	Safety Safety           // for EntryCommitted and EntrySafe
	Node   replay.NodeState // for ElectorUnable and HolderUnable. It is down or frozen
}

// ObstacleKind tells the obstacles apart.
type ObstacleKind uint8

// The obstacles.
const (
	EntryCommitted ObstacleKind = iota
	EntrySafe
	MembersChanging // the two configurations disagree
	LogUnknown
	NoMemberHasIt
	NoRival       // a majority needs the leader that is writing the entry
	ElectorUnable // a majority needs this node
	HolderUnable  // no other member has the entry
)

// TakeoverOf returns the takeover with the fewest crashes. Where it has the choice, the node of the given copy keeps it, so that
// this node truncates. The obstacle is nil if there is a takeover.
func TakeoverOf(v replay.View, entry *replay.Machine) (t Takeover, obstacle *Obstacle) {
	if obstacle := checkAtRisk(v, entry); obstacle != nil {
		return t, obstacle
	}

	var all []contender
	for _, x := range logsOf(v, v.Roster(), entry) {
		all = append(all, contender{voterLog: x, busy: isBusy(v, x, entry)})
	}

	var electors []voterLog
	for _, voters := range electorates(v) {
		electors, obstacle = completeMajority(electors, all, voters, entry.Node())
		if obstacle != nil {
			return t, obstacle
		}
	}

	members := v.Configuration()
	noLoser := Obstacle{Kind: NoMemberHasIt}
	for _, x := range all {
		elects := hasNode(electors, x.Name)
		if elects {
			t.addElector(x)
		} else if x.has || x.busy {
			t.CutOff = append(t.CutOff, x.Name)
		}

		switch keeps := x.has || x.busy && !elects; {
		case !keeps || !staysMember(members, x.Name, entry):
		case !x.isAble():
			noLoser = Obstacle{Kind: HolderUnable, Node: x.NodeState}
		default:
			t.Losers = append(t.Losers, x.Name)
		}
	}

	if len(t.Losers) == 0 {
		return t, &noLoser
	}
	return t, nil
}

func (t *Takeover) addElector(x contender) {
	t.Electors = append(t.Electors, x.Name)
	if !x.has {
		t.Candidates = append(t.Candidates, x.Name)
	}
	if x.busy {
		t.Crashed = append(t.Crashed, x.Name)
	}
}

// staysMember reports whether the next leader will send entries to a node. A pending configuration can be lost with the entry.
func staysMember(c replay.Configuration, node string, entry *replay.Machine) bool {
	if !c.Pending() {
		return c.Of(node) != replay.Outside
	}

	_, index, _ := entry.Position()
	isRolledBack := c.Newest.Index >= index
	return c.Committed.Of(node) != replay.Outside && (isRolledBack || c.Of(node) != replay.Outside)
}

// checkAtRisk returns nil if an entry is known to be at risk.
func checkAtRisk(v replay.View, entry *replay.Machine) *Obstacle {
	switch s := SafetyOf(v, entry); {
	case IsCommitted(v.Fate(entry)):
		return &Obstacle{Kind: EntryCommitted, Safety: s}
	case s.Risk == Safe:
		return &Obstacle{Kind: EntrySafe, Safety: s}
	case s.Risk == UnknownRisk && v.Configuration().Pending():
		return &Obstacle{Kind: MembersChanging}
	case s.Risk == UnknownRisk:
		return &Obstacle{Kind: LogUnknown}
	}
	return nil
}

// contender is a node that may take part in the election.
type contender struct {
	voterLog
	busy bool // even if it is cut off now, it gets the entry, or a log that decides the election for it
}

// isAble reports whether a node can vote and truncate.
func (x contender) isAble() bool { return x.Up && !x.Stopping && !x.Frozen && x.Role != catalog.Alone }

func isBusy(v replay.View, x voterLog, entry *replay.Machine) bool {
	if !x.Up {
		return false
	}
	if isWriting(v, x.Name, entry) || x.has && x.Role == catalog.Leader {
		return true
	}

	term, index, _ := entry.Position()
	for request := range v.Recent(catalog.AppendFollower, x.Name, requestsBack) {
		entries := request.Number(catalog.AttrEntries)
		if !request.Open() || request.Life() != x.Life || entries == 0 {
			continue
		}

		leader, _, _ := request.Ends()
		reachesEntry := request.Number(catalog.AttrPrevIndex)+entries >= index
		removesLaterTerm := !x.has && x.end.Term > term // which is what lets it win in figure 8
		if (reachesEntry || removesLaterTerm) && logOf(v, leader, entry).has {
			return true
		}
	}
	return false
}

// isWriting reports whether a node's copy of an entry is on its way to the disk.
func isWriting(v replay.View, node string, entry *replay.Machine) bool {
	term, index, _ := entry.Position()
	own := v.Entry(node, term, index)
	return own.Known() && own.Open() && own.StateName() == catalog.Created
}

// completeMajority adds voters to the electors until they are a majority of these. spared is the last one to crash.
//
// A voter with the entry only joins while a vote is missing. So the winner then needs the vote of the best log without the entry,
// which no node with the entry gets.
func completeMajority(electors []voterLog, all []contender, voters []string, spared string) ([]voterLog, *Obstacle) {
	rest := slices.DeleteFunc(slices.Clone(all), func(x contender) bool {
		return !slices.Contains(voters, x.Name) || hasNode(electors, x.Name)
	})
	slices.SortStableFunc(rest, func(a, b contender) int { return a.cost(spared) - b.cost(spared) })

	for {
		rival, hasRival := bestWithout(electors)
		helps := func(x contender) bool {
			isOnlyCopy := !x.has && x.busy && x.Role == catalog.Leader // after a crash, there would be nothing to truncate
			return !isOnlyCopy && (!x.has || hasRival && x.votesFor(rival))
		}

		next := slices.IndexFunc(rest, func(x contender) bool { return helps(x) && x.isAble() })
		isMajority := len(voters)-len(rest) >= majority.Of(len(voters))
		if isMajority && (next < 0 || rest[next].cost(spared) > 0) {
			return electors, nil
		}

		if next < 0 {
			if needed := slices.IndexFunc(rest, helps); needed >= 0 {
				return nil, &Obstacle{Kind: ElectorUnable, Node: rest[needed].NodeState}
			}
			return nil, &Obstacle{Kind: NoRival}
		}
		electors = append(electors, rest[next].voterLog)
		rest = slices.Delete(rest, next, next+1)
	}
}

// cost orders the voters by how much it takes to get their votes.
func (x contender) cost(spared string) int {
	switch {
	case x.busy && x.Name == spared:
		return 3
	case x.busy:
		return 2
	case x.has:
		return 1
	}
	return 0
}

func hasNode(all []voterLog, name string) bool {
	return slices.ContainsFunc(all, func(x voterLog) bool { return x.Name == name })
}
