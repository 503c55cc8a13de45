package derive

import (
	"slices"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog"
)

// storyStep is a line or the beginning of a gap, with what only later lines tell about it.
type storyStep struct {
	*serverlog.Event                // of a gap, only At and Server
	gap              *serverlog.Gap // nil for a line
	findings         []int          // that the line shows

	lastFailure bool // it is a failure to reach a peer, and no other one follows soon
	interrupted bool // it counts failures between which the peer may have answered
}

// The causes of the gaps that only a run has. They last until the next line that shows a role.
const (
	logEnds    serverlog.GapCause = "end"   // after a server's last line
	leadEnds   serverlog.GapCause = "lead"  // the story's Leadership no longer names it
	levelLacks serverlog.GapCause = "level" // its log would not show the next change of its role
	infoEnds   serverlog.GapCause = "info"  // it may have restarted with a level that hides its start
)

// stepsOf returns the lines and the gaps of a story, by time.
func stepsOf(story *serverlog.Story) []storyStep {
	steps := linesOf(story)
	for _, s := range story.Servers {
		gaps := slices.DeleteFunc(slices.Clone(s.Gaps), func(g serverlog.Gap) bool { return !g.From.Before(g.To) })
		if s.HasLog() {
			gaps = append(gaps, serverlog.Gap{From: s.Last, Why: logEnds})
		}
		for _, g := range slices.Concat(gaps, leadGaps(&s), levelGaps(&s, story.Events), hiddenStartGaps(&s, story.Events)) {
			steps = append(steps, storyStep{Event: &serverlog.Event{At: g.From, Server: s.Name}, gap: &g})
		}
	}
	slices.SortStableFunc(steps, func(a, b storyStep) int { return a.At.Compare(b.At) }) // a gap stays after the lines of its time
	markInterrupted(steps)
	lookAhead(steps)
	return steps
}

// leadGaps returns the times at which a server ceases to lead.
func leadGaps(s *serverlog.Server) (gaps []serverlog.Gap) {
	for i := 1; i < len(s.Leadership); i++ {
		if !s.Leadership[i-1 : i].Has(s.Name) {
			continue
		}

		end := s.Leadership[i].From
		if around := s.Leadership.During(end, end); !around[len(around)-1:].Has(s.Name) {
			gaps = append(gaps, serverlog.Gap{From: end, Why: leadEnds})
		}
	}
	return gaps
}

// levelGaps returns the lines of a log without INFO after which no line confirms a follower or a candidate.
func levelGaps(s *serverlog.Server, lines []*serverlog.Event) (gaps []serverlog.Gap) {
	if !s.HasLog() {
		return nil
	}

	next := &serverlog.Event{At: s.Last}
	for _, e := range slices.Backward(lines) {
		if e.Server == s.Name && s.ShowsAt(e.At).Info && !s.ShowsAt(e.At.Add(1)).Info {
			gaps = append(gaps, serverlog.Gap{From: e.At, Why: levelLacks})
		}
		if e.Server != s.Name || !e.ProvesRole() {
			continue
		}

		isConfirmed := e.Kind == serverlog.NowFollows || next.Kind == serverlog.ElectionTimeout || next.At.Equal(e.At)
		wouldShow := s.ShowsAt(e.At).Info && s.ShowsAt(next.At.Add(-1)).Info
		if !isConfirmed && !wouldShow && e.Role != serverlog.Leader {
			gaps = append(gaps, serverlog.Gap{From: e.At, Why: levelLacks})
		}
		next = e
	}
	return gaps
}

// hiddenStartGaps returns the lines after which a server is quiet, where its log need not show a restart.
func hiddenStartGaps(s *serverlog.Server, lines []*serverlog.Event) (gaps []serverlog.Gap) {
	next := s.Last
	for _, e := range slices.Backward(lines) {
		if !s.MayHideStart(next) {
			break
		}
		if e.Server != s.Name {
			continue
		}

		if next.After(e.Until) && e.Role != serverlog.Leader {
			gaps = append(gaps, serverlog.Gap{From: e.Until, Why: infoEnds})
		}
		next = e.At
	}
	return gaps
}

// linesOf returns the lines of a story. It adds those of its findings that were thinned out.
func linesOf(story *serverlog.Story) []storyStep {
	type place struct {
		file         string
		number       int
		server, text string // one line of JSON can have many records
		at           int64
	}
	placeOf := func(e *serverlog.Event) place {
		return place{e.Line.File, e.Line.Number, e.Server, e.Line.Text, e.At.UnixNano()}
	}
	shows := map[place][]int{}
	for i, f := range story.Findings {
		for _, e := range f.Events {
			if at := placeOf(&e); !slices.Contains(shows[at], i) {
				shows[at] = append(shows[at], i)
			}
		}
	}
	steps := make([]storyStep, 0, len(story.Events)+len(shows))
	add := func(e *serverlog.Event) {
		steps = append(steps, storyStep{Event: e, findings: shows[placeOf(e)]})
		delete(shows, placeOf(e))
	}
	for _, e := range story.Events {
		add(e)
	}
	for _, f := range story.Findings {
		for i := range f.Events {
			if e := &f.Events[i]; shows[placeOf(e)] != nil {
				add(e)
			}
		}
	}
	return steps
}

// markInterrupted finds the thinned failures that overlap with an answer.
func markInterrupted(steps []storyStep) {
	answers := map[[2]string][]*serverlog.Event{}
	for _, st := range steps {
		if link := [2]string{st.Server, st.Peer}; st.IsAnswer() {
			answers[link] = append(answers[link], st.Event)
		}
	}
	for i, st := range steps {
		steps[i].interrupted = st.Thinned && st.IsFailure() && slices.ContainsFunc(answers[[2]string{st.Server, st.Peer}], func(e *serverlog.Event) bool {
			return !e.Until.Before(st.At) && !e.At.After(st.Until)
		})
	}
}

// retryMax is how far apart two failures can be and still share a silence. Its end does not claim that the peer has answered.
const retryMax = 30 * time.Second

// lookAhead tells each step what follows it.
func lookAhead(steps []storyStep) {
	failsAgain := map[[2]string]time.Time{}
	for i := len(steps) - 1; i >= 0; i-- {
		st := &steps[i]
		switch link := [2]string{st.Server, st.Peer}; {
		case st.IsFailure():
			again, ok := failsAgain[link]
			st.lastFailure, failsAgain[link] = !ok || again.Sub(failsUntil(st)) > retryMax, st.At
		case st.IsAnswer():
			delete(failsAgain, link)
		}
	}
}
