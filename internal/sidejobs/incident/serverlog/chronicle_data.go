package serverlog

import (
	"net"
	"slices"
	"strings"
)

// followData finds a server whose log ends before an entry that it is known to have stored.
func (c *chronicle) followData(m *chronicleServer, e *Event) {
	lost := false
	switch e.Kind {
	case Started:
		lost = e.Index == 0 && m.stored > 0 && strings.Contains(e.Line.Text, "[]")
		m.stored = max(m.stored, min(e.Index, 1))
	case LogMismatch:
		namesItsEnd := e.Index > 0 && e.Err == entryMissing && strings.Contains(e.Line.Text, "last")
		lost = namesItsEnd && e.Last < m.stored
	case SnapshotTaken, Restored:
		m.stored = max(m.stored, e.Index)
	case BecameCandidate:
		m.stored = max(m.stored, 1)
	case Advertised:
		if e.Reason == HasEntries {
			m.stored = max(m.stored, 1)
		}
	case Truncated:
		m.stored = min(m.stored, max(e.Index, 1)-1)
	}

	if lost {
		c.noteWipe(m, e)
	}
}

// firstEntries is how many entries a follower has once a leader has sent it any: a configuration and a no-op.
const firstEntries = 2

func (c *chronicle) noteWipe(m *chronicleServer, e *Event) {
	m.stored = 0
	m.acceptedFrom = nil
	m.LostData = e.At
	e.marks |= showsLostData
	c.note(ChangeWipe, m, e)
}

// withNewIDs returns the servers that have had several IDs. Old versions of raft use the address as one, which does not count.
func (c *chronicle) withNewIDs() (names []string) {
	for _, m := range c.members {
		if ids := slices.DeleteFunc(slices.Clone(m.ids), hasPort); len(ids) > 1 {
			names = append(names, m.Name)
		}
	}
	return names
}

// followAddress finds a server that calls itself by another address than its own configuration does.
func (c *chronicle) followAddress(m *chronicleServer, rec *lineRecord) {
	if own := rec.self.address; own != "" {
		m.address = own
	} else if own := rec.advertised.address; own != "" {
		m.address = own
	} else if rec.Kind != Started {
		return
	}

	if m.stage == lifeRunning && !m.moved && addressesDiffer(m.address, m.listed) {
		m.moved = true
		rec.marks |= showsMove
		rec.moves = &addressChange{own: m.address, listed: m.listed}
		c.note(ChangeMove, m, &rec.Event)
	}
}

// followAnnouncement finds a server that starts at another address than before. Without INFO, its log has no configuration.
func (c *chronicle) followAnnouncement(m *chronicleServer, rec *lineRecord) {
	own := rec.advertised.address
	if own == "" {
		return
	}

	if addressesDiffer(own, m.announced) {
		c.note(ChangeMove, m, &rec.Event).line.moves = &addressChange{own: own, listed: m.announced}
	}
	m.announced = own
}

// addressChange is the two addresses of a server.
type addressChange struct{ own, listed string }

// addressesDiffer reports whether two addresses cannot lead to the same socket. A name and an IP address can.
func addressesDiffer(own, listed string) bool {
	ownHost, ownPort, ownErr := net.SplitHostPort(own)
	listedHost, listedPort, listedErr := net.SplitHostPort(listed)
	if ownErr != nil || listedErr != nil || !hasPort(own) || isWildcard(own) || isWildcard(listed) {
		return false
	}

	ownIP, listedIP := net.ParseIP(ownHost), net.ParseIP(listedHost)
	if ownIP == nil || listedIP == nil {
		return ownHost == listedHost && ownPort != listedPort
	}
	return ownPort != listedPort || !ownIP.Equal(listedIP)
}
