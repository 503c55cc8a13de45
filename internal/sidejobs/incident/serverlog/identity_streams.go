package serverlog

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// maxLogs is how many servers can have a log.
const maxLogs = 64

// serverBuilder is a Server while the story is put together.
type serverBuilder struct {
	Server
	streams   []*logStream
	records   []*lineRecord
	given     string   // the name that the user gave it
	ids       []string // oldest first
	addresses []string
	mentions  map[serverRef]*serverBuilder // whom its lines refer to

	// See serverSurvey.
	product      knownProduct
	lacksInfo    bool
	begins, ends time.Time // by its own clock
	runsUntil    time.Time // the same; zero unless its log ends with lines about other things
}

// splitMixedStreams returns the streams, with those split that have the lines of several servers but no hosts.
func (r *storyReader) splitMixedStreams() (all []*logStream) {
	hosts := hostsOf(r.streams)
	for _, s := range r.streams {
		ids, addresses := selves(s.records)
		if named := hosts[s.file]; s.host == "" && ids == nil && addresses == nil && len(named) > 0 && s.process.seen {
			if len(named) > 1 {
				s.unread = UnreadWriter
				continue
			}
			s.host = named[0]
		}
		if len(ids) <= 1 && len(addresses) <= 1 {
			all = append(all, s)
			continue
		}
		var parts []*logStream
		for _, run := range splitAtTimeJumps(s.records) {
			if parts = append(parts, s.only(run).byWriter()...); len(parts) > maxLogs {
				parts, s.unread = parts[:maxLogs], UnreadLimit
				break
			}
		}
		for _, part := range parts {
			part.part = len(parts) > 1
		}
		all = append(all, parts...)
	}
	return all
}

// hostsOf returns the hosts that each file names.
func hostsOf(streams []*logStream) map[*logFile][]string {
	hosts := map[*logFile][]string{}
	for _, s := range streams {
		if s.host != "" {
			hosts[s.file] = addNew(hosts[s.file], s.host)
		}
	}
	return hosts
}

// selves returns the IDs and the addresses that lines give as their server's own, the newest last.
func selves(records []*lineRecord) (ids, addresses []string) {
	add := func(all []string, one string) []string {
		if one == "" || len(all) > maxLogs {
			return all
		}
		return append(slices.DeleteFunc(all, func(s string) bool { return s == one }), one)
	}
	for _, rec := range records {
		ids, addresses = add(ids, rec.self.id), add(addresses, rec.self.address)
	}
	return ids, addresses
}

// splitAtTimeJumps cuts records where the time goes back, as it does between files that were concatenated.
func splitAtTimeJumps(records []*lineRecord) (all [][]*lineRecord) {
	start := 0
	for i := 1; i < len(records); i++ {
		if records[i-1].At.Sub(records[i].At) > time.Second && records[i-1].Count == 1 && records[i].Count == 1 {
			all, start = append(all, records[start:i]), i
		}
	}
	return append(all, records[start:])
}

// interleaved reports whether a server's own address or ID changes without a restart.
func interleaved(records []*lineRecord) bool {
	var self serverRef
	changes := func(old *string, now string) bool {
		was := *old
		if now != "" {
			*old = now
		}
		return was != "" && was != *old
	}
	for i, rec := range records {
		if i > 0 && rec.life != records[i-1].life {
			self = serverRef{}
		}
		if changes(&self.id, rec.self.id) || changes(&self.address, rec.self.address) {
			return true
		}
	}
	return false
}

// only returns the part of a stream that has some neighboring records.
func (s *logStream) only(records []*lineRecord) *logStream {
	part := *s
	part.records, part.places = records, placesOf(records)
	return &part
}

