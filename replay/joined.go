package replay

import (
	"slices"
	"time"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file has the facts about a run that is joined from the recordings of real servers, see package join.

// The limits of a Join. A file can claim any number of these.
const (
	joinWarningsMax = 50
	joinFilesMax    = 1000 // of one server
	joinMarksMax    = 10
)

// Joined reports whether the run is joined from the recordings of real servers. Then its times are real, nothing in it is simulated,
// and it cannot be repeated. The first event of a run decides this.
func (t *Timeline) Joined() bool { return t.Join() != nil }

// Join returns the newest facts about a joined run, or nil for other runs. Do not change them.
func (t *Timeline) Join() *Join { return t.join.Load() }

// Join says where a joined run comes from, how exact its times are, and what is missing from it. It is also the JSON of these
// facts, in which durations are nanoseconds.
type Join struct {
	Start    time.Time      `json:"start"` // the date and time of time 0
	Servers  []JoinedServer `json:"servers"`
	Warnings []string       `json:"warnings"` // about the files; only the first 50
	Marks    []ServerMark   `json:"marks"`    // only the last 10, oldest first
}

// JoinedServer is a server of a joined run. The fields are those of join.Server.
type JoinedServer struct {
	Node     string   `json:"node"`
	ID       string   `json:"id"`
	Address  string   `json:"address"`
	Recorded bool     `json:"recorded"` // else it only appears in the recordings of others
	Files    []string `json:"files"`    // only the first 1,000

	ClockOf string        `json:"clock_of"` // empty if its clock was compared with no other
	Ahead   time.Duration `json:"ahead"`
	Drift   float64       `json:"drift"` // in parts per million
	Margin  time.Duration `json:"margin"`

	Received uint64 `json:"received"`
	Unlinked uint64 `json:"unlinked"`
	Lost     uint64 `json:"lost"`

	NoticesPauses bool `json:"notices_pauses,omitempty"`
}

// ServerMark is a remark of an application or of its recorder, such as why the flight recorder wrote a file.
type ServerMark struct {
	Seq  uint64  `json:"seq"`
	At   sm.Time `json:"at"`
	Node string  `json:"node"`
	Text string  `json:"text"`
}

// Server returns the server with a name. It returns the zero value if there is none, or if j is nil.
func (j *Join) Server(node string) JoinedServer {
	if j != nil {
		if i := slices.IndexFunc(j.Servers, func(s JoinedServer) bool { return s.Node == node }); i >= 0 {
			return j.Servers[i]
		}
	}
	return JoinedServer{}
}

// JoinReader collects a Join from the events of a run, without keeping them. The zero value is ready.
type JoinReader struct {
	join    Join
	machine sm.ID   // of kind join; zero if the run is not joined
	servers []sm.ID // the machines of join.Servers
}

// Join returns a copy of the facts so far, or nil if the run is not joined.
func (r *JoinReader) Join() *Join {
	if r.machine == 0 {
		return nil
	}
	j := r.join
	j.Servers, j.Warnings, j.Marks = append([]JoinedServer{}, j.Servers...), append([]string{}, j.Warnings...), append([]ServerMark{}, j.Marks...)
	return &j
}

// Take reads the next event. It reports whether the facts have changed.
func (r *JoinReader) Take(e *sm.Event) bool {
	j := &r.join
	switch {
	case r.machine == 0:
		if e.Type == sm.Born && e.Kind == catalog.Join.Name() {
			r.machine = e.Machine
		}
		return r.machine != 0
	case e.Type == sm.Note && e.Key == catalog.NoteMark:
		j.Marks = append(j.Marks[max(0, len(j.Marks)+1-joinMarksMax):], ServerMark{e.Seq, e.At, e.Node, e.Text})
	case e.Node != "":
		return false
	case e.Type == sm.Born && e.Kind == catalog.JoinedServer.Name() && len(r.servers) < NodesMax:
		r.servers = append(r.servers, e.Machine)
		j.Servers = append(j.Servers, JoinedServer{Node: e.Key, Files: []string{}, Recorded: e.State == catalog.ServerRecorded})
	case e.Machine == r.machine && e.Type == sm.Attributed:
		j.take(e)
	default:
		i := slices.Index(r.servers, e.Machine)
		if i < 0 {
			return false
		}
		j.Servers[i].take(e)
	}
	return true
}

func (j *Join) take(e *sm.Event) {
	switch {
	case e.Key == catalog.AttrStart:
		j.Start, _ = time.Parse(time.RFC3339Nano, e.Text)
	case e.Key == catalog.AttrWarning && len(j.Warnings) < joinWarningsMax:
		j.Warnings = append(j.Warnings, e.Text)
	}
}

func (s *JoinedServer) take(e *sm.Event) {
	if e.Type == sm.Moved {
		s.Recorded = e.State == catalog.ServerRecorded
	}
	if e.Type != sm.Attributed {
		return
	}
	count := uint64(max(0, e.Num))
	switch e.Key {
	case catalog.AttrID:
		s.ID = e.Text
	case catalog.AttrAddress:
		s.Address = e.Text
	case catalog.AttrFile:
		if len(s.Files) < joinFilesMax {
			s.Files = append(s.Files, e.Text) // earlier copies do not see the new element
		}
	case catalog.AttrClockOf:
		s.ClockOf = e.Text
	case catalog.AttrAhead:
		s.Ahead = time.Duration(e.Num)
	case catalog.AttrDrift:
		s.Drift = float64(e.Num) / 1000
	case catalog.AttrMargin:
		s.Margin = time.Duration(count)
	case catalog.AttrReceived:
		s.Received = count
	case catalog.AttrUnlinked:
		s.Unlinked = count
	case catalog.AttrLost:
		s.Lost = count
	case catalog.AttrNoticesPauses:
		s.NoticesPauses = count > 0
	}
}
