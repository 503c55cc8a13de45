package serverlog

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"
)

// Topic is the kind of a finding, for scripts.
type Topic string

// The topics.
const (
	TopicUnread        Topic = "unread-lines"
	TopicLevels        Topic = "missing-levels"
	TopicClusters      Topic = "several-clusters"
	TopicSameTerm      Topic = "two-leaders-in-a-term"
	TopicLoopback      Topic = "loopback-address"
	TopicSameAddress   Topic = "same-address"
	TopicSameID        Topic = "same-id"
	TopicPanic         Topic = "panic"
	TopicDeath         Topic = "death"
	TopicFailedStart   Topic = "failed-start"
	TopicLoneVoter     Topic = "only-voter"
	TopicUnfinished    Topic = "unfinished"
	TopicAppErrors     Topic = "application-errors"
	TopicNeighbors     Topic = "other-programs"
	TopicMeanwhile     Topic = "errors-meanwhile"
	TopicLeftovers     Topic = "other-warnings"
	TopicUndecided     Topic = "undecided"
	TopicDisk          Topic = "disk-error"
	TopicTwoLeaders    Topic = "two-leaders"
	TopicFlapping      Topic = "flapping"
	TopicNotMember     Topic = "not-a-member"
	TopicLostLeader    Topic = "lost-leadership"
	TopicNoLeader      Topic = "no-leader"
	TopicCampaigns     Topic = "endless-elections"
	TopicSnapshotLoop  Topic = "repeated-snapshots"
	TopicSnapshotError Topic = "snapshot-error"
	TopicLostData      Topic = "lost-data"
	TopicPartition     Topic = "partition"
	TopicUnreachable   Topic = "unreachable"
	TopicRequests      Topic = "failed-requests"
	TopicRefusals      Topic = "refused-votes"
	TopicMismatch      Topic = "rejected-entries"
	TopicErrors        Topic = "other-errors"
	TopicSilentLeader  Topic = "silent-leader"
	TopicHealthy       Topic = "nothing-wrong"
	TopicRecovery      Topic = "recovery"
	TopicTruncation    Topic = "truncation"
	TopicRestart       Topic = "restart"
	TopicSnapshot      Topic = "snapshot-installed"
	TopicMembership    Topic = "membership"
	TopicLeaders       Topic = "leaders"
	TopicMoved         Topic = "moved-address"
	TopicStopped       Topic = "stopped"
	TopicSealed        Topic = "sealed"
	TopicDirectories   Topic = "beyond-the-logs"
	TopicRestore       Topic = "restored-backup"
	TopicReplication   Topic = "failing-replication"
)

// importance orders the findings of one severity: causes come before what they lead to.
var importance = []Topic{
	TopicUnread, TopicClusters, TopicSameTerm, TopicLoopback, TopicSameAddress, TopicSameID,
	TopicPanic, TopicDeath, TopicFailedStart, TopicDisk, TopicLostData, TopicMoved, TopicSealed,
	TopicRestore, TopicLoneVoter, TopicTwoLeaders, TopicReplication, TopicFlapping, TopicNotMember, TopicPartition,
	TopicLostLeader, TopicNoLeader, TopicStopped, TopicCampaigns, TopicSnapshotError, TopicUnreachable, TopicSnapshotLoop,
	TopicRequests, TopicSilentLeader, TopicRefusals, TopicMismatch, TopicRestart, TopicUnfinished, TopicErrors, TopicAppErrors, TopicMeanwhile, TopicNeighbors,
	TopicRecovery, TopicHealthy, TopicUndecided, TopicDirectories, TopicTruncation, TopicSnapshot, TopicMembership, TopicLeaders, TopicLeftovers, TopicLevels,
}

// maxCited is how many lines a finding shows.
const maxCited = 8

