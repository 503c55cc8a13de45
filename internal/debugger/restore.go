package debugger

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Restoration is a saved investigation on its way into a Debugger. A branch that fails does not keep the others from opening.
//
// [Restoration.Read] gives the branches their events or leaves them unread, and runs nothing. That is enough to look at them, as
// recordings. After [Restoration.Continue], the user can also act at their ends.
type Restoration struct {
	save.Investigation

	file       *save.File // nil unless the investigation is all that a file has
	unreadable error      // why the file's branches could not be read, or nil
	secure     bool       // the file is intact, and nobody can change what is read from it
	others     map[int]*otherBranch
}

// otherBranch is a branch besides the recorded one.
type otherBranch struct {
	unread  bool              // it has nothing but its process: see branch_unread.go
	events  *engine.StoredRun // nil if the file has none that are intact
	lost    uint64            // how many of its events are not among these
	journal *Journal          // nil unless the branch needs its commands, and they are intact
	process Process           // nil: it is a recording
	why     error             // it is missing; only counts if it has no run
}

// errNotRun means that a file only has the commands of a branch, and that nobody has run them.
var errNotRun = errors.New("the file only has its commands")

// Read takes the investigation of a file, and reads the other branches if that is quick or cannot wait. It only fails if ctx ends.
func (r *Restoration) Read(ctx context.Context, file *save.File) error {
	r.unreadable = file.ReadBranches()
	r.Investigation = file.Investigation.Clone()
	r.file = file
	r.others = map[int]*otherBranch{}

	var events uint64
	for _, b := range r.Branches {
		if b.Number != r.Recorded {
			r.others[b.Number] = &otherBranch{unread: true}
			events += b.End.Seq
		}
	}
	if !window.AreFew(events) {
		r.secure = file.Secure()
	}

	for _, b := range r.Branches {
		if !r.secure || !mayStayUnread(b) {
			r.Require(ctx, b.Number)
		}
	}
	return ctx.Err()
}

// Require reads a branch now, if it is unread. With Config.Return, the current one needs that. Call it before Continue.
func (r *Restoration) Require(ctx context.Context, number int) {
	if other := r.others[number]; other == nil || !other.unread {
		return
	}

	b := &r.Branches[slices.IndexFunc(r.Branches, func(b save.Branch) bool { return b.Number == number })]
	other := readOther(ctx, *b)
	r.others[number] = other
	if other.events != nil {
		b.Run = other.events.Timeline().View().Later(b.End.At)
	}
}

// Others returns how many other branches have events, read or not.
func (r *Restoration) Others() int {
	n := len(r.Runs())
	for _, other := range r.others {
		if other.unread {
			n++
		}
	}
	return n
}

func readOther(ctx context.Context, b save.Branch) *otherBranch {
	other := &otherBranch{lost: b.End.Seq, why: errNotRun}
	if b.HasEvents() {
		events, err := engine.ReadStored(b.Kinds(), func(take func([]sm.Event) error) error {
			take, end := progress.Count(ctx, fmt.Sprint("reading branch ", b.Number), int(b.End.Seq), take)
			defer end()
			return b.Events(ctx, take)
		})
		switch {
		case err != nil:
			other.why = err
			return other
		case events.Timeline().Events() > 0:
			other.events = events
			other.lost -= min(other.lost, uint64(events.Timeline().Events()))
		}
	}
	if other.events != nil && other.lost == 0 {
		return other
	}

	journal, err := ParseJournal(b.Journal)
	if err != nil {
		other.why = err
	}
	other.journal = journal
	return other
}

// Runs returns the ends of the other branches whose events are read.
func (r *Restoration) Runs() (all []replay.View) {
	for _, b := range r.Branches {
		if b.HasRun() {
			all = append(all, b.Run)
		}
	}
	return all
}

// JournalFiles returns the files that Continue would read.
func (r *Restoration) JournalFiles() (paths []string) {
	for _, b := range r.Branches {
		if other := r.others[b.Number]; other != nil && other.journal != nil {
			paths = append(paths, other.journal.Files()...)
		}
	}
	return paths
}

// Continue gives the other branches their clusters. Only a branch that lacks events runs now. The others wait for a command.
func (r *Restoration) Continue(ctx context.Context, pool *Pool) {
	for i, b := range r.Branches {
		switch other := r.others[b.Number]; {
		case other == nil || ctx.Err() != nil:
		case other.journal != nil:
			r.runJournal(ctx, pool, &r.Branches[i])
		case b.Cluster == nil:
		case other.unread, other.lost == 0 && other.events != nil && other.events.CanContinue():
			other.process = newUnstartedProcess(pool, other.events, b, RunOrigin(r.file.Header))
		}
	}
}

// runJournal restores a branch from its commands. If they give other events, it keeps those that are intact.
func (r *Restoration) runJournal(ctx context.Context, pool *Pool, b *save.Branch) {
	other := r.others[b.Number]
	run, p, err := pool.Restore(ctx, other.journal, b.Number)
	if err != nil {
		other.why = RunOrigin(r.file.Header).explainMissing(err)
		return
	}

	b.Run = run
	other.lost = 0
	isDead := p.State().Dead != nil
	if isDead && !b.Recording { // it has no process, and its report says why
		other.process = p
		return
	}

	c := p.(*liveCluster)
	c.end() // a file can have many such branches
	pool.Drop(c)
	if !b.Recording {
		b.Cluster = &save.Cluster{}
		other.process = &unstartedProcess{
			pool: pool, events: c.session.Stored(), number: b.Number, stored: c.State(), hasRun: true, record: pool.recording(b.Number),
		}
	}
}

// Problems returns what the client must say about the branches. It leaves out those that are missing with errNotRun.
func (r *Restoration) Problems() (all []string) {
	if r.unreadable != nil {
		all = append(all, "cannot read the other branches: "+human.OneLine(r.unreadable))
	}

	for _, b := range r.Branches {
		switch other := r.others[b.Number]; {
		case other == nil || other.unread:
		case !b.HasRun() && !errors.Is(other.why, errNotRun):
			all = append(all, r.missingText(b))
		case b.HasRun() && other.lost > 0:
			all = append(all, fmt.Sprintf("branch %d is damaged, and lacks %s", b.Number, human.Plural(other.lost, "event")))
		}
	}
	return all
}

func (r *Restoration) missingText(b save.Branch) string {
	text := fmt.Sprintf("branch %d is missing: %s", b.Number, human.OneLine(r.others[b.Number].why))
	own := b.Notes.Without(r.Main().Notes...)
	if len(own) == 0 {
		return text
	}
	return fmt.Sprintf("%s :notes still has %s", human.Sentence(text), save.Inventory{Notes: own}.Brief())
}

// NotRun returns the numbers of the branches that are missing with errNotRun.
func (r *Restoration) NotRun() (numbers []int) {
	for _, b := range r.Branches {
		if other := r.others[b.Number]; other != nil && !b.HasRun() && errors.Is(other.why, errNotRun) {
			numbers = append(numbers, b.Number)
		}
	}
	return numbers
}
