package join

import (
	"math"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// factsEvery is how often the counts of the servers are updated, in the time of the run.
const factsEvery = sm.Time(5 * time.Second)

// joinFacts records what the join has found out, so that a merged recording keeps it. replay.JoinReader reads it.
type joinFacts struct {
	source  Source
	buffer  *sm.Buffer
	join    *sm.Machine
	servers map[string]*serverFacts
	warned  map[string]bool
	at      sm.Time // of the last update
}

type serverFacts struct {
	machine *sm.Machine
	said    Server
}

// newFacts records the first events of a run.
func newFacts(buffer *sm.Buffer, source Source) *joinFacts {
	f := &joinFacts{source: source, buffer: buffer, servers: map[string]*serverFacts{}, warned: map[string]bool{}}
	f.join = buffer.Born(catalog.Join, 0, 0, "", "")
	f.join.AttrText(catalog.AttrStart, source.Start().UTC().Format(time.RFC3339Nano))
	source.Unjoined().Note(f.join)
	f.update(0)
	return f
}

// hasFiles reports whether the events so far name a file of a server.
func (f *joinFacts) hasFiles(node string) bool {
	s := f.servers[node]
	return s != nil && len(s.said.Files) > 0
}

// update records what has changed.
func (f *joinFacts) update(now sm.Time) {
	f.at = now
	for _, s := range f.source.Servers() {
		if f.servers[s.Node] == nil {
			state := catalog.ServerRecorded
			if len(s.Files) == 0 {
				state = catalog.ServerMentioned
			}
			f.servers[s.Node] = &serverFacts{machine: f.buffer.BornOf(f.join, catalog.Joins, catalog.JoinedServer, state, 0, s.Node, "")}
		}
		f.servers[s.Node].update(s)
	}
	for _, warning := range f.source.Warnings() {
		if !f.warned[warning] {
			f.warned[warning] = true
			f.join.AttrText(catalog.AttrWarning, warning)
		}
	}
}

func (f *serverFacts) update(s Server) {
	m, was := f.machine, f.said
	f.said = s
	if len(s.Files) > 0 && m.State() == catalog.ServerMentioned {
		m.Move(catalog.ServerRecorded)
	}
	text := func(key, now, before string) {
		if now != before {
			m.AttrText(key, now)
		}
	}
	number := func(key string, now, before int64) {
		if now != before {
			m.Attr(key, now)
		}
	}
	text(catalog.AttrID, string(s.ID), string(was.ID))
	text(catalog.AttrAddress, s.Address, was.Address)
	for _, path := range s.Files {
		if !slices.Contains(was.Files, path) {
			m.AttrText(catalog.AttrFile, human.Clean(path))
		}
	}
	text(catalog.AttrClockOf, s.ClockOf, was.ClockOf)
	number(catalog.AttrAhead, int64(s.Ahead), int64(was.Ahead))
	number(catalog.AttrDrift, int64(math.Round(1000*s.Drift)), int64(math.Round(1000*was.Drift)))
	number(catalog.AttrMargin, int64(s.Margin), int64(was.Margin))
	number(catalog.AttrReceived, int64(s.Received), int64(was.Received))
	number(catalog.AttrUnlinked, int64(s.Unlinked), int64(was.Unlinked))
	number(catalog.AttrLost, int64(s.Lost), int64(was.Lost))
	number(catalog.AttrNoticesPauses, flag(s.NoticesPauses), flag(was.NoticesPauses))
}

// flag returns the value of an attribute that is a flag.
func flag(on bool) int64 {
	if on {
		return 1
	}
	return 0
}
