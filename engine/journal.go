package engine

import (
	"context"
	"errors"
	"fmt"
	"sort"
	"sync/atomic"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/protocol"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ErrReal means that a run happened on real servers.
var ErrReal = errors.New("real servers recorded this run, and only a simulated one can run again")

// Journal has the commands that lead to a moment of a run. It is all that a branch needs: Resume
// makes the timeline and the process from it.
type Journal struct {
	Cluster grammar.Cluster
	Lines   []JournalLine

	past     replay.View // a rerun drops it, because it keeps a timeline in memory
	end      cluster.Moment
	course   *protocol.RerunCourse // nil unless a rerun runs the journal
	progress *resumeProgress
	isGuess  bool                 // the user may never act at its end, so it must not use up the standby
	inPlace  bool                 // the session appends to the run of past, and not to a branch of it
	passes   func(cluster.Moment) // is told how far a repetition is, and may delay it; may be nil
}

// resumeProgress is how far Resume has come, in virtual time. It repeats the commands, and copies the past at the same time.
type resumeProgress struct {
	end              sm.Time
	repeated, copied atomic.Int64
}

func newResumeProgress(end sm.Time) *resumeProgress {
	p := &resumeProgress{end: end}
	p.copied.Store(int64(end)) // only Resume copies
	return p
}

func (p *resumeProgress) share() float64 {
	if p == nil {
		return 0
	}
	return min(1, float64(min(p.repeated.Load(), p.copied.Load()))/float64(max(1, p.end)))
}

// repeating names the stage in which a journal runs.
const repeating = "re-executing the run"

// JournalLine is a command of a journal.
type JournalLine struct {
	Command grammar.Command
	// Start and End are where it began and ended. A run does not say which commands were
	// interrupted, but time only passes during commands. So each one ends where the next one begins.
	Start, End cluster.Moment
}

// JournalOf returns the journal up to a moment. A command cannot take effect in the middle of an
// instant, so the journal may have a few more events: see Journal.Past. JournalOf fails if events are
// missing, or if the run did not come from commands that this version knows.
func JournalOf(v replay.View) (*Journal, error) { return journalAfter(context.Background(), nil, v) }

func endOf(v replay.View) cluster.Moment { return cluster.Moment{At: v.Now(), Events: v.Events()} }

// journalAfter is JournalOf for a run whose first lines are known, including that of the cluster.
func journalAfter(ctx context.Context, lines []JournalLine, v replay.View) (*Journal, error) {
	v = momentOf(v)
	if err := Resumable(v); err != nil {
		return nil, err
	}
	from := 0
	if len(lines) > 0 {
		from = lines[len(lines)-1].Start.Events + 1
	}
	waits := map[string]grammar.Command{} // a running clock adds the same few, many times a second
	for _, e := range window.Commands(v, from) {
		if grammar.IsExpiry(e.Text) {
			continue
		}
		c, err := commandOnce(ctx, v.Timeline(), e, waits)
		if err != nil {
			return nil, err
		}
		start := cluster.Moment{At: e.At, Events: e.Event}
		if n := len(lines); n > 0 {
			lines[n-1].End = start
		}
		lines = append(lines, JournalLine{Command: c, Start: start})
	}
	lines[len(lines)-1].End = endOf(v)
	c, ok := lines[0].Command.(grammar.Cluster)
	if !ok {
		return nil, errors.New("the run does not begin with the command cluster")
	}
	return &Journal{Cluster: c, Lines: lines[1:], past: v, end: endOf(v), progress: newResumeProgress(v.Now())}, nil
}

// commandOnce is commandOf, but an unknown command is an error. It keeps the waits that it has parsed, by their texts.
func commandOnce(ctx context.Context, t *replay.Timeline, e window.CommandEvent, waits map[string]grammar.Command) (grammar.Command, error) {
	if c := waits[e.Text]; c != nil {
		return c, nil
	}

	c, err := commandOf(ctx, t, e)
	switch {
	case err != nil:
		return nil, err
	case c == nil:
		return nil, fmt.Errorf("event %d is an unknown command, %q", e.Event+1, human.Clip(e.Text, 60))
	case grammar.ClassOf(e.Text) == grammar.WaitClass:
		waits[e.Text] = c
	}
	return c, nil
}

// momentOf returns the first moment from v on at which a command can take effect: the end of the
// instant, or the next command in it. That is before a kill.
func momentOf(v replay.View) replay.View {
	t := v.Timeline()
	if v.Events() == t.Events() {
		return withoutKill(v)
	}
	n := max(1, v.Events())
	for end := t.EndOfInstant(n - 1); n < end && !t.IsGiven(n); {
		n++
	}
	now := max(v.Now(), t.At(n).Now())
	// An instant ends with the command that leaves it. That one belongs to the old future.
	if t.CommandAt(n-1).Class == grammar.WaitClass && t.Event(n-1).At == now && t.At(n+1).Now() > now {
		n--
	}
	return withoutKill(t.At(n).Later(now))
}

// Resumable says why a run has no journal up to a moment, or returns nil. It is fast, because it does
// not read the commands.
func Resumable(v replay.View) error {
	first := v.Timeline().FirstEvent()
	if v.Events() < first {
		v = v.Timeline().At(first)
	}
	v = momentOf(v)
	intact := first + sort.Search(v.Events()-first, func(i int) bool { return v.Timeline().At(first+i+1).Missing() > 0 })
	switch {
	case v.Events() == 0:
		return errors.New("the run has no events")
	case v.Timeline().Joined():
		return ErrReal
	case v.Timeline().WallClock():
		return ErrWallClock
	case first > 0 && v.Timeline().At(first).Missing() > 0:
		return fmt.Errorf("events are missing before event %d, expected a moment before them", v.Timeline().At(first).Seq())
	case intact == 0:
		return errors.New("the first events of the run are missing")
	case intact < v.Events():
		return fmt.Errorf("events are missing after event %d, expected a moment before that", intact)
	case len(v.Commands()) == 0:
		return errors.New("the run has no commands, expected one of raftscope's own cluster")
	}
	return lacksApp(v)
}

// Past returns the run that the journal gives.
func (j *Journal) Past() replay.View { return j.past }

// FirstLeader returns the node that led first. It returns "" if none did, or if the run cannot be read.
func (j *Journal) FirstLeader(ctx context.Context) (leader string) {
	window.Scan(ctx, j.past, func(p window.Part) error {
		for n := p.From + 1; n <= p.Events(); n++ {
			leader = p.Timeline().At(n).NewestLeader()
			if leader != "" {
				return window.ErrEnough
			}
		}
		return nil
	})
	return leader
}

// Files returns the paths of the files that its commands read.
func (j *Journal) Files() []string {
	all := make([]grammar.Command, len(j.Lines))
	for i, line := range j.Lines {
		all[i] = line.Command
	}
	return grammar.FilesRead(all)
}

// commandOf returns the command of an event in the run of a timeline, or nil if this version does not know it. The event's text
// leaves out some facts: see grammar.EventText. It fails like window.Events.
func commandOf(ctx context.Context, t *replay.Timeline, e window.CommandEvent) (_ grammar.Command, err error) {
	switch c := grammar.Recorded(e.Text).(type) {
	case grammar.Stop:
		c.Abrupt, err = isAbrupt(ctx, t, e.Event)
		return c, err
	case grammar.Cluster:
		if live := window.RunOf(t).Cluster(); live != nil { // it may have come from a share token
			c.Compat, c.SendReads = live.Compat, live.SendReads
		}
		return c, nil
	default:
		return c, nil
	}
}

// isAbrupt reports whether the stop of an event was abrupt. One that was refused counts as abrupt, and is refused again.
func isAbrupt(ctx context.Context, t *replay.Timeline, at int) (bool, error) {
	run := window.NewCursor(ctx, t)
	defer run.Close()
	for i := at + 1; i < t.Events() && run.Err() == nil && run.Event(i).Type != sm.Command; i++ {
		if e := run.Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrStopping {
			return false, nil
		}
	}
	return true, run.Err()
}