// byWriter cuts a run into the parts of its servers. Lines that any of them may have written belong to none.
// Between two pastes with prose between them, the server can change.
func (s *logStream) byWriter() (parts []*logStream) {
	run := s.records
	if !interleaved(run) {
		return []*logStream{s}
	}
	s.origin.unread = UnreadWriter
	rest, start := *s, 0
	rest.records = nil
	for i := 1; i <= len(run); i++ {
		if i < len(run) && (run[i].paste == run[i-1].paste || isForeign(run[i].Kind)) {
			continue
		}
		paste := run[start:i:i]
		if ids, addresses := selves(paste); (ids != nil || addresses != nil) && !interleaved(paste) && len(parts) < maxLogs/2 {
			parts, rest.except = append(parts, s.only(paste)), append(rest.except, placesOf(paste))
		} else {
			rest.records = append(rest.records, paste...)
		}
		start = i
	}
	return append(parts, rest.bySelf()...)
}

// bySelf returns a part for each address that lines give as their server's own.
func (s *logStream) bySelf() (parts []*logStream) {
	_, addresses := selves(s.records)
	for _, address := range addresses {
		part := *s
		part.address = address
		part.records = slices.DeleteFunc(slices.Clone(s.records), func(rec *lineRecord) bool { return !part.has(rec) })
		parts = append(parts, &part)
	}
	return parts
}

// identifiedStream is a stream, with what tells which server wrote it.
type identifiedStream struct {
	*logStream
	given          string
	stem           string // its file's path without what rotation adds
	ids, addresses []string
	first, last    time.Time
	hasOwnHost     bool // its host is no word that the logs of other servers can have too
}

// group puts the streams of each server together.
func (r *storyReader) group(streams []*logStream) (all []*serverBuilder) {
	var groups [][]identifiedStream
	for _, s := range r.sources(streams) {
		i := slices.IndexFunc(groups, func(g []identifiedStream) bool {
			return slices.ContainsFunc(g, s.sameServer) && !slices.ContainsFunc(g, s.otherServer)
		})
		switch {
		case i >= 0:
			groups[i] = append(groups[i], s)
		case len(groups) < maxLogs:
			groups = append(groups, []identifiedStream{s})
		default:
			s.origin.unread = UnreadLimit
		}
	}
	for _, g := range groups {
		all = append(all, merge(g))
	}
	return withoutBystanders(all)
}

// sources describes the streams, and sorts them by time.
func (r *storyReader) sources(streams []*logStream) (all []identifiedStream) {
	hosts := hostsOf(streams)
	for _, f := range r.files {
		if f.name != "" && len(hosts[f]) > 1 {
			r.note("%s has the lines of %s, so the name that you gave it is not used.", f.Path, human.Count(len(hosts[f]), "host"))
		}
	}
	for _, s := range streams {
		if jumps := len(splitAtTimeJumps(s.records)) - 1; jumps > 0 {
			times := human.Times(jumps)
			if s.sampled {
				times = "at least " + times
			}
			r.note("In %s, the time goes back %s. Its lines are sorted by time.", s.file.Path, times)
		}
		sortByTime(s.records)
		src := identifiedStream{logStream: s, stem: stemOf(s.file.Path)}
		if !s.part && len(hosts[s.file]) <= 1 {
			src.given = s.file.name
		}
		src.ids, src.addresses = selves(s.records)
		src.addAdvertised()
		src.hasOwnHost = !strings.HasPrefix(s.host, "localhost") && (s.file.places.areExplicit() || len(hosts[s.file]) > 1 || hasDigit(s.host))
		src.first, src.last = span(s.records)
		all = append(all, src)
	}
	slices.SortStableFunc(all, func(a, b identifiedStream) int { return a.first.Compare(b.first) })
	return all
}

// addAdvertised adds what the application says of itself. Servers on different hosts can have the same loopback address.
func (a *identifiedStream) addAdvertised() {
	for _, rec := range a.records {
		if id := rec.advertised.id; id != "" {
			a.ids = addNew(a.ids, id)
		}
		if address := rec.advertised.address; address != "" && !isLoopback(address) {
			a.addresses = addNew(a.addresses, address)
		}
	}
}

