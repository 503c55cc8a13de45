package join

import (
	"context"
	"slices"

	"raftscope/recorder/calls"
)

// survey is what the first pass over its records says about a life.
type survey struct {
	shutDown bool
}

// surveyAll reads the batches that the scans have found, and forgets lives without an intact one.
func (r *Run) surveyAll(ctx context.Context) error {
	for _, l := range r.lives {
		for _, e := range l.takeFound() {
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := r.surveyBatch(l, e); err != nil {
				return err
			}
		}
	}
	r.forget(func(l *life) bool { return len(l.batches) == 0 })
	return nil
}

// forget removes lives from the run.
func (r *Run) forget(gone func(*life) bool) {
	r.lives = slices.DeleteFunc(r.lives, gone)
	for _, s := range r.roster.all() {
		s.lives = slices.DeleteFunc(s.lives, gone)
	}
}

func (r *Run) surveyBatch(l *life, e entry) error {
	r.advance(int64(e.length))
	if len(l.batches) > 0 && e.number <= l.last().number {
		return nil
	}
	b, err := r.reader.batch(&e)
	if isBad(err) || err == nil && len(l.batches) > 0 && e.at < l.last().at {
		e.file.damage(e.offset)
		return nil
	}
	if err != nil {
		return err
	}
	r.roster.addMembers(b.State.Configuration.Members)
	for _, record := range b.Records {
		switch c := record.Call.(type) {
		case calls.Store, calls.Delete, calls.Set, calls.Apply, calls.Snapshot, calls.Restore, calls.Propose, calls.Send, calls.Receive:
			e.operations++
		case calls.Become:
			l.shutDown = c.Role == calls.Shutdown
		}
	}
	l.batches = append(l.batches, e)
	return nil
}
