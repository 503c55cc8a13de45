package debugger

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// With repeats the current branch with other options of the cluster, as a new branch. Its commit fills in the comparison.
func (d *Debugger) With(changes string, compared *Comparison) (Task, error) {
	options, err := d.optionsWith(changes)
	if err != nil {
		return nil, fmt.Errorf("with: %w", err)
	}
	from, old, number := d.current, d.current.comparedRun(), d.nextNumber()
	typed, staysOpen := slices.Clone(from.typed), !from.empty()
	if !staysOpen { // it gives its number to the new one
		old.Name = from.parent.name()
	}
	return func(ctx context.Context) TaskCommit {
		b, err := d.pool.repeat(ctx, old.View, options, number, typed...)
		if err != nil {
			return Failed(plainError(fmt.Errorf("cannot re-execute the run: %w", err)))
		}
		if len(b.misfits) > 0 && staysOpen {
			b.misfits[0].Of, b.misfits[0].Fair = from.number, d.pool.fairOptions(ctx, old.View, options, typed)
		}
		return d.enterBranch(b.process, "", func() *Branch {
			b.parent = from                            // they have no event in common
			b.notes = from.notes.Until(notes.Moment{}) // but both have the moment before the first one
			for _, inherited := range from.misfits {
				b.misfits = append(b.misfits, save.Misfit{Text: inherited.Text})
			}
			*compared = Comparison{Old: old, New: b.comparedRun(), Unfair: whyUnfair(from, b)}
			return b
		})
	}, nil
}

// optionsWith returns the options for the new branch, or says why there cannot be one.
func (d *Debugger) optionsWith(changes string) (grammar.Cluster, error) {
	if d.incomplete() {
		return grammar.Cluster{}, errLoading
	}
	if err := d.CanFork(d.current.End()); err != nil {
		return grammar.Cluster{}, err
	}
	old, _ := d.current.run.Options()
	options, err := old.With(changes)
	switch {
	case err != nil:
	case options.Wall:
		err = errors.New("a run on the wall clock cannot be a branch. To start one, type: raftscope --clock=wall")
	case options.String() == old.String():
		err = fmt.Errorf("this run already has %s. To see its options, type: print settings", changes)
	}
	return options, err
}

// repeat runs the commands of a run on a cluster with other options.
func (p *Pool) repeat(ctx context.Context, run replay.View, with grammar.Cluster, number int, typed ...save.Typed) (*Branch, error) {
	j, err := p.journal(run)
	if err != nil {
		return nil, err
	}
	p.secureOpened()
	v := j.With(with, typed...)
	s, err := v.Run(ctx, p.SessionOptions())
	if err != nil {
		return nil, p.opt.Origin.Explain(err)
	}
	if isAccident(v.Ended) { // the run would lack the later commands
		return nil, errors.Join(v.Ended, s.Close())
	}
	record := p.recording(number)
	record.start(ctx, s)
	c, err := p.add(s, record)
	if err != nil {
		return nil, err
	}
	if v.Ended != nil {
		c.(*liveCluster).report(v.Ended)
	}
	b := newBranch(number, s.Timeline(), c)
	b.refusals, b.typed = v.Refused, v.Typed
	if len(v.Misfits) > 0 { // the later ones mostly follow from the first
		b.misfits = []save.Misfit{{Event: v.Misfits[0].At.Events, Text: v.Misfits[0].String()}}
	}
	return b, nil
}

// fairOptions tries the options with the first leader of the old run. It returns them if all commands then fit, or else "".
func (p *Pool) fairOptions(ctx context.Context, run replay.View, with grammar.Cluster, typed []save.Typed) string {
	j, err := p.journal(run)
	if err != nil {
		return ""
	}
	fair, err := with.With("leader=" + j.FirstLeader(ctx))
	changes := strings.Join(fair.Changes(j.Cluster), " ")
	if err != nil || changes == "" || fair.String() == with.String() {
		return ""
	}
	v := j.With(fair, typed...)
	if !v.Fits(ctx, p.SessionOptions()) {
		return ""
	}
	return changes
}
