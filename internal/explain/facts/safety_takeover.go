package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/election"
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

// TakeoverObstacle is why there is no takeover. Package truncation words it.
type TakeoverObstacle struct {
	Kind   ObstacleKind
	Safety EntrySafety       // for EntryCommitted and EntrySafe
	Nodes  []UnavailableNode // for ElectorUnable and HolderUnable: all that must be able again
}

// UnavailableNode is a node that can neither vote nor truncate. At least one reason is set.
type UnavailableNode struct {
	Node               string
	Down, Frozen, Full bool
}

// ObstacleKind tells the obstacles apart.
type ObstacleKind uint8

// The obstacles.
const (
	EntryCommitted ObstacleKind = iota
	EntrySafe
	MembersChanging // the risk is unknown, and a configuration is not committed
	LogUnknown
	NoMemberHasIt
	NoRival       // a majority needs the leader that is writing the entry
	ElectorUnable // a majority needs these nodes
	HolderUnable  // no other member has the entry
	NoPlan        // the entry is not safe, but cuts and crashes alone do not lose it
	OnlyPowerCut  // it is only at risk because disks have not synced it
	CommitInDoubt // it is committed, but not known to be safe
)

// TakeoverOf returns the takeover with the fewest crashes. Where it has the choice, the node of the given copy keeps it, so that
// this node truncates. The obstacle is nil if there is a takeover.
func TakeoverOf(v replay.View, entry *replay.Machine) (Takeover, *TakeoverObstacle) {
	safety := SafetyOf(v, entry)
	c := v.Electorate(entry)
	switch {
	case safety.NeedsPowerCut():
		return Takeover{}, &TakeoverObstacle{Kind: OnlyPowerCut}
	case IsCommitted(v.Fate(entry)) && safety.Risk == UnknownRisk && !v.TrustsCommits():
		return Takeover{}, &TakeoverObstacle{Kind: CommitInDoubt}
	case IsCommitted(v.Fate(entry)):
		return Takeover{}, &TakeoverObstacle{Kind: EntryCommitted, Safety: safety}
	case safety.Risk == Safe:
		return Takeover{}, &TakeoverObstacle{Kind: EntrySafe, Safety: safety}
	case c.Incomplete:
		return Takeover{}, &TakeoverObstacle{Kind: LogUnknown}
	}

	// The best plan works whichever of the leader's configurations stays, and whichever node restarts.
	all := contenders(v, c, entry)
	t, obstacle := takeoverAmong(all, v.Configuration(), entry)
	if obstacle != nil && obstacle.Kind != NoRival {
		if behind, ok := takeoverBehindChange(v, all, entry); ok {
			return behind, nil
		}
	}
	if obstacle == nil || obstacle.Kind != NoRival {
		return t, obstacle
	}

	for _, rival := range safety.Rivals {
		t, obstacle = takeoverBy(v, rival, all, entry)
		if obstacle == nil || obstacle.Kind != NoRival {
			return t, obstacle
		}
	}

	switch {
	case safety.Risk == UnknownRisk && safety.Changing:
		obstacle.Kind = MembersChanging
	case len(safety.Holders) > 0:
		obstacle.Kind = NoPlan
	}
	return t, obstacle
}

// takeoverBehindChange plans for an entry whose holders are only members if the newest configuration is lost with it.
func takeoverBehindChange(v replay.View, all []takeoverNode, entry *replay.Machine) (t Takeover, ok bool) {
	members := v.Configuration()
	if !members.Pending() {
		return t, false
	}

	t, obstacle := takeoverAmong(all, replay.Configuration{Newest: members.Committed}, entry)
	mayKeepChange := slices.ContainsFunc(t.Candidates, func(node string) bool { return GetsNewestConfiguration(v, node) })
	return t, obstacle == nil && !mayKeepChange
}

// GetsNewestConfiguration reports whether a node has the entry of the leader's configuration, or a request with it.
func GetsNewestConfiguration(v replay.View, node string) bool {
	index := v.Configuration().Newest.Index
	term, _ := TermAt(v, v.NewestLeader(), index)
	request := v.Newest(catalog.AppendFollower, node)
	return v.Entry(node, term, index).Known() || IsOpen(request) && LastIndexOf(request) >= index
}

// takeoverBy plans for a rival that only wins by its own configuration, or because raft does not know what is on a disk.
func takeoverBy(v replay.View, rival election.Winner, all []takeoverNode, entry *replay.Machine) (Takeover, *TakeoverObstacle) {
	members, _ := v.Members(rival.Name)
	if members == nil {
		return Takeover{}, &TakeoverObstacle{Kind: NoRival}
	}

	all = slices.Clone(all)
	for i, x := range all {
		if !x.busy { // else it restarts, and reads its disk
			all[i].Log = x.cached
		}
	}
	return takeoverAmong(all, replay.Configuration{Newest: members}, entry)
}