// clusterLines is the part of a story that is about one cluster, and whose lines have a known order.
//
// Its rules state as a fact only what a line says. They say "may" about a cause, and look for lines that
// rule it out first. The lines can be any excerpt, so a line that is missing proves nothing.
//
// A rule only counts warnings that are untold, and then covers them. What remains is counted by leftovers.
type clusterLines struct {
	*Story
	where    string // how sentences refer to it
	servers  []*Server
	events   eventList
	turns    eventList            // the few that show a campaign, a win, or that their server leads or follows
	aside    eventList            // alarms that say nothing about a server's role
	by       map[string]eventList // the lines of each server
	about    map[string]eventList // the lines of others that have it as their peer
	missed   map[string]eventList // the heartbeat timeouts that name it as the leader
	reigns   []*leaderReign
	findings []Finding

	// See surveyServers.
	surveys       map[*Server]*serverSurvey
	campaigns     eventList
	formerLeaders []string

	history   *finderInput
	past      *thinnedFacts
	chronicle *chronicle
}

// find returns the findings, most important first.
func find(s *Story, h *finderInput) (all []Finding) {
	scenes := clusterLinesOf(s, h)
	for _, c := range scenes {
		if c.where = "in raft's lines"; len(scenes) > 1 {
			c.where = "in raft's lines of " + writersIn(slices.Concat(c.events, c.aside))
		}
		c.applyRules()
		c.leaders()
		if h.isLastRun() { // counts survive the thinning
			c.leftovers()
			c.markResolved()
		}
		if len(scenes) == 1 {
			c.allClear()
		}
		all = append(all, c.findings...)
	}
	if clusters := slices.CompactFunc(scenes, func(a, b *clusterLines) bool { return a.servers[0] == b.servers[0] }); len(clusters) > 1 {
		all = append(all, mixed(clusters))
	}
	if unread := unreadIn(s.Files); unread != nil {
		all = append(all, s.unreadFinding(unread))
	}
	rank := func(f Finding) int {
		if f.Severity == Notice && f.Topic != TopicRecovery && f.Topic != TopicHealthy && f.Topic != TopicUndecided {
			return len(importance) + slices.Index(importance, f.Topic)
		}
		return slices.Index(importance, f.Topic)
	}
	slices.SortStableFunc(all, func(a, b Finding) int { return cmp.Or(cmp.Compare(rank(a), rank(b)), a.At.Compare(b.At)) })
	return all
}

// applyRules runs the rules. Those that explain lines come before those that only count them.
func (c *clusterLines) applyRules() {
	each := func(rules ...func(*Server)) {
		for _, rule := range rules {
			for _, v := range c.servers {
				rule(v)
			}
		}
	}
	c.reigns = c.chronicle.reigns
	for _, r := range c.reigns {
		r.explain(c.by[r.leader], c.history.settled)
	}
	c.addWinners()
	c.surveyServers()
	c.loopback()
	c.sameAddress()
	c.sameTerm()
	c.partitions()
	c.lostLeaders()
	c.membership()
	c.recoveries()
	c.stoppedAtTheEnd()
	c.restores()
	c.beyondLogs()
	each(c.clones, c.lostData, c.moved, c.failingReplication)
	each(c.failures, c.outsider, c.campaignsAlone, c.unreachable, c.silentLeader, c.snapshots, c.truncation, c.restarts)
	each(c.failedRequests, c.otherErrors, c.loneVoter, c.callsItself, c.slowPeers, c.mismatches, c.unfinished, c.appErrors, c.neighbors)
	c.refusals()
	c.elections()
}

// clusterLinesOf returns the scenes by cluster. A file without times has its own, because nothing orders its lines among those of others.
func clusterLinesOf(s *Story, h *finderInput) (scenes []*clusterLines) {
	clusters := make([][]*Server, len(s.Servers))
	for i, v := range s.Servers {
		clusters[v.Cluster] = append(clusters[v.Cluster], &s.Servers[i])
	}
	sceneOf := map[string]*clusterLines{}
	for _, servers := range clusters {
		byFile := map[string]*clusterLines{}
		for _, v := range servers {
			if !v.HasLog() {
				continue
			}
			file := sayIf(v.untimed, v.Files[0])
			if n := len(scenes); byFile[file] == nil {
				h.pasts[n] = cmp.Or(h.pasts[n], &thinnedFacts{spells: map[string]*pastSpells{}})
				byFile[file] = &clusterLines{
					Story: s, servers: servers, history: h, past: h.pasts[n], chronicle: h.chronicles[v.Name],
					by: map[string]eventList{}, about: map[string]eventList{}, missed: map[string]eventList{},
				}
				scenes = append(scenes, byFile[file])
			}
			sceneOf[v.Name] = byFile[file]
		}
	}
	for _, c := range scenes {
		c.reuseLists()
	}
	distribute(s, h.lines, sceneOf)
	return scenes
}

