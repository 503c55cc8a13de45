package serverlog

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"
)

// isLoopback reports whether an address leads every caller to its own host.
func isLoopback(address string) bool {
	ip := net.ParseIP(hostOf(address))
	return hostOf(address) == "localhost" || ip.IsLoopback() || ip.IsUnspecified()
}

// loopback finds a member with a loopback address in a cluster that is not on one host.
func (c *scene) loopback() {
	for _, v := range c.servers {
		address := ""
		mentions := c.events.where(func(e *Event) bool {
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
		works := slices.ContainsFunc(c.reigns, func(r *reign) bool {
			used := r.lines.where(func(e *Event) bool { return e.Kind == Pipelining && e.Peer == v.Name && e.Address == address }).first()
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

// unreachable reports the longest time in which requests to a server failed.
func (c *scene) unreachable(v *Server) {
	lines := c.about[v.Name].where(func(e *Event) bool {
		return answered(e) || !c.explained[e] && (e.Kind == NoContact || e.Kind == RequestFailed && e.Reason != Snapshot)
	})
	spells := slices.DeleteFunc(lines.spells(2*repeatWindow, answered), func(spell events) bool { return spell.lines() < 3 })
	spell := largest(spells)
	if spell == nil {
		return
	}
	from, to, callers := spell[0].At, spell.end(), spell.names(writerOf)
	headline := fmt.Sprintf("%s got no answer from %s for %s.", list(callers), v.Name, lasting(max(to.Sub(from), longestSilence(spell))))
	err := spell.commonError()
	if err != nil {
		headline = fmt.Sprintf("Requests from %s to %s failed %s in %s: %s.",
			list(callers), v.Name, times(spell.of(RequestFailed).lines()), lasting(to.Sub(from)), gist(err.Err))
	}
	back := c.events.after(spell.last()).where(func(e *Event) bool {
		return answered(e) && e.Peer == v.Name && e.Server != v.Name || e.Server == v.Name && hearsOthers(e) && e.At.After(to)
	}).first()
	restart := c.by[v.Name].of(Started).during(from, to.Add(repeatWindow)).first()
	removal := c.about[v.Name].of(Reconfigured).because(Removed).during(from, to.Add(repeatWindow)).first()
	severity, outcome := Problem, "No later line shows that it is back."
	switch {
	case back != nil:
		outcome = fmt.Sprintf("It is in contact again at %s.", c.timeText(back.At))
		if restart != nil && len(spells) == 1 {
			severity = Notice
		}
	case removal != nil:
		outcome = fmt.Sprintf("%s removes it at %s.", removal.Server, c.timeText(removal.At))
	}
	others := ""
	if len(spells) > 1 {
		others = fmt.Sprintf("This is the worst of %d such times.", len(spells))
	}
	c.report(severity, TopicUnreachable, headline, sentences(c.whyUnreachable(v, spell, restart), outcome, others),
		spell[0], err, spell.last(), restart, back)
}

func longestSilence(lines events) (d time.Duration) {
	for _, e := range lines {
		d = max(d, e.Silence)
	}
	return d
}

// whyUnreachable guesses why requests to a server failed.
func (c *scene) whyUnreachable(v *Server, spell events, restart *Event) string {
	from, to, callers := spell[0].At, spell.end(), spell.names(writerOf)
	err := ""
	if e := spell.commonError(); e != nil {
		err = e.Err
	}
	// It runs if it logs, or if its requests arrive.
	running := slices.Concat(c.by[v.Name], c.about[v.Name].of(RefusedVote)).during(from.Add(to.Sub(from)/4), to) != nil
	trouble := c.by[callers[0]].of(RequestFailed, NoContact)
	before := append(trouble.during(from.Add(-repeatWindow), from.Add(-time.Second)).names(peerOf), v.Name)
	alsoFailing := trouble.during(from, from.Add(time.Second)).where(func(e *Event) bool { return !slices.Contains(before, e.Peer) }).names(peerOf)
	switch {
	case restart != nil:
		return fmt.Sprintf("%s starts at %s, so it may have been down until then.", v.Name, c.timeText(restart.At))
	case strings.Contains(err, "tls: ") || strings.Contains(err, "x509: "):
		return "The certificates or the TLS settings may be wrong."
	case strings.Contains(err, "no such host"):
		return "Its name does not resolve."
	case strings.Contains(err, "connection refused") && running:
		return fmt.Sprintf("%s runs during that time, so the address may be wrong, or a firewall may be in the way.", v.Name)
	case strings.Contains(err, "connection refused"):
		return "Its process may be down."
	case len(callers) == 1 && alsoFailing != nil:
		return fmt.Sprintf("%s loses %s at the same time, so the cause may be on its own side.", callers[0], list(alsoFailing))
	case running:
		return fmt.Sprintf("%s runs during that time, so it may be slow, or the network may be at fault.", v.Name)
	}
	return "It may be down, paused or cut off."
}
