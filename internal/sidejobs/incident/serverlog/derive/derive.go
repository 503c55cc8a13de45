package derive

import (
	"cmp"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Timeline returns the run that a story shows. It needs about as much memory as the story. It only fails with replay.ErrFull.
func Timeline(story *serverlog.Story) (*replay.Timeline, error) {
	steps := stepsOf(story)
	b := &runBuilder{run: replay.NewTimeline(), servers: map[string]*serverState{}, files: shortNames(steps)}
	if err := b.run.AddKinds(catalog.DerivedSpecs()); err != nil {
		return nil, err
	}
	b.begin(story, steps)
	for i := range steps {
		if s := b.servers[steps[i].Server]; s != nil {
			b.step(s, &steps[i])
		}
	}
	return b.run, b.close()
}

// runBuilder turns the steps of a story into events.
type runBuilder struct {
	eventWriter
	start    time.Time
	files    map[string]string // the short name of each path
	servers  map[string]*serverState
	order    []*serverState // by name
	findings []findingMachine
	silences []*unreachedPeer // those that last
}

// serversMax is how many servers a run can have. The story itself takes the place of one.
const serversMax = replay.NodesMax - 1

// begin writes the first instant: the story, its servers, and the findings without lines.
func (b *runBuilder) begin(story *serverlog.Story, steps []storyStep) {
	if len(steps) > 0 {
		b.start = steps[0].At
	}
	root := b.create(catalog.LoggedStory, "", 0, "", "")
	b.text(root, catalog.AttrStart, b.start.In(cmp.Or(story.Zone, time.UTC)).Format(time.RFC3339Nano))
	if story.NoDate {
		b.number(root, catalog.AttrNoYear, 2) // see replay.Timeline.Calendar
	} else {
		b.flag(root, catalog.AttrNoYear, story.NoYear)
	}
	b.flag(root, catalog.AttrSeconds, !slices.ContainsFunc(steps, func(s storyStep) bool { return s.At.Nanosecond() != 0 }))
	if page := story.Page(); page != nil {
		for _, a := range page.Attrs() {
			b.text(root, a.Key, a.Text)
		}
	}
	for _, note := range story.Notes {
		b.add(sm.Event{Type: sm.Note, Text: note})
	}
	servers := story.Servers
	if more := len(servers) - serversMax; more > 0 {
		servers = slices.Clone(servers)
		slices.SortStableFunc(servers, func(a, b serverlog.Server) int { return min(1, len(b.Files)) - min(1, len(a.Files)) })
		servers = servers[:serversMax]
		b.add(sm.Event{Type: sm.Note, Text: "There are too many servers, so " + strconv.Itoa(more) + " of them are left out."})
	}
	for i := range servers {
		b.addServer(&servers[i])
	}
	b.addFindings(story.Findings, steps)
}

// timeMax keeps the times of hostile lines from overflowing. It is 146 years.
const timeMax = 1 << 62

// since returns a time of the story as a time of the run.
func (b *runBuilder) since(t time.Time) sm.Time { return sm.Time(max(0, min(t.Sub(b.start), timeMax))) }

// gapWords says why a server's role is unknown.
var gapWords = map[serverlog.GapCause]string{
	logEnds:              "has no more lines from raft, so its role is unknown",
	leadEnds:             "is no longer known to lead, so its role is unknown",
	levelLacks:           "logs no INFO lines of raft, so its role is unknown",
	infoEnds:             "logs no more INFO lines of raft, so its role is unknown",
	serverlog.GapRestart: "stops at some time before its next start, so its role is unknown",
	serverlog.GapThinned: "has too many lines to show them all, so its role is not shown",
	serverlog.GapMissing: "has lines missing here, so its role is unknown",
}

// step writes the instant of a line, or of the beginning of a gap.
func (b *runBuilder) step(s *serverState, st *storyStep) {
	if st.gap != nil {
		if st.gap.Why == leadEnds && s.machine.state != catalog.ServerLeader {
			return
		}
		if st.gap.To.After(s.blindUntil) {
			s.blindUntil = st.gap.To
		}
		b.forgetRole(s, st.At, gapWords[st.gap.Why])
		return
	}
	line := b.line(s, st)
	for _, i := range st.findings {
		b.show(&b.findings[i], line)
	}
	b.followSilences(s, st, line)
	b.followRole(s, st, line)
}

// line begins the instant of a line.
func (b *runBuilder) line(s *serverState, st *storyStep) machineRef {
	b.advance(b.since(st.At))
	s.source = b.files[st.Line.File] + ":" + strconv.Itoa(st.Line.Number)
	m := b.create(catalog.LoggedLine, s.Name, b.weight(s, st.Event), s.source, catalog.Line{Server: s.Name, Sentence: st.Sentence()}.String())
	b.add(sm.Event{Type: sm.Log, Node: s.Name, Key: st.Line.Level, Text: st.Line.Text})
	if st.Count > 1 {
		b.number(m, catalog.AttrRepeats, int64(st.Count))
		b.number(m, catalog.AttrUntil, int64(b.since(st.Until)))
	}
	return m
}

// weight returns how much a line matters, as a state of catalog.LoggedLine.
func (b *runBuilder) weight(s *serverState, e *serverlog.Event) sm.State {
	switch e.Kind {
	case serverlog.Panicked, serverlog.Died, serverlog.StartFailed, serverlog.DiskFailed, serverlog.SnapshotFailed, serverlog.Truncated:
		return catalog.LineProblem
	case serverlog.SteppedDown:
		if e.Reason == serverlog.NoQuorum {
			return catalog.LineProblem
		}
		return catalog.LineNotable
	case serverlog.Started, serverlog.Recovered, serverlog.BecameLeader, serverlog.Transferring, serverlog.HeartbeatTimeout,
		serverlog.PeerNewerTerm, serverlog.Reconfigured, serverlog.InstalledSnapshot, serverlog.UserRestored, serverlog.AppError,
		serverlog.Launched, serverlog.ShuttingDown, serverlog.ShutDown, serverlog.Sealed, serverlog.Unsealed,
		serverlog.NowLeads, serverlog.NoLongerLeads, serverlog.HandsOver, serverlog.LoadedBackup:
		return catalog.LineNotable
	}
	if e.IsFailure() && b.silenceOf(s, e.Peer) == nil {
		return catalog.LineNotable
	}
	return catalog.LineRoutine
}

// shortNames returns the shortest end of each path that tells all files apart: "consul.log", or "server-1/consul.log".
func shortNames(steps []storyStep) map[string]string {
	names := map[string]string{}
	for _, st := range steps {
		names[st.Line.File] = st.Line.File
	}
	for depth, more := 1, true; more; depth++ {
		more = false
		taken := map[string]bool{}
		for path := range names {
			parts := strings.Split(filepath.ToSlash(path), "/")
			names[path] = strings.Join(parts[max(0, len(parts)-depth):], "/")
			taken[names[path]], more = true, more || depth < len(parts)
		}
		more = more && len(taken) < len(names)
	}
	return names
}