// rotation matches what follows the name of a log: .log.2.gz, .log-20240131, -1706659200000000000.log.
var rotation = regexp.MustCompile(`(?i)([-_.](\d{8,}|\d{4}-\d\d-\d\d[-T_.\d]*))?(\.(log|txt|jsonl?|ndjson|[ct]sv|out|err)([-_.][-_\d]+)?|\.\d{1,2})?(\.(gz|bz2|zstd?))?$`)

func stemOf(path string) string {
	dir, name := filepath.Split(path)
	return dir + strings.TrimSuffix(name, rotation.FindString(name))
}

// sameServer reports whether anything says that one server wrote both. b begins first.
func (a identifiedStream) sameServer(b identifiedStream) bool {
	arePlain := !a.part && !b.part
	haveHosts := arePlain && a.host != "" && b.host != ""
	switch {
	case a.given != "" && a.given == b.given:
		return true
	case shareAny(a.ids, b.ids) && (!arePlain || b.endsStopped()): // otherwise, one can be a clone
		return true
	case haveHosts && a.host != b.host:
		return shareAny(a.ids, b.ids) && shareAny(a.addresses, b.addresses)
	case arePlain && a.stem == b.stem && a.host == b.host:
		return true
	case arePlain && a.hasOtherIdentity(b):
		return false
	case haveHosts && (a.hasOwnHost || b.hasOwnHost):
		return true
	case shareAny(slices.DeleteFunc(slices.Clone(a.addresses), isWildcard), b.addresses):
		return true
	case shareAny(a.ids, b.ids) && !areDisjoint(a.addresses, b.addresses):
		return true
	}
	return arePlain && a.isCopyOf(b)
}

// endsStopped reports whether the last line that tells a role shows the end of the process.
func (a identifiedStream) endsStopped() bool {
	for _, rec := range slices.Backward(a.records) {
		if role := kinds[rec.Kind].leaves; role != "" {
			return role == Stopped && rec.Kind != Launched
		}
	}
	return false
}

// hasOtherIdentity reports whether the IDs tell two servers apart. One that generates its ID gets a new one when it is wiped.
func (a identifiedStream) hasOtherIdentity(b identifiedStream) bool {
	return areDisjoint(a.ids, b.ids) && (areDisjoint(a.addresses, b.addresses) || !uuid.MatchString(a.ids[0]))
}

// isCopyOf reports whether both have the same lines, and two servers cannot. Followers often log the same in the same second.
func (a identifiedStream) isCopyOf(b identifiedStream) bool {
	if a.form == envelope.NoTime || len(a.records) != len(b.records) || len(a.records) <= 2 {
		return false
	}

	leads := slices.ContainsFunc(a.records, func(rec *lineRecord) bool { return kindMeaningOf(&rec.Event).traits&(leading|replicating) != 0 })
	return (!a.whole || leads) && shared(a, b) == len(a.records)
}

// areDisjoint reports whether both have elements, and none in common.
func areDisjoint(a, b []string) bool { return len(a) > 0 && len(b) > 0 && !shareAny(a, b) }

// otherServer reports whether anything says that different servers wrote them.
func (a identifiedStream) otherServer(b identifiedStream) bool {
	switch {
	case a.given != "" && b.given != "":
		return a.given != b.given
	case a.app != "" && b.app != "" && a.app != b.app:
		return true
	case a.file == b.file && a.host == b.host && !a.part:
		return false // only some of its loggers tell the application
	case !a.first.Before(b.last) || !b.first.Before(a.last):
		return false
	}
	mayShare := (a.sampled || b.sampled) && shareAny(a.addresses, b.addresses) // in lines that the samples lack
	return areDisjoint(a.ids, b.ids) || areDisjoint(a.addresses, b.addresses) || !mayShare && shared(a, b) == 0
}

