package cli

import (
	"context"
	"fmt"
	"io"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/live"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/tui"
)

// saved returns what the input has besides its events, and warns if that is unreadable. It is empty for traces and the
// recordings of servers.
func (in *runFiles) saved(warn io.Writer) (file *save.File, v save.Investigation) {
	file, err := save.Open(in.file)
	if err != nil {
		return nil, v
	}
	if file.Unreadable != nil {
		fmt.Fprintf(warn, "raftscope: %s: %s\n", in, human.OneLine(file.Unreadable))
	}
	return file, file.Investigation
}

// sayLeftOut names the notes and branches of an input that an output lacks, if there are any. advice is a sentence.
func sayLeftOut(w io.Writer, left save.Inventory, advice string) {
	if !left.Empty() {
		fmt.Fprintf(w, "Left out: %s. %s\n", left.Brief(), advice)
	}
}

// sayOnlyRecorded is sayLeftOut for an output that has the recorded branch with its notes.
func sayOnlyRecorded(w io.Writer, saved save.Investigation) {
	sayLeftOut(w, saved.Beyond(saved.Main().Notes), "For another branch, resume the file, and save that branch.")
}

// notesUntil returns the notes up to the end of an output, and names the later ones.
func notesUntil(w io.Writer, all notes.List, end notes.Moment) notes.List {
	included := all.Until(end)
	sayLeftOut(w, save.Inventory{Notes: all.Without(included...)}, "The output ends earlier.")
	return included
}

// restoration is a saved investigation on its way into the cockpit. A branch that fails does not keep the others from opening.
type restoration struct {
	save.Investigation
	journals map[int]*live.Journal // of the other branches, by number
	problems []string
}

// readJournals parses the commands of the other branches, and adds the files that they read to a reach.
func (r *restoration) readJournals(ctx context.Context, file *save.File, outside *reach) {
	if err := file.ReadJournals(); err != nil {
		r.problems = append(r.problems, "cannot read the other branches: "+human.OneLine(err))
	}
	r.journals = map[int]*live.Journal{}
	for _, b := range file.Investigation.Branches {
		if b.Number == r.Recorded {
			continue
		}
		j, err := live.ParseJournal(b.Journal)
		if err != nil {
			r.lose(b, err)
			continue
		}
		r.journals[b.Number] = j
		for _, path := range j.Files() {
			outside.addStore(ctx, ".", path)
		}
	}
}

func (r *restoration) lose(b save.Branch, err error) {
	r.problems = append(r.problems, fmt.Sprintf("branch %d is missing: %s", b.Number, human.OneLine(err)))
}

// startBranches runs the journals, and returns their clusters by number.
func (r *restoration) startBranches(ctx context.Context, pool *live.Pool, warn io.Writer) map[int]tui.Controller {
	clusters := map[int]tui.Controller{}
	for i, b := range r.Branches {
		if r.journals[b.Number] == nil || ctx.Err() != nil {
			continue
		}
		done := sayIfSlow(warn, fmt.Sprintf("running the commands of branch %d again", b.Number))
		run, c, err := pool.Restore(ctx, r.journals[b.Number], b.Number)
		if done(); err != nil {
			r.lose(b, err)
			continue
		}
		if r.Branches[i].Run = run; b.Recording {
			pool.Drop(c)
		} else {
			clusters[b.Number] = c
		}
	}
	return clusters
}

// setBreaks gives a cluster the breakpoints that the user has set while the run was a recording.
func (r *restoration) setBreaks(ctx context.Context, c tui.Controller) {
	for _, b := range r.Main().Breaks {
		same := func(other breaks.State) bool { return other.Cond == b.Cond }
		set, ok := grammar.Recorded("break " + b.Cond).(grammar.Break)
		if !ok || !r.Main().Recording || slices.ContainsFunc(c.State().Breaks, same) {
			continue
		}
		set.Once, set.Ignore = b.Once, b.Ignore
		all := c.Do(ctx, set).Breaks
		if i := slices.IndexFunc(all, same); i >= 0 && b.Disabled {
			c.Do(ctx, grammar.Disable{N: all[i].N})
		}
	}
}
