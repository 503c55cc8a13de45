package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// chronicle follows the servers of one scene through all their lines, before any are thinned out.
// It makes the Chronology and the Leadership, and marks the lines that only their past explains.
//
// It never concludes anything from how long a server is quiet. A healthy server logs nothing, just like a dead one, and
// the logs do not say which timeouts are configured. So each state is a claim that only further lines can extend.
type chronicle struct {
	members []*chronicleServer // the first columnsMax have a column
	byName  map[string]*chronicleServer
	covered bool // each server has a log in which a win would show

	releveled   []*chronicleServer // whose level changes
	knowsVoters bool

	moments []*claimMoment // by time
	unused  []*claimMoment // that were dropped, to save the garbage collector's work
	omitted int
	end     time.Time // of the last line so far
	changed bool      // the current line has begun or ended a claim

	leader     *chronicleServer // the newest one, until a line shows that it no longer leads
	lastLeader *chronicleServer
	ledAt      time.Time        // when a line last made that one the leader
	missed     *chronicleServer // the leader that a timeout has named since the last win or answer
	missedAt   time.Time        // of the first such timeout
	vacancy    *leaderVacancy   // the current one, or nil
	tally      outageTally
	spans      Leadership // only set after the last line

	reigns      []*leaderReign // by time; of a long log, only those that the finders need
	reignCount  int            // including the others
	contestedAt time.Time      // of the last timeout or outage

	storedComparison
}

// columnsMax is how many servers a chronology shows.
const columnsMax = 9

// chronicleServer is what a chronicle knows of a server.
type chronicleServer struct {
	*serverBuilder
	Shows Coverage // at the current line, unlike that of its server

	deaths deathWatch
	processState
	leaderState
	candidacy
	contactState
	memberState

	lastRole Role
	last     citation // its newest line, at the end of all repeats so far
}

// chroniclesOf returns the chronicle of each server with a log. Its scenes are those of clusterLinesOf.
func chroniclesOf(all []*serverBuilder) map[string]*chronicle {
	type scene struct {
		cluster int
		file    string
	}
	byScene := map[scene]*chronicle{}
	byServer := map[string]*chronicle{}
	for _, v := range all {
		if !v.HasLog() {
			continue
		}

		key := scene{v.Cluster, sayIf(v.untimed, v.Files[0])}
		if byScene[key] == nil {
			byScene[key] = newChronicle(all, v.Cluster)
		}
		byServer[v.Name] = byScene[key]
	}
	return byServer
}

func newChronicle(all []*serverBuilder, cluster int) *chronicle {
	c := &chronicle{byName: map[string]*chronicleServer{}, covered: true}
	for _, v := range all {
		if v.Cluster == cluster {
			m := &chronicleServer{serverBuilder: v, Shows: v.Shows}
			if v.levels != nil {
				c.releveled = append(c.releveled, m)
			}
			c.members = append(c.members, m)
			c.byName[v.Name] = m
			c.covered = c.covered && v.Shows.Leading && v.levels == nil && !v.untimed
		}
	}

	slices.SortStableFunc(c.members, func(a, b *chronicleServer) int { return min(len(b.Files), 1) - min(len(a.Files), 1) })
	slices.SortFunc(c.columns(), func(a, b *chronicleServer) int { return cmp.Compare(a.Name, b.Name) })
	return c
}

// read takes the next line, which m wrote.
func (c *chronicle) read(m *chronicleServer, rec *lineRecord) {
	e := &rec.Event
	c.followLevels(e.At)
	c.end = later(c.end, e.Until)
	if e.Kind == NeighborFailed {
		return
	}

	if len(e.Members) > 0 {
		c.followVoters(e)
	}
	if e.hasTrait(newRound | winning) {
		c.followTerms(e)
	}

	c.confirmRole(m, e)
	c.followProcess(m, rec)
	m.deaths.read(&m.Server, e)
	c.followLeader(m, e)
	c.followCampaign(m, e)
	if e.Peer != "" {
		c.followContact(m, c.byName[e.Peer], e)
	}
	if e.hasTrait(newRound) || e.Reason == Vote {
		c.findMajority(m, e)
	}
	if c.changed || len(c.moments) == 0 {
		c.noteState(m, e)
	}

	m.lastRole = e.Role
	m.last = citation{later(m.last.at, e.Until), e.Line}
}

// columns returns the members that have one.
func (c *chronicle) columns() []*chronicleServer { return c.members[:min(len(c.members), columnsMax)] }
