package debugger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/save"
	"raftscope/replay/cond"
)

// Restoration is a saved investigation on its way into a Debugger. A branch that fails does not keep the others from opening.
type Restoration struct {
	save.Investigation
	Problems []string // the client must show them

	journals  map[int]*Journal // of the other branches, by number
	processes map[int]Process  // of those that have run again, and are no recordings
}

// ReadJournals parses the commands of the other branches, and returns the files that they read. It runs nothing.
func (r *Restoration) ReadJournals(file *save.File) (reads []string) {
	if err := file.ReadJournals(); err != nil {
		r.Problems = append(r.Problems, "cannot read the other branches: "+human.OneLine(err))
	}
	r.journals = map[int]*Journal{}
	for _, b := range file.Investigation.Branches {
		if b.Number == r.Recorded {
			continue
		}
		j, err := ParseJournal(b.Journal)
		if err != nil {
			r.lose(b, err)
			continue
		}
		r.journals[b.Number] = j
		reads = append(reads, j.Files()...)
	}
	return reads
}

func (r *Restoration) lose(b save.Branch, err error) {
	r.Problems = append(r.Problems, fmt.Sprintf("branch %d is missing: %s", b.Number, human.OneLine(err)))
}

// RunJournals starts a cluster for each of the other branches.
func (r *Restoration) RunJournals(ctx context.Context, pool *Pool) {
	r.processes = map[int]Process{}
	for i, b := range r.Branches {
		if r.journals[b.Number] == nil || ctx.Err() != nil {
			continue
		}
		run, p, err := pool.Restore(ctx, r.journals[b.Number], b.Number)
		if err != nil {
			r.lose(b, err)
			continue
		}
		if r.Branches[i].Run = run; b.Recording {
			pool.Drop(p)
		} else {
			r.processes[b.Number] = p
		}
	}
}

// restoring is the part of a saved investigation that depends on the events.
type restoring struct {
	save.Investigation      // without its runs; zero if the file had none
	returns            bool // see Config.Return
}

// restoreBranches builds the saved branches around the first one, which is the recorded one.
func (d *Debugger) restoreBranches(saved Restoration, returns bool) {
	d.restoring = &restoring{withoutRuns(saved.Investigation), returns && len(saved.Branches) > 0}
	main := d.branches[0]
	main.number = cmp.Or(saved.Recorded, main.number)
	for _, s := range saved.Branches {
		b := main
		if t := s.Run.Timeline(); s.Number != saved.Recorded {
			if t == nil { // its commands did not run again
				continue
			}
			b = d.add(newBranch(s.Number, t, saved.processes[s.Number]))
			b.report.At, b.savedAt, b.unseen.to = s.Run.Now(), t.Events(), t.Events()
		}
		if parent, err := d.Branch(s.Parent); err == nil {
			fork := s.Fork.In(b.End())
			b.parent, b.shared, b.began = parent, min(fork.Events(), parent.run.Events()), fork.Now()
			b.undone = s.Undone && len(parent.actionsAfter(b.shared, 1)) > 0
		}
		b.notes, b.typed, b.misfits = s.Notes, s.Typed, s.Misfits
	}
	d.spreadNotes(main)
	d.savedNotes = d.Notes()
}

// Restore restores the breakpoints, marks and moments. It waits for the events of a recording, so call it whenever more are read.
// done is true for the one call that does it. The error names breakpoints that are missing.
func (d *Debugger) Restore() (done bool, err error) {
	saved := d.restoring
	if saved == nil {
		return false, nil
	}
	caughtUp := d.follow && d.current.run.LastSeq() >= saved.Main().End.Seq
	if len(saved.Branches) > 0 && d.reading && !caughtUp {
		return false, nil
	}
	d.restoring = nil
	lists := [][]breaks.State{saved.Main().Breaks}
	// Only a debugger stores a view and the list. If it had no cluster, its list lacks what the run's commands have set.
	if listIsComplete := saved.View > 0 && !saved.Main().Recording; !listIsComplete {
		lists = append(lists, d.current.report.Breaks)
	}
	for _, s := range saved.Branches {
		if !slices.Equal(s.Breaks, lists[0]) {
			lists = append(lists, s.Breaks)
		}
		if b, err := d.Branch(s.Number); err == nil {
			b.restore(s, saved.returns)
		}
	}
	for _, list := range lists {
		err = errors.Join(err, d.breakpoints.adopt(list, d.current.run))
	}
	if current, missing := d.Branch(saved.Current); saved.returns {
		if d.view = saved.View; missing == nil {
			d.Switch(current)
		}
	}
	return true, err
}

// restore restores the marks. returns means that the user is back at the saved moment, with the saved focus.
func (b *Branch) restore(s save.Branch, returns bool) {
	b.followRun()
	for _, k := range s.Expects {
		if c, err := cond.Parse(1, k.Text, b.run.Scope()); err == nil {
			at := k.In(b.End())
			b.marks = slices.Insert(b.marks, len(b.marks)-b.newMarks, Mark{Events: at.Events(), At: at.Now(), Cond: c})
		}
	}
	if !returns {
		return
	}
	b.focusOn(s.Focus)

	to := Moment{End: true}
	if s.Cursor != nil {
		to = momentAt(s.Cursor.In(b.End()))
	}
	b.moveTo(to)
}
