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
	ip := net.ParseIP(hostOf(address))
	return hostOf(address) == "localhost" || ip.IsLoopback() || ip.IsUnspecified()
}

// loopback finds a member with a loopback address in a cluster that is not on one host.
func (c *scene) loopback() {
	loopbacks := map[string]bool{}
	looped := func(address string) bool {
		is, known := loopbacks[address]
		if !known {
			is = isLoopback(address)
			loopbacks[address] = is
		}
		return is
	}
	suspects := c.events.where(func(e *Event) bool {
		return e.Address != "" && looped(e.Address) || slices.ContainsFunc(e.Members, func(m Member) bool { return looped(m.Address) })
	})
	for _, v := range c.servers {
		address := ""
		mentions := suspects.where(func(e *Event) bool {
			own := addressIn(e, v.Name)
			if own == "" || !looped(own) || e.Server == v.Name && e.Members == nil {
				return false
			}
			remote := func(address string) bool { return hostOf(address) != address && !looped(address) }
			if !remote(c.Server(e.Server).Address) && !slices.ContainsFunc(e.Members, func(m Member) bool { return remote(m.Address) }) {
				return false
			}
			address = cmp.Or(address, own)
			return true
		})
		// A leader that calls itself steps down at its first heartbeat. So the address works if one stays.
		works := mentions != nil && c.anyReign(func(r *reign) bool {
			used := r.lines.firstWhere(func(e *Event) bool { return e.Kind == Pipelining && e.Peer == v.Name && e.Address == address })
			return used != nil && (r.end == nil || r.end.At.Sub(used.At) > 10*time.Second)
		})
		if mentions == nil || works {
			continue
		}
		var ask, answer *Event
		for _, e := range mentions.of(AskedForVote) {
			next := c.by[e.Server].after(e)
			if answer = next[:min(20, len(next))].of(AskedInNewerTerm).during(e.At, e.At.Add(maxDelay)).first(); answer != nil {
				ask = e
				break
			}
		}
		seen := ""
		if answer != nil {
			seen = fmt.Sprintf("%s gets such a request right after it sent one.", answer.Server)
		}
		c.report(Problem, TopicLoopback,
			fmt.Sprintf("The configuration has %s at %s, so the other servers may be calling themselves.", v.Name, address),
			sentences("On any other host, that address leads back to the caller. A candidate then counts its own answer as a second vote. "+
				"As the leader, it gets its own heartbeat and steps down.", seen),
			mentions[0], ask, answer)
	}
}

// callsItself reports a candidate that gets its own request for a vote, although no line shows a wrong address.
func (c *scene) callsItself(v *Server) {
	own := c.by[v.Name].of(DuplicateVote).where(func(e *Event) bool { return e.Peer == v.Name })
	if own != nil && !c.hasFinding(TopicLoopback, TopicSameAddress) {
		c.report(Problem, TopicLoopback, fmt.Sprintf("%s was asked for its vote by its own address %s, so it may be calling itself.", v.Name, human.Times(own.lines())),
			"The address of a peer may lead back to it. It then counts its own answer as a second vote. As the leader, it gets its own heartbeat and steps down.",
			own[0], own.last())
	}
}

// isWildcard reports whether an address is one to listen on, like [::]:8201. Any number of servers can have it.
func isWildcard(address string) bool { return net.ParseIP(hostOf(address)).IsUnspecified() }

