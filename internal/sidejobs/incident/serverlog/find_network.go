package serverlog

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// isLoopback reports whether an address leads every caller to its own host.
func isLoopback(address string) bool {
	return strings.HasPrefix(address, "127.") || strings.HasPrefix(address, "localhost:") || strings.HasPrefix(address, "[::1]") ||
		strings.HasPrefix(address, "0.0.0.0") || strings.HasPrefix(address, "[::]")
}

func namesLoopback(e *Event) bool {
	return e.Address != "" && isLoopback(e.Address) || slices.ContainsFunc(e.Members, func(m Member) bool { return isLoopback(m.Address) })
}

// loopback finds a member with a loopback address in a cluster that is not on one host.
func (c *clusterLines) loopback() {
	if !c.history.hasLoopback {
		return
	}

	suspects := c.events.where(namesLoopback)
	for _, v := range c.servers {
		address := ""
		mentions := suspects.where(func(e *Event) bool {
			own := addressIn(e, v.Name)
			if own == "" || !isLoopback(own) || e.Server == v.Name && e.Members == nil {
				return false
			}
			remote := func(address string) bool { return hostOf(address) != address && !isLoopback(address) }
			if !remote(c.Server(e.Server).Address) && !slices.ContainsFunc(e.Members, func(m Member) bool { return remote(m.Address) }) {
				return false
			}
			address = cmp.Or(address, own)
			return true
		})
		// A leader that calls itself steps down at its first heartbeat. So the address works if one stays.
		works := mentions != nil && c.anyReign(func(r *leaderReign) bool {
			used := r.lines.firstWhere(func(e *Event) bool { return e.Kind == Pipelining && e.Peer == v.Name && e.Address == address })
			return used != nil && (r.end == nil || r.end.At.Sub(used.At) > 10*time.Second)
		})
		if mentions == nil || works {
			continue
		}
		c.report(Problem, TopicLoopback,
			fmt.Sprintf("The configuration has %s at %s, so the other servers may be calling themselves.", v.Name, address),
			"On any other host, that address leads back to the caller. "+selfCall, mentions[0])
	}
}

const selfCall = "A candidate that calls itself counts its own answer as a second vote. As the leader, it gets its own heartbeat and steps down."

// callsItself reports a server that gets its own request for a vote, or that replicates to its own address.
func (c *clusterLines) callsItself(v *Server) {
	own := c.linesBy(v, DuplicateVote, AddedPeer).where(func(e *Event) bool { return e.Peer == v.Name })
	if own != nil {
		c.report(Problem, TopicLoopback, v.Name+" names its own address as a peer's, so it may be calling itself.",
			selfCall, own[0], own.last())
	}
}

// isWildcard reports whether an address is one to listen on, like [::]:8201. Any number of servers can have it.
func isWildcard(address string) bool { return net.ParseIP(hostOf(address)).IsUnspecified() }

// sameAddress finds servers that give the same address as their own.
func (c *clusterLines) sameAddress() {
	for _, v := range c.servers {
		wildcard := isWildcard(v.Address)
		// A server that calls itself does not find its own log older.
		refusal := c.linesBy(v, RefusedVote).firstWhere(func(e *Event) bool {
			return e.Address != "" && e.Address == v.Address && (wildcard || e.Reason == ShorterLog || e.Reason == OlderTerm)
		})
		if refusal == nil && !wildcard {
			continue
		}
		own := c.events.ofKind(BecameFollower, BecameCandidate, BecameLeader).where(func(e *Event) bool { return c.Server(e.Server).Address == v.Address }).firstOfEach(writerOf)
		who, detail := writersIn(own), ""
		if len(own) < 2 {
			if refusal == nil {
				continue
			}
			who, detail = "Two servers may", fmt.Sprintf("%s refuses a candidate with its own address, unless its log mixes the lines of several servers.", v.Name)
		}
		c.report(Problem, TopicSameAddress, fmt.Sprintf("%s call themselves %s.", who, v.Address),
			sentences(detail, "Raft remembers its vote and its leader by that address, so it cannot tell them apart. Each server must advertise its own."),
			append(eventList{refusal}, own...)...)
		return
	}
}

// addressIn returns the address that a line gives a server.
func addressIn(e *Event, name string) string {
	if i := slices.IndexFunc(e.Members, func(m Member) bool { return m.Name == name }); i >= 0 {
		return e.Members[i].Address
	}
	if e.Peer == name && e.Reason != Removed {
		return e.Address
	}
	return ""
}

// lostInNetwork reports whether a request failed as it does in a partition. Any other error shows that something has answered.
func lostInNetwork(e *Event) bool {
	return e.hasTrait(unanswered) && e.Peer != "" && hasAny(rootErrorOf(e), []string{"timeout", "timed out", "deadline", "no route", "unreachable"})
}

// wasRefused reports whether a request failed as it does if its peer is down, or if a firewall rejects it.
func wasRefused(e *Event) bool {
	return e.hasTrait(unanswered) && e.Peer != "" && hasAny(rootErrorOf(e), []string{"refused", "not permitted"})
}