// reuseLists takes over the memory of the last run's longest lists. The thinning leaves none of them empty.
func (c *clusterLines) reuseLists() {
	if last := c.past.scene; last != nil {
		c.events = last.events[:0]
		for name, lines := range last.by {
			c.by[name] = lines[:0]
		}
		for name, lines := range last.about {
			c.about[name] = lines[:0]
		}
	}
	c.past.scene = c
}

// distribute gives the scenes their lines, and prepares those for a run of the finders.
func distribute(s *Story, lines eventList, sceneOf map[string]*clusterLines) {
	var reach time.Time
	for len(lines) > 0 {
		name := lines[0].Server
		v, c := s.Server(name), sceneOf[name]
		before := len(c.events)
		for ; len(lines) > 0 && lines[0].Server == name; lines = lines[1:] {
			e := lines[0]
			v.doubtRole(e)
			reach = later(reach, e.Until)
			e.reach = uint32(min(max(reach.Unix()-e.At.Unix(), 0), math.MaxUint32))
			e.kept, e.bounds, e.told = false, false, false
			c.take(e)
		}
		if own := c.events[before:]; len(own) > 0 {
			c.by[name] = append(c.by[name], own...)
		}
	}
}

func (c *clusterLines) take(e *Event) {
	if e.Kind == AppError || e.Kind == NeighborFailed {
		c.aside = append(c.aside, e)
		return
	}

	c.events = append(c.events, e)
	if e.hasTrait(newRound | winning | leading | following) {
		c.turns = append(c.turns, e)
	}
	if e.Kind == HeartbeatTimeout {
		c.missed[e.Leader] = append(c.missed[e.Leader], e)
	}
	if e.Peer != "" && e.Peer != e.Server {
		c.about[e.Peer] = append(c.about[e.Peer], e)
	}
}

// mayHave reports whether the logs have a line of one of some kinds. A long log lacks most kinds, which saves the search for them.
func (c *clusterLines) mayHave(kinds ...Kind) bool {
	return slices.ContainsFunc(kinds, func(k Kind) bool { return !c.history.absent[k] })
}

// ofKind returns the lines of some kinds, faster than eventList.ofKind.
func (c *clusterLines) ofKind(lines eventList, kinds ...Kind) eventList {
	if !c.mayHave(kinds...) {
		return nil
	}
	return lines.ofKind(kinds...)
}

// linesBy returns the lines of some kinds that a server has written.
func (c *clusterLines) linesBy(v *Server, kinds ...Kind) eventList {
	return c.ofKind(c.by[v.Name], kinds...)
}
func (c *clusterLines) linesAbout(v *Server, kinds ...Kind) eventList {
	return c.ofKind(c.about[v.Name], kinds...)
}

// report adds a finding. The first of its lines is the moment to look at.
func (c *clusterLines) report(severity Severity, topic Topic, headline, detail string, lines ...*Event) *Finding {
	c.findings = append(c.findings, newFinding(severity, topic, headline, detail, lines))
	return &c.findings[len(c.findings)-1]
}

// cover records that a finding counts or shows some lines, unless another one does.
func (f *Finding) cover(lines ...eventList) {
	for _, e := range slices.Concat(lines...) {
		if !e.told && e.hasTrait(complaint) {
			f.Covers[e.Server] += e.Count
		}
		e.told = true
	}
}