// sameAddress finds servers that give the same address as their own.
func (c *scene) sameAddress() {
	for _, v := range c.servers {
		wildcard := isWildcard(v.Address)
		// A server that calls itself does not find its own log older.
		refusal := c.by[v.Name].of(RefusedVote).firstWhere(func(e *Event) bool {
			return e.Address != "" && e.Address == v.Address && (wildcard || e.Reason == ShorterLog || e.Reason == OlderTerm)
		})
		if refusal == nil && !wildcard {
			continue
		}
		own := c.events.of(BecameFollower, BecameCandidate, BecameLeader).where(func(e *Event) bool { return c.Server(e.Server).Address == v.Address }).firstOfEach(writerOf)
		who, detail := list(own.names(writerOf)), ""
		if len(own) < 2 {
			if refusal == nil {
				continue
			}
			who, detail = "Two servers", fmt.Sprintf("%s does, and so does a candidate that asks for its vote.", v.Name)
		}
		c.report(Problem, TopicSameAddress, fmt.Sprintf("%s call themselves %s.", who, v.Address),
			sentences(detail, "Raft remembers its vote and its leader by that address, so it cannot tell them apart. Each server must advertise its own."),
			append(events{refusal}, own...)...)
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

// answered reports whether a line shows that its peer answered.
func answered(e *Event) bool {
	return e.Kind == Pipelining || e.Kind == GotVote || e.Kind == AppendRejected || e.Kind == PeerNewerTerm
}

// hearsOthers reports whether a line shows that its server got a message.
func hearsOthers(e *Event) bool {
	switch e.Kind {
	case RefusedVote, AskedInNewerTerm, SawNewerTerm, LogMismatch, Truncated, InstalledSnapshot, Pipelining:
		return true
	}
	return e.Kind == Won && e.Tally > 1 || e.Kind == BecameFollower && e.Leader != ""
}

// fails reports whether a line shows that its peer did not answer.
func fails(e *Event) bool {
	return e.Kind == NoContact || e.Kind == RequestFailed && e.Reason != Snapshot
}

// partitions reports servers whose requests to several peers fail while requests to them fail too.
func (c *scene) partitions() {
	type cut struct {
		name    string
		out, in events
	}
	var cuts []cut
	for _, v := range c.servers {
		lost := func(e *Event) bool { return fails(e) && e.Peer != "" && !strings.Contains(e.Err, "connection refused") }
		ends := func(e *Event) bool { return e.Kind == Started || hearsOthers(e) }
		incoming := c.about[v.Name].where(lost)
		spells, _ := c.spells(c.by[v.Name].where(func(e *Event) bool { return lost(e) || ends(e) }), spellRule{
			name: "requests of " + v.Name, pause: 2 * repeatWindow, ends: ends, spare: 3, weight: func(out events) int {
				if !slices.ContainsFunc(out, func(e *Event) bool { return e.Peer != out[0].Peer }) {
					return 0
				}
				return out.lines()
			},
		})
		for _, out := range spells[:min(len(spells), maxSpells)] {
			peers := out.names(peerOf)
			in := incoming.during(out[0].At, out.end().Add(maxError)).where(func(e *Event) bool { return slices.Contains(peers, e.Server) })
			if in != nil {
				cuts = append(cuts, cut{v.Name, out, in})
			}
		}
	}
	// The server that misses the most peers is the one on the other side.
	slices.SortStableFunc(cuts, func(a, b cut) int { return cmp.Compare(len(b.out.names(peerOf)), len(a.out.names(peerOf))) })
	covered, reported := map[*Event]bool{}, map[string]bool{}
	for _, cut := range cuts {
		all := slices.Concat(cut.out, cut.in)
		if len(cut.out.where(func(e *Event) bool { return !covered[e] }).names(peerOf)) < 2 {
			continue
		}
		for _, e := range all {
			covered[e], c.explained[e] = true, true
		}
		if reported[cut.name] {
			continue
		}
		reported[cut.name] = true
		slices.SortFunc(all, inOrder)
		detail := fmt.Sprintf("Requests in both directions got no answer, over %s", human.Lasting(all.duration()))
		back := c.contactAfter(cut.name, cut.out)
		c.report(Problem, TopicPartition, fmt.Sprintf("%s may have been cut off from %s.", cut.name, list(cut.out.names(peerOf))),
			sentences(detail+withErrors(all), c.outcome(back)), all[0], cut.out[0], cut.in[0], cut.out.commonError(), cut.out.last(), back)
	}
}

// maxSpells is how many times of trouble are looked at for each server.
const maxSpells = 16

// contactAfter returns the first line after some failures that shows a server in contact with another one.
func (c *scene) contactAfter(name string, failures events) *Event {
	end := failures.end()
	return c.events.after(failures.last()).firstWhere(func(e *Event) bool {
		return answered(e) && e.Peer == name && e.Server != name || e.Server == name && hearsOthers(e) && !e.At.Before(end)
	})
}

func (c *scene) outcome(back *Event) string {
	if back == nil {
		return "No later line shows that it is back."
	}
	return fmt.Sprintf("It is in contact again at %s.", c.timeText(back.At))
}

// unreachable reports the longest time in which requests to a server failed.
func (c *scene) unreachable(v *Server) {
	ends := func(e *Event) bool { return answered(e) || e.Kind == Started }
	lines := slices.Concat(c.about[v.Name], c.by[v.Name].of(Started)).where(func(e *Event) bool { return ends(e) || fails(e) })
	slices.SortFunc(lines, inOrder)
	spells, times := c.spells(lines, spellRule{name: "requests to " + v.Name, pause: 2 * repeatWindow, ends: ends, unexplained: true, weight: func(spell events) int {
		if spell.lines() < 3 || spell.of(RequestFailed).lines() < 5 && max(spell.duration(), longestSilence(spell)) < time.Second {
			return 0
		}
		return spell.lines()
	}})
	if spells == nil {
		return
	}
	spell := spells[0]
	from, to, callers := spell[0].At, spell.end(), spell.names(writerOf)
	headline := fmt.Sprintf("%s got no answer from %s for %s.", list(callers), v.Name, human.Lasting(longestSilence(spell)))
	err, tried := spell.commonError(), ""
	if err != nil {
		headline = fmt.Sprintf("Requests from %s to %s failed %s%s", list(callers), v.Name, howOften(spell.of(RequestFailed).lines(), to.Sub(from)), withErrors(spell))
		tried = fmt.Sprintf("They were %s.", requestsIn(spell))
	}
	back := c.contactAfter(v.Name, spell)
	severity, outcome := Problem, c.outcome(back)
	if removal := c.about[v.Name].of(Reconfigured).because(Removed).during(from, to.Add(repeatWindow)).first(); removal != nil && back == nil {
		outcome = fmt.Sprintf("%s removes it at %s.", removal.Server, c.timeText(removal.At))
	}
	// It runs if it logs, or if its requests arrive.
	running := slices.Concat(c.by[v.Name].where(func(e *Event) bool { return !endsProcess(e.Kind) }), c.about[v.Name].of(RefusedVote)).during(from.Add(to.Sub(from)/4), to) != nil
	why := c.whyUnreachable(v, spell, running)
	restart := c.by[v.Name].of(Started).during(from, to.Add(repeatWindow)).first()
	if restart == nil || back != nil && back.order < restart.order || running && restart.At.After(to) {
		restart = nil
	} else {
		why = fmt.Sprintf("%s starts at %s, so it may have been down until then.", v.Name, c.timeText(restart.At))
		if back != nil && times == 1 {
			severity = Notice
		}
	}
	if times > 1 {
		outcome += fmt.Sprintf(" This is the worst of %d such times.", times)
	}
	c.report(severity, TopicUnreachable, headline, sentences(tried, why, outcome), spell[0], err, spell.last(), restart, back)
}

func longestSilence(lines events) (d time.Duration) {
	for _, e := range lines {
		d = max(d, e.Silence)
	}
	return d
}

// whyUnreachable guesses why requests to a server failed.
func (c *scene) whyUnreachable(v *Server, spell events, running bool) string {
	from, callers := spell[0].At, spell.names(writerOf)
	err := ""
	if e := spell.commonError(); e != nil {
		err = e.Err
	}
	trouble := c.by[callers[0]].of(RequestFailed, NoContact)
	before := append(trouble.during(from.Add(-repeatWindow), from.Add(-time.Second)).names(peerOf), v.Name)
	alsoFailing := trouble.during(from, from.Add(time.Second)).where(func(e *Event) bool { return !slices.Contains(before, e.Peer) }).names(peerOf)
	switch known := diagnosis(spell); {
	case strings.Contains(err, "connection refused") && running:
		return fmt.Sprintf("%s runs during that time, so the address may be wrong, or a firewall may be in the way.", v.Name)
	case known != "":
		return known
	case len(callers) == 1 && alsoFailing != nil:
		return fmt.Sprintf("%s loses contact with %s at the same time, so the cause may be on its own side.", callers[0], list(alsoFailing))
	case running:
		return fmt.Sprintf("%s runs during that time, so it may be slow, or the network may be at fault.", v.Name)
	}
	return "It may be down, paused or cut off."
}
