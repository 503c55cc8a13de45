package election

import "slices"

// Obstacle is why a node cannot win.
type Obstacle uint8

// The obstacles.
const (
	NoObstacle Obstacle = iota
	NoConfig            // it has not joined a cluster
	NoVote              // it is no voter in its own configuration
	OldLog              // too many voters have newer logs
	Excluded            // its log is new enough, but it is no voter in the configurations of too many voters
)

// String returns the obstacle as a clause about the node.
func (o Obstacle) String() string {
	return [...]string{
		NoConfig: "it has no configuration",
		NoVote:   "it is not a voter",
		OldLog:   "its log is too old",
		Excluded: "others do not count it as a voter",
	}[o]
}

// Candidate says how a node would do in the next election.
type Candidate struct {
	Name     string
	Log      Log      // that it campaigns with
	Voters   []string // all that can vote for it, including itself. It needs Log.Config.Needs of them
	Newer    []string // the voters that refuse it for its log
	Obstacle Obstacle
	Cuts     []string // the nodes that must lose power first
}

// Winner is a candidate without an obstacle.
type Winner = Candidate

// Names returns the names of candidates.
func Names(all []Candidate) (names []string) {
	for _, c := range all {
		names = append(names, c.Name)
	}
	return names
}

// CanWin reports whether the node can win if all voters take part.
func (c Candidate) CanWin() bool { return c.Obstacle == NoObstacle }

// CanWinAmong reports whether the node can win if only some voters take part.
func (c Candidate) CanWinAmong(takesPart func(voter string) bool) bool {
	return c.Log.Config.Elects(c.Name, func(voter string) bool { return slices.Contains(c.Voters, voter) && takesPart(voter) })
}

// Candidate returns how a node would do at best, if no further entry reaches any node.
func (c *Cluster) Candidate(name string) Candidate {
	n := c.Node(name)
	if w, ok := c.winWith(n, anyLog); ok {
		return w
	}
	return c.campaign(name, n.Written)
}

// Winners returns the nodes that can win the next election, if no further entry reaches any node.
func (c *Cluster) Winners() []Winner { return c.winnersWith(anyLog) }

func anyLog(Log) bool { return true }

// winnersWith returns each node that can win with one of some logs.
func (c *Cluster) winnersWith(some func(Log) bool) (all []Winner) {
	for i := range c.Nodes {
		if w, ok := c.winWith(&c.Nodes[i], some); ok {
			all = append(all, w)
		}
	}
	return all
}

func (c *Cluster) winWith(n *Node, some func(Log) bool) (w Winner, ok bool) {
	for _, log := range n.logs() {
		grants := func(voter string) bool { return c.Node(voter).vote(n.Name, log.End) == Granted }
		if some(log) && log.Config.Elects(n.Name, grants) {
			return c.campaign(n.Name, log), true
		}
	}
	return w, false
}

// campaign asks all voters of a log's configuration.
func (c *Cluster) campaign(name string, log Log) Candidate {
	switch {
	case len(log.Config.Voters) == 0:
		return Candidate{Name: name, Log: log, Obstacle: NoConfig}
	case !log.Config.HasVote(name):
		return Candidate{Name: name, Log: log, Obstacle: NoVote}
	}

	result := Candidate{Name: name, Log: log}
	for _, voter := range log.Config.Voters {
		switch c.Node(voter).vote(name, log.End) {
		case Granted:
			result.Voters = append(result.Voters, voter)
		case LogTooOld:
			result.Newer = append(result.Newer, voter)
		}
	}

	switch needs := log.Config.Needs(); {
	case len(log.Config.Voters)-len(result.Newer) < needs:
		result.Obstacle = OldLog
	case len(result.Voters) < needs:
		result.Obstacle = Excluded
	}
	return result
}