// contactAfter returns the first line after some failures in which a server gives or gets an answer.
func (c *clusterLines) contactAfter(name string, failures eventList) *Event {
	end := failures.end()
	return c.events.after(failures.last()).firstWhere(func(e *Event) bool {
		gives, gets := e.hasTrait(answered) && e.Peer == name, e.Kind == Pipelining && e.Server == name
		return (gives || gets) && !e.At.Before(end)
	})
}

// answerAt describes such a line, or returns nothing for nil. Raft logs few answers, so their lack means little.
func (c *clusterLines) answerAt(e *Event) string {
	if e == nil {
		return ""
	}
	return fmt.Sprintf("%s gets an answer from %s at %s.", e.Server, e.value("peer"), c.timeOrLine(e))
}

// unansweredBy is a step of the survey. Each spell has the lines of one failureRun, so a finding counts what a row of the table does.
func (c *clusterLines) unansweredBy(v *Server) (spells []eventList, times int) {
	runs, runCount := c.spells(c.about[v.Name], spellRule{
		name:   "requests to " + v.Name,
		takes:  func(e *Event) bool { return e.marks&inRun != 0 },
		begins: func(e *Event) bool { return e.marks&beginsRun != 0 },
		weight: weightOfFailures,
		spare:  1,
	})

	// The table has no row for these. If there are many, they still show trouble, and must not become an all-clear.
	rest, restCount := c.spells(c.about[v.Name], spellRule{
		name:   "left-over requests to " + v.Name,
		takes:  func(e *Event) bool { return e.marks&leftOver != 0 || e.hasTrait(answered) },
		ends:   func(e *Event) bool { return e.hasTrait(answered) },
		pause:  rowPause,
		weight: weightOfFailures,
	})
	if runs == nil {
		return rest, restCount
	}
	return runs, runCount
}

// weightOfFailures counts the lines of a spell, unless they are so few or so brief that each restart has as many.
func weightOfFailures(spell eventList) int {
	n := spell.lines()
	isBrief := max(spell.duration(), longestSilence(spell)) < time.Second
	if n < 3 || n < 5 && isBrief {
		return 0
	}
	return n
}

// unreachable reports the longest time in which requests to a server failed. It leaves out the callers that were in a partition.
func (c *clusterLines) unreachable(v *Server) {
	spells := c.surveys[v].unanswered
	times := c.surveys[v].unansweredTimes
	var spell eventList
	for _, all := range spells {
		cutOff := all.where(func(e *Event) bool { return e.told && e.Kind == RequestFailed }).names(writerOf)
		if rest := all.where(func(e *Event) bool { return !slices.Contains(cutOff, e.Server) }); rest.lines() > spell.lines() {
			spell = rest
		}
	}

	const linesMin = 3
	if spell.lines() < linesMin {
		return
	}

	counted := spell.ofKind(RequestFailed)
	var headline, detail string
	if counted != nil {
		if c.history.isLastRun() {
			headline = fmt.Sprintf("Requests from %s to %s failed %s%s", writersIn(counted), v.Name, c.countText(counted), withErrors(counted))
			detail = sentences("They were "+requestsIn(counted)+".", diagnosis(counted))
		}
	} else if counted = spell; spell.partlyTold() { // it has cost a leader its lease
		return
	} else {
		headline = noAnswer(spell)
	}
	severity, back := Problem, c.contactAfter(v.Name, spell)
	own, what := c.meanwhile(v, spell)
	if own != nil && own.Kind == Started && back != nil && times == 1 {
		severity = Notice
	}
	c.report(severity, TopicUnreachable, headline,
		sentences(detail, what, c.answerAt(back), sayIf(times > 1, "This is one of "+human.Thousands(times)+" such times.")),
		counted[0], counted.commonError(), counted.last(), own, back).cover(counted)
}

// meanwhile finds and describes a line about what a server did while requests to it failed, or soon after.
func (c *clusterLines) meanwhile(v *Server, failures eventList) (*Event, string) {
	from, to := failures[0].At, failures.end()
	if e := c.linesBy(v, Started).during(from, to.Add(repeatWindow)).first(); e != nil {
		return e, fmt.Sprintf("%s starts at %s.", v.Name, c.timeOrLine(e))
	}
	if e := c.by[v.Name].during(from, to).lastWhere(func(e *Event) bool { return !e.hasTrait(early) }); e != nil {
		if c.linesBy(v, Launched).during(from, e.At).first() != nil {
			return e, fmt.Sprintf("%s has started by %s.", v.Name, c.timeOrLine(e))
		}
		return e, fmt.Sprintf("%s still logs at %s.", v.Name, c.timeOrLine(e))
	}
	return nil, ""
}

// noAnswer returns the headline for some lines of the kind NoContact.
func noAnswer(silent eventList) string {
	longest := longestSilence(silent)
	return fmt.Sprintf("%s led, and logged %s that %s had not answered%s.", writersIn(silent), human.Times(silent.lines()), peersIn(silent),
		sayIf(longest > 0, " for "+sayIf(silent.lines() > 1, "up to ")+human.Lasting(longest)))
}

func longestSilence(lines eventList) (d time.Duration) {
	for _, e := range lines {
		d = max(d, e.Silence)
	}
	return d
}

// isRefusal reports whether a request has failed because nothing listens at the address of its peer.
func isRefusal(e *Event) bool {
	return e.Kind == RequestFailed && strings.Contains(rootErrorOf(e), "refused")
}
