package serverlog

import (
	"cmp"
	"fmt"
	"slices"
)

// Topic is the kind of a finding, for scripts.
type Topic string

// The topics.
const (
	TopicUnread        Topic = "unread-lines"
	TopicClusters      Topic = "several-clusters"
	TopicSameTerm      Topic = "two-leaders-in-a-term"
	TopicLoopback      Topic = "loopback-address"
	TopicSameAddress   Topic = "same-address"
	TopicPanic         Topic = "panic"
	TopicDeath         Topic = "death"
	TopicFailedStart   Topic = "failed-start"
	TopicLoneVoter     Topic = "only-voter"
	TopicUnfinished    Topic = "unfinished"
	TopicAppErrors     Topic = "application-errors"
	TopicNeighbors     Topic = "other-programs"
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
)

// importance orders the findings of one severity: causes come before what they lead to.
var importance = []Topic{
	TopicUnread, TopicClusters, TopicSameTerm, TopicLoopback, TopicSameAddress,
	TopicPanic, TopicDeath, TopicFailedStart, TopicDisk, TopicLostData, TopicLoneVoter, TopicTwoLeaders, TopicFlapping, TopicNotMember,
	TopicLostLeader, TopicPartition, TopicNoLeader, TopicCampaigns, TopicSnapshotLoop, TopicSnapshotError, TopicUnreachable,
	TopicRequests, TopicSilentLeader, TopicRefusals, TopicMismatch, TopicRestart, TopicUnfinished, TopicErrors, TopicAppErrors, TopicNeighbors,
	TopicRecovery, TopicHealthy, TopicUndecided, TopicTruncation, TopicSnapshot, TopicMembership, TopicLeaders, TopicLeftovers,
}

// maxCited is how many lines a finding shows.
const maxCited = 8

// scene is the part of a story that is about one cluster.
//
// Its rules state as a fact only what a line says. They say "may" about a cause, and look for lines that
// rule it out first.
type scene struct {
	*Story
	where    string // how sentences refer to it
	servers  []*Server
	events   events
	aside    events            // alarms that say nothing about a server's role
	by       map[string]events // the lines of each server
	about    map[string]events // the lines of others that have it as their peer
	missed   map[string]events // the heartbeat timeouts that name it as the leader
	reigns   []*reign
	findings []Finding

	explained map[*Event]bool // lines that an earlier finding covers
	history   *history
	past      *past
}

// find returns the findings, most important first.
func find(s *Story, h *history) (all []Finding) {
	scenes := scenesOf(s, h)
	for i, c := range scenes {
		if c.where = "in these lines"; len(scenes) > 1 {
			c.where = fmt.Sprintf("in the lines of cluster %d", i+1)
		}
		c.reigns = c.findReigns()
		c.addWinners()
		for _, rule := range []func(){c.loopback, c.sameAddress, c.sameTerm, c.lostLeaders, c.elections, c.scatteredElections, c.partitions, c.membership} {
			rule()
		}
		for _, v := range c.servers {
			for _, rule := range []func(*Server){c.failures, c.outsider, c.unreachable, c.silentLeader, c.snapshots, c.truncation, c.restarts} {
				rule(v)
			}
		}
		c.recoveries()
		c.rest()
		c.openElection()
		c.summary()
		c.settleReigns()
		all = append(all, c.findings...)
	}
	if len(scenes) > 1 {
		all = append(slices.DeleteFunc(all, func(f Finding) bool { return f.Topic == TopicHealthy || f.Topic == TopicUndecided }), mixed(scenes))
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

func scenesOf(s *Story, h *history) (scenes []*scene) {
	servers := map[string]*Server{}
	for i := range s.Servers {
		v := &s.Servers[i]
		for n := len(scenes); n <= v.Cluster; n++ {
			h.pasts[n] = cmp.Or(h.pasts[n], &past{spells: map[string]*pastSpells{}})
			scenes = append(scenes, &scene{
				Story: s, history: h, past: h.pasts[n], by: map[string]events{}, about: map[string]events{},
				missed: map[string]events{}, explained: map[*Event]bool{},
			})
		}
		servers[v.Name], scenes[v.Cluster].servers = v, append(scenes[v.Cluster].servers, v)
	}
	for _, e := range h.lines {
		v := servers[e.Server]
		v.doubtRole(e)
		e.kept, e.bounds = false, false
		c := scenes[v.Cluster]
		if e.Kind == AppError || e.Kind == NeighborFailed {
			c.aside = append(c.aside, e)
			continue
		}
		c.events, c.by[e.Server] = append(c.events, e), append(c.by[e.Server], e)
		if e.Kind == HeartbeatTimeout {
			c.missed[e.Leader] = append(c.missed[e.Leader], e)
		}
		if e.Peer != "" && e.Peer != e.Server {
			c.about[e.Peer] = append(c.about[e.Peer], e)
		}
	}
	return scenes
}

// report adds a finding. The first of its lines is the moment to look at.
func (c *scene) report(severity Severity, topic Topic, headline, detail string, lines ...*Event) {
	c.findings = append(c.findings, newFinding(severity, topic, headline, detail, lines))
}

func newFinding(severity Severity, topic Topic, headline, detail string, lines events) Finding {
	f := Finding{Topic: topic, Severity: severity, Headline: headline, Detail: detail}
	var cited events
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
func mixed(scenes []*scene) Finding {
	var groups []string
	var lines events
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

// sameClock reports whether the times of two servers can be compared to within a second or two.
func (c *scene) sameClock(a, b string) bool {
	return a == b || c.Server(a).Clock.Decided() && c.Server(b).Clock.Decided()
}