func newFinding(severity Severity, topic Topic, headline, detail string, lines eventList) Finding {
	f := Finding{Topic: topic, Severity: severity, Headline: headline, Detail: detail, Covers: map[string]int{}}
	var cited eventList
	for _, e := range lines {
		if e != nil && len(cited) < maxCited {
			cited = addNew(cited, e)
		}
	}
	if cited != nil {
		f.At = cited[0].At
	}
	if severity == Problem || topic == TopicRequests || topic == TopicErrors || topic == TopicAppErrors {
		f.Detail = sentences(detail, fullErrors(cited, headline+detail))
	}
	slices.SortFunc(cited, inOrder)
	for _, e := range cited {
		f.Events = append(f.Events, *e)
		f.Servers = addNew(f.Servers, e.Server)
		if e.Peer != "" {
			f.Servers = addNew(f.Servers, e.Peer)
		}
	}
	slices.Sort(f.Servers)
	return f
}

// mixed is the finding that the logs are of several clusters.
func mixed(scenes []*clusterLines) Finding {
	var groups []string
	var lines eventList
	for i, c := range scenes {
		var names []string
		for _, v := range c.servers {
			names = append(names, v.Name)
		}
		groups = append(groups, fmt.Sprintf("Cluster %d has %s.", i+1, list(names)))
		lines = append(lines, cmp.Or(c.events.lastWhere(func(e *Event) bool { return e.Members != nil }), c.events.first()))
	}
	return newFinding(Problem, TopicClusters, fmt.Sprintf("These logs are of %d clusters that have no member in common.", len(scenes)),
		sentences(append(groups, "If they should be one cluster, they may have been bootstrapped separately. Otherwise, open them one by one.")...), lines)
}

// duration returns the time from the first of some lines to the last one. It returns 0 if raftscope has made up a part of that time,
// because the lines have none or a clock was shifted.
func (c *clusterLines) duration(lines eventList) time.Duration {
	for _, name := range lines.names(writerOf) {
		if v := c.Server(name); v.untimed || v.Clock.Offset != c.Server(lines[0].Server).Clock.Offset {
			return 0
		}
	}
	return lines.duration()
}

// countText counts some lines: "3 times in 2 s".
func (c *clusterLines) countText(lines eventList) string {
	return howOften(lines.lines(), c.duration(lines))
}

// timeOrLine returns the time of a line, or else its number.
func (c *clusterLines) timeOrLine(e *Event) string {
	if c.Server(e.Server).untimed {
		return fmt.Sprint("line ", e.Line.Number)
	}
	return c.timeText(e.At)
}

// serverSurvey is what the slowest rules need to know of one server. None of it depends on the findings, so all servers are surveyed at once.
type serverSurvey struct {
	failures  []eventList // its failed requests with the commonest errors
	unreached []eventList // the worst spells in which it failed to reach several peers
	blocked   eventList   // the worst one in which it failed to replicate

	unanswered      []eventList // the worst ones in which requests to it failed
	unansweredTimes int
}

// surveyServers fills in the surveys. A step may only keep the lines of its own server, or only those about it, because others run next to it.
func (c *clusterLines) surveyServers() {
	c.surveys = map[*Server]*serverSurvey{}
	for _, v := range c.servers {
		c.surveys[v] = &serverSurvey{}
	}

	var wg sync.WaitGroup
	each := func(step func(*Server, *serverSurvey)) {
		for v, s := range c.surveys {
			wg.Go(func() { step(v, s) })
		}
		wg.Wait()
	}

	each(func(v *Server, s *serverSurvey) {
		s.failures = c.linesBy(v, RequestFailed).commonest(rootErrorOf)
		s.unreached = c.unreachedBy(v)
		s.blocked = c.blockedSpell(v)
	})

	wg.Go(func() { c.formerLeaders = c.events.names(formerLeader) })
	c.campaigns = c.campaignsAndSigns() // it sets marks, so no step that reads any may run next to it
	each(func(v *Server, s *serverSurvey) { s.unanswered, s.unansweredTimes = c.unansweredBy(v) })
}
