package scenario

import (
	"context"
	"fmt"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/replay/notes"
	"raftscope/replay/window"
)

// ShareLine returns the line for a journal, with the notes up to its moment. It runs the journal, because a run does not say which commands
// were interrupted. It fails like engine.Resume. It also fails if the commands read files, or if the run
// is too long for a line.
func ShareLine(ctx context.Context, j *engine.Journal, opt engine.SessionOptions, noted ...notes.Note) (string, error) {
	past := j.Past()
	if files := j.Files(); len(files) > 0 {
		return "", fmt.Errorf("the run reads the file %s, which does not fit into a line. Send the recording instead", human.Clip(files[0], 200))
	}
	if past.Events() > eventsMax {
		return "", fmt.Errorf("the run has more than %d events, too many for a line. Send the recording instead", eventsMax)
	}
	results, err := j.Rerun(ctx, opt)
	if err != nil {
		return "", err
	}
	s := &SharedRun{Cluster: j.Cluster, Notes: notes.List(noted).Until(notes.MomentOf(past))}
	for _, line := range results {
		var at interruptPoint
		if line.Interrupted {
			at = interruptPoint{line.End.At - line.Start.At, line.End.Events - line.Start.Events}
		}
		s.add(line.Command, at)
	}
	digest, err := window.Digest(ctx, past)
	if err != nil {
		return "", err
	}
	word := packedToken{text: s.text(), events: uint64(past.Events()), digest: uint32(digest)}.word()
	if len(word) > lineMax {
		return "", fmt.Errorf("the line would have %d characters, expected at most %d. Send the recording instead", len(word), lineMax)
	}
	if _, err := ParseShareLine(word); err != nil { // the sender should see this error, not the receiver
		return "", fmt.Errorf("%w. Send the recording instead", err)
	}
	return word, nil
}