func shareAny(a, b []string) bool {
	return slices.ContainsFunc(a, func(s string) bool { return slices.Contains(b, s) })
}

// lineKey is what copies of a line have in common.
type lineKey struct {
	at   int64
	text string
}

func (r *lineRecord) key() lineKey { return lineKey{r.At.UnixMilli(), r.Line.Text} }

// shared counts the records of b that a has too.
func shared(a, b identifiedStream) (n int) {
	if a.first.After(b.last) || b.first.After(a.last) {
		return 0
	}
	has := make(map[lineKey]bool, len(a.records))
	for _, rec := range a.records {
		has[rec.key()] = true
	}
	for _, rec := range b.records {
		if has[rec.key()] {
			n++
		}
	}
	return n
}

// merge makes a server from its sources.
func merge(sources []identifiedStream) *serverBuilder {
	v := &serverBuilder{}
	from := map[*lineRecord]*logStream{}
	for _, s := range sources {
		for _, rec := range s.records {
			v.records, from[rec] = append(v.records, rec), s.logStream
		}
		if s.given != "" {
			v.given = s.given
		}
		v.streams, v.Files = append(v.streams, s.logStream), addNew(v.Files, s.file.Path)
	}
	sortByTime(v.records)
	c := newDuplicateFinder(v)
	v.records = slices.DeleteFunc(v.records, func(rec *lineRecord) bool { return c.repeats(from[rec], rec) })
	v.ids, v.addresses = selves(v.records)
	v.adoptAdvertised()
	v.survey()
	return v
}

// duplicateFinder finds the lines that several streams of a server have.
type duplicateFinder struct {
	now   int64                         // in milliseconds
	seen  map[string]*logStream         // the lines of that time
	found map[*logStream]duplicateCount // nil if there is only one stream
}

// duplicateCount is what a stream repeats.
type duplicateCount struct {
	lines int
	of    *logStream
}

func newDuplicateFinder(v *serverBuilder) (c duplicateFinder) {
	if len(v.streams) > 1 {
		c.found = map[*logStream]duplicateCount{}
	}
	return c
}

// repeats reports whether another stream had a record. It must get them by time.
func (c *duplicateFinder) repeats(s *logStream, rec *lineRecord) bool {
	const few, most = 8, 1 << 14 // lines in one millisecond
	if c.found == nil {
		return false
	}
	switch now := rec.At.UnixMilli(); {
	case c.seen == nil, now != c.now && len(c.seen) > few, len(c.seen) > most:
		c.now, c.seen = now, map[string]*logStream{}
	case now != c.now:
		c.now = now
		clear(c.seen)
	}
	if other := c.seen[rec.Line.Text]; other != nil && other != s {
		c.found[s] = duplicateCount{c.found[s].lines + rec.Count, other}
		return true
	}
	c.seen[rec.Line.Text] = s
	return false
}

func (r *storyReader) noteCopies(streams []*logStream, c duplicateFinder) {
	for _, s := range streams {
		if found, ok := c.found[s]; ok {
			r.note("%s repeats %s of %s. Each line counts once.", s.file.Path, human.Count(found.lines, "line"), found.of.file.Path)
		}
	}
}

// app returns the application that wrote the server's log, if its lines tell.
func (v *serverBuilder) app() string {
	for _, s := range v.streams {
		if s.app != "" {
			return s.app
		}
	}
	return ""
}

// ranRaft reports whether the server's log has a line of raft's, and not only alarms.
func (v *serverBuilder) ranRaft() bool {
	return slices.ContainsFunc(v.streams, func(s *logStream) bool { return s.process.seen })
}

// timed reports whether the server's lines have times. Next to raft's lines, a file with only a panic needs none.
func (v *serverBuilder) timed() bool {
	return !slices.ContainsFunc(v.streams, func(s *logStream) bool { return s.form == envelope.NoTime && s.process.seen == v.ranRaft() })
}
