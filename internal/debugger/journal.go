package debugger

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Journal is a branch as a file stores it: its commands, and a digest in place of its events. Package replay/save describes the text.
type Journal struct {
	cluster grammar.Cluster
	lines   []engine.JournalLine // without Start
	events  int
	digest  sm.Digest
}

// journalText returns the journal of a run as text, or nil if the run cannot be repeated.
func journalText(run replay.View) []byte {
	j, err := engine.JournalOf(run)
	if err != nil {
		return nil
	}
	digest, err := window.Digest(context.Background(), j.Past())
	if err != nil {
		return nil
	}
	text := fmt.Appendf(nil, "%d %d %s\n", j.Past().Events(), int64(digest), j.Cluster)
	for _, line := range j.Lines {
		text = fmt.Appendf(text, "%d %d %s\n", line.End.Events, int64(line.End.At), line.Command)
	}
	return text
}

// journalLinesMax bounds the memory for a parsed journal. A cockpit that runs in real time for a day stays below it.
const journalLinesMax = 4_000_000

// ParseJournal reads the text of a journal. It runs nothing.
func ParseJournal(text []byte) (j *Journal, err error) {
	if len(text) == 0 {
		return nil, errors.New("the file has no intact commands for it")
	}
	if bytes.Count(text, []byte("\n")) > journalLinesMax {
		return nil, fmt.Errorf("it has more than %d commands", journalLinesMax)
	}
	for line := range strings.Lines(string(text)) {
		first, rest, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		second, command, _ := strings.Cut(rest, " ")
		events, badEvents := strconv.ParseUint(first, 10, 31)
		number, badNumber := strconv.ParseInt(second, 10, 64)
		cmd := grammar.Recorded(command)
		cluster, isCluster := cmd.(grammar.Cluster)
		switch {
		case badEvents != nil || badNumber != nil || cmd == nil || isCluster != (j == nil) || cluster.Wall:
			return nil, fmt.Errorf("it has the unknown command %q", human.Clip(command, 60))
		case isCluster:
			j = &Journal{cluster: cluster, events: int(events), digest: sm.Digest(number)}
		default:
			j.lines = append(j.lines, engine.JournalLine{Command: cmd, End: engine.Moment{At: sm.Time(number), Events: int(events)}})
		}
	}
	return j, nil
}

// Files returns the paths of the files that its commands read.
func (j *Journal) Files() []string { return (&engine.Journal{Lines: j.lines}).Files() }

// Restore runs a journal, and returns its cluster. It fails with engine.ErrDiverged if the events differ from the saved ones.
func (p *Pool) Restore(ctx context.Context, j *Journal, number int) (replay.View, Process, error) {
	opt := p.SessionOptions()
	opt.Reads = j.Files()
	for range engine.TriesMax {
		s, err := engine.Start(j.cluster, opt)
		if err != nil {
			return replay.View{}, nil, err
		}
		err = j.run(ctx, s)
		t := s.Timeline()
		digest, unread := window.Digest(ctx, t.At(j.events))
		if ctx.Err() == nil && unread == nil && digest == j.digest { // even if it has died again
			c, err := p.add(s, p.recording(number))
			return t.View().Later(s.Now()), c, err
		}
		if err := errors.Join(err, cmp.Or(ctx.Err(), unread), s.Close()); err != nil {
			return replay.View{}, nil, err
		}
	}
	return replay.View{}, nil, engine.ErrDiverged
}

// run sends the commands. Some may be refused or interrupted, as they were before.
func (j *Journal) run(ctx context.Context, s *engine.Session) error {
	defer context.AfterFunc(ctx, s.Kill)()
	if n := len(j.lines); n > 0 {
		end := max(1, j.lines[n-1].End.At)
		defer progress.Show(ctx, "re-executing the run", func() float64 { return float64(s.Now()) / float64(end) })()
	}

	for _, line := range j.lines {
		err := s.DoUntil(line.Command, line.End)
		if err != nil && !errors.Is(err, engine.ErrInterrupted) && !errors.As(err, new(*engine.CommandError)) {
			return err
		}
	}
	return nil
}
