package serverlog

import (
	"bytes"
	"cmp"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// sampleSize is how many lines of a file decide where its lines name their server.
const sampleSize = 2048

// sampledLine is a line that waits until it is known where the lines of its file name their server.
type sampledLine struct {
	line envelope.Line
	rec  lineRecord
}

func newSampled(l *envelope.Line, rec *lineRecord) *sampledLine {
	clip := func(name []byte) []byte { return bytes.Clone(name[:min(len(name), maxName)]) }
	s := &sampledLine{envelope.Line{Level: l.Level, Time: l.Time, Program: clip(l.Program), Logger: clip(l.Logger)}, *rec}
	s.rec.At = l.Time.Time
	for _, n := range l.Names {
		n.Place.Key = strings.Clone(n.Place.Key[:min(len(n.Place.Key), maxName)])
		s.line.Names = append(s.line.Names, envelope.Name{Place: n.Place, Text: clip(n.Text)})
	}
	return s
}

// nameColumn is the names that the lines of a sample have at one place.
type nameColumn struct {
	envelope.Place
	lines     int
	names     map[string]bool
	writers   map[[2]string]*lineRecord // by name and application: the last line that has the server's own address
	addresses map[string]string         // the first name of each such address
	mixes     bool                      // a name has the lines of several servers
	splits    bool                      // a server has several names

	components map[string]string // the first name of each: see componentOf
	shares     bool              // a component has several names, so they are not its logger's prefix
	hasRaft    bool              // a line is raft's
}

func newColumn(place envelope.Place) *nameColumn {
	return &nameColumn{
		Place: place, names: map[string]bool{}, writers: map[[2]string]*lineRecord{}, addresses: map[string]string{}, components: map[string]string{},
	}
}

// componentOf tells the parts of a program apart: by their loggers, or else by their messages.
func componentOf(s *sampledLine) string {
	if len(s.line.Logger) > 0 || !isForeign(s.rec.Kind) {
		return string(s.line.Logger)
	}
	return withoutDigits(attemptOf(&s.rec.Event))
}

func (c *nameColumn) add(name string, s *sampledLine) {
	c.lines++
	c.names[name] = true
	c.hasRaft = c.hasRaft || !isForeign(s.rec.Kind)

	component := componentOf(s)
	c.components[component] = cmp.Or(c.components[component], name)
	c.shares = c.shares || c.components[component] != name

	key, address := [2]string{name, appOf(&s.line)}, s.rec.self.address
	last := c.writers[key]
	if s.rec.Kind == Started && last != nil && last.At.Sub(s.rec.At) < time.Second {
		delete(c.writers, key) // it can have a new address now
	}
	if address == "" {
		return
	}
	c.mixes = c.mixes || last != nil && last.self.address != address
	c.writers[key], c.addresses[address] = &s.rec, cmp.Or(c.addresses[address], name)
	if host := hostOf(address); host != "" && !net.ParseIP(host).IsUnspecified() && !net.ParseIP(host).IsLoopback() {
		c.splits = c.splits || c.addresses[address] != name
	}
}

func (c *nameColumn) all(test func(name string) bool) bool {
	for name := range c.names {
		if !test(name) {
			return false
		}
	}
	return true
}

func (c *nameColumn) numbered() bool {
	return c.all(hasDigit)
}

func hasDigit(name string) bool { return strings.ContainsAny(name, "0123456789") }

// namesServers reports whether the names can be those of servers. whole is the sample under one name,
// and members has the IDs and hosts that its messages mention.
func (c *nameColumn) namesServers(whole *nameColumn, members map[string]bool) bool {
	const largeCluster = 7
	varies := len(c.names) > 1
	separates := varies && whole.mixes && !c.mixes && !c.splits
	likeServers := c.shares || c.numbered()
	switch {
	case !c.hasRaft && !likeServers && 2*c.lines <= whole.lines: // after a time, "cluster join:" passes for syslog's host and tag
		return false
	case c.Source <= envelope.Container, c.Source == envelope.Path:
		return true
	case c.Source != envelope.Spare && c.all(func(name string) bool { return members[filepath.Base(stemOf(name))] }):
		return true
	case 4*len(c.names) > 3*c.lines && (c.lines > largeCluster || 2*c.lines <= whole.lines): // they do not repeat
		return false
	case c.splits && (c.mixes || len(c.addresses) == 1):
		return false
	case c.Source == envelope.Spare:
		return separates && c.lines == whole.lines
	case c.Source == envelope.Heading:
		return separates || varies && c.numbered()
	}
	return likeServers || separates || c.Source == envelope.Word && c.hasRaft
}

// hostPlaces says for each place in a file's lines how likely it has the server. 0 is never.
type hostPlaces []rankedPlace

type rankedPlace struct {
	envelope.Place
	rank int
}

// rankPlaces prefers the places whose names tell the servers of a sample apart.
func rankPlaces(sample []*sampledLine) (places hostPlaces) {
	const maxPlaces = 64
	var columns []*nameColumn
	whole, members := newColumn(envelope.Place{}), map[string]bool{}
	mention := func(to serverRef) { members[to.id], members[shortHost(to.address)] = true, true }
	for _, s := range sample {
		if s.rec.Kind == Recovered { // another component writes it
			continue
		}
		whole.add("", s)
		mention(s.rec.self)
		mention(s.rec.advertised)
		s.rec.eachRef(mention)
		for _, n := range s.line.Names {
			i := slices.IndexFunc(columns, func(c *nameColumn) bool { return c.Place == n.Place })
			if i < 0 && len(columns) < maxPlaces {
				i, columns = len(columns), append(columns, newColumn(n.Place))
			}
			if i >= 0 {
				columns[i].add(string(n.Text), s)
			}
		}
	}
	for _, c := range columns {
		rank := 0
		if c.namesServers(whole, members) {
			rank = rankOf(c.Source, !c.mixes, len(c.names) > 1 && !c.splits, c.numbered())
		}
		places = append(places, rankedPlace{c.Place, rank})
	}
	return places
}

// rankOf orders places by whether each name has one server, whether the names vary, their source, and their digits.
func rankOf(source envelope.Source, unmixed, varies, numbered bool) int {
	rank := 1 + 2*int(envelope.Spare-source)
	if unmixed {
		rank += 200
	}
	if varies && source < envelope.Path { // rotation gives one server several files
		rank += 100
	}
	if numbered {
		rank++
	}
	return rank
}

// host returns the name of a line's server. Its text is empty if the line has none.
func (p hostPlaces) host(names []envelope.Name) (best envelope.Name) {
	bestRank := 0
	for _, n := range names {
		rank := 0
		if i := slices.IndexFunc(p, func(r rankedPlace) bool { return r.Place == n.Place }); i >= 0 {
			rank = p[i].rank
		} else if n.Place.Source <= envelope.Container { // the form has changed since the sample
			rank = rankOf(n.Place.Source, false, false, false)
		}
		if rank > bestRank {
			best, bestRank = n, rank
		}
	}
	return best
}

// areExplicit reports whether the form of the lines says that a name is a server's. A word or a container can be a program's.
func (p hostPlaces) areExplicit() bool {
	return slices.ContainsFunc(p, func(r rankedPlace) bool {
		return r.rank > 0 && (r.Source <= envelope.Host || r.Source == envelope.Path || r.Source == envelope.Heading)
	})
}