// takeoverAmong looks for a majority of the newest configuration, and also of the committed one while that can come back.
func takeoverAmong(all []takeoverNode, members replay.Configuration, entry *replay.Machine) (t Takeover, obstacle *TakeoverObstacle) {
	electors, obstacle := completeMajority(nil, all, members.Newest.Voters, entry.Node())
	if obstacle == nil && members.Pending() {
		electors, obstacle = completeMajority(electors, all, members.Committed.Voters, entry.Node())
	}
	if obstacle != nil {
		return t, obstacle
	}

	noLoser := TakeoverObstacle{Kind: NoMemberHasIt}
	for _, x := range all {
		elects := hasNode(electors, x.Name)
		if elects {
			t.addElector(x)
		} else if x.Has || x.busy {
			t.CutOff = append(t.CutOff, x.Name)
		}

		switch keeps := x.Has || x.busy && !elects; {
		case !keeps || !staysMember(members, x.Name, entry):
		case !x.isAble():
			noLoser = TakeoverObstacle{Kind: HolderUnable, Nodes: []UnavailableNode{x.unable()}}
		default:
			t.Losers = append(t.Losers, x.Name)
		}
	}

	if len(t.Losers) == 0 {
		return t, &noLoser
	}
	return t, nil
}

func (t *Takeover) addElector(x takeoverNode) {
	t.Electors = append(t.Electors, x.Name)
	if !x.Has {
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

// takeoverNode is a node that may take part in the election.
type takeoverNode struct {
	replay.NodeState
	election.Log // that the plan counts on
	cached       election.Log
	full         bool // its disk
	busy         bool // even if it is cut off now, it gets the entry, or a log that decides the election for it
}

// contenders returns all nodes with the logs on their disks.
func contenders(v replay.View, c *election.Cluster, entry *replay.Machine) (all []takeoverNode) {
	for _, name := range v.Roster() {
		n := c.Node(name)
		x := takeoverNode{NodeState: v.Node(name), Log: n.Disk, cached: n.Cached}

		// It has won already, and only its own disk stands between it and an entry of its term.
		awaitsNoOp := n.Leads && x.Term > max(x.End.Term, c.Entry.Term)
		if awaitsNoOp && !x.Has {
			x.End = n.Written.End
		}
		x.full, _ = BadDisk(v, name)
		x.busy = isBusy(v, c, x, entry)
		all = append(all, x)
	}
	return all
}

// bestWithout returns the most up-to-date log that lacks the entry.
func bestWithout(all []takeoverNode) (best takeoverNode, found bool) {
	for _, x := range all {
		if !x.Has && (!found || !election.UpToDate(best.End, x.End)) {
			best = x
			found = true
		}
	}
	return best, found
}

// isAble reports whether a node can vote and truncate.
func (x takeoverNode) isAble() bool { return x.unable() == UnavailableNode{Node: x.Name} }

func (x takeoverNode) unable() UnavailableNode {
	return UnavailableNode{Node: x.Name, Down: !x.Up || x.Stopping || x.Role == catalog.Alone, Frozen: x.Frozen, Full: x.full}
}

func isBusy(v replay.View, c *election.Cluster, x takeoverNode, entry *replay.Machine) bool {
	if !x.Up {
		return false
	}
	if isWriting(v, x.Name, entry) || x.Has && x.Role == catalog.Leader {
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
		removesLaterTerm := !x.Has && x.End.Term > term // which is what lets it win in figure 8
		if (reachesEntry || removesLaterTerm) && c.Node(leader).Disk.Has {
			return true
		}
	}
	return false
}

// isWriting reports whether a node's copy of an entry is on its way to the disk.
func isWriting(v replay.View, node string, entry *replay.Machine) bool {
	own := v.CopyOn(node, entry)
	return own.Known() && own.Open() && own.StateName() == catalog.Created
}

// completeMajority adds voters to the electors until they are a majority of these. spared is the last one to crash.
//
// A voter with the entry only joins while a vote is missing. So the winner then needs the vote of the best log without the entry,
// which no node with the entry gets.
func completeMajority(electors []takeoverNode, all []takeoverNode, voters []string, spared string) ([]takeoverNode, *TakeoverObstacle) {
	rest := slices.DeleteFunc(slices.Clone(all), func(x takeoverNode) bool {
		return !slices.Contains(voters, x.Name) || hasNode(electors, x.Name)
	})
	slices.SortStableFunc(rest, func(a, b takeoverNode) int { return a.cost(spared) - b.cost(spared) })

	var needed []UnavailableNode // the electors that would have to be able again
	for {
		rival, hasRival := bestWithout(electors)
		helps := func(x takeoverNode) bool {
			isOnlyCopy := !x.Has && x.busy && x.Role == catalog.Leader // after a crash, there would be nothing to truncate
			return !isOnlyCopy && (!x.Has || hasRival && election.UpToDate(rival.End, x.End))
		}

		next := slices.IndexFunc(rest, func(x takeoverNode) bool { return helps(x) && x.isAble() })
		isMajority := len(voters)-len(rest) >= election.Majority(len(voters))
		if isMajority && len(needed) > 0 {
			return nil, &TakeoverObstacle{Kind: ElectorUnable, Nodes: needed}
		}
		if isMajority && (next < 0 || rest[next].cost(spared) > 0) {
			return electors, nil
		}

		if next < 0 {
			next = slices.IndexFunc(rest, helps)
		}
		if next < 0 {
			return nil, &TakeoverObstacle{Kind: NoRival}
		}
		if !rest[next].isAble() {
			needed = append(needed, rest[next].unable())
		}
		electors = append(electors, rest[next])
		rest = slices.Delete(rest, next, next+1)
	}
}

// cost orders the voters by how much it takes to get their votes.
func (x takeoverNode) cost(spared string) int {
	switch {
	case x.busy && x.Name == spared:
		return 3
	case x.busy:
		return 2
	case x.Has:
		return 1
	}
	return 0
}

func hasNode(all []takeoverNode, name string) bool {
	return slices.ContainsFunc(all, func(x takeoverNode) bool { return x.Name == name })
}
