package debugger

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// ScenarioEnd ends the name of a file that gets a scenario instead of a recording.
const ScenarioEnd = ".txt"

// SaveRequest is the command save.
type SaveRequest struct {
	File  string // required
	All   bool   // save each branch, with its number in the name
	Force bool   // replace an existing file
}

// IsScenario reports whether the file gets a scenario.
func (c SaveRequest) IsScenario() bool { return strings.HasSuffix(c.File, ScenarioEnd) }

// String returns the command as the user would type it.
func (c SaveRequest) String() string {
	text := "save " + words.Quote(c.File)
	if c.File == "force" || c.File == "all" {
		text = "save " + strconv.Quote(c.File)
	}
	if c.All {
		text += " all"
	}
	if c.Force {
		text += " force"
	}
	return text
}

// Save writes the investigation into one file, or each branch into its own.
func (d *Debugger) Save(c SaveRequest) (Task, error) {
	switch {
	case d.saver == nil, d.pool == nil && c.IsScenario():
		return nil, fmt.Errorf("%s: this run cannot be saved", c)
	case d.incomplete() && !c.IsScenario():
		return nil, fmt.Errorf("%s: %w", c, errLoading)
	}
	all := d.filesFor(c)
	for _, s := range all {
		if d.recordsInto(s.path) {
			return nil, fmt.Errorf("save %s: this run is being recorded there, and the file gets your notes when you quit. Save a copy under another name", s.path)
		}
	}
	noted := d.Notes().Own()
	return func(ctx context.Context) TaskCommit {
		var err error
		for i := 0; i < len(all); i++ {
			if err = d.write(ctx, &all[i], c); err != nil {
				all = all[:i]
			}
		}
		return func(bool) (string, error) {
			rememberSavedScenarios(all)
			d.rememberRecordings(all)
			text, incomplete := savedText(all, c)
			if lacks := leftOutNotes(all, noted); lacks != "" && incomplete != nil {
				incomplete = fmt.Errorf("%w. %s", incomplete, lacks)
			} else if lacks != "" {
				text = "saved. " + lacks
			}
			for _, remark := range d.saver.remarks {
				if incomplete != nil {
					incomplete = fmt.Errorf("%w. %s", incomplete, remark)
				} else if text != "" {
					text = human.Sentence(text) + " " + remark
				}
			}
			if text != "" || incomplete != nil {
				d.saver.remarks = nil
			}
			return text, cmp.Or(err, incomplete)
		}
	}, nil
}

// recordsInto reports whether a path leads to the recording of a branch.
func (d *Debugger) recordsInto(path string) bool {
	return slices.ContainsFunc(d.branches, func(b *Branch) bool { return b.report.Recorded() && fsutil.Overwrites(path, b.report.Recording) })
}

// filesFor returns the files that a request writes.
func (d *Debugger) filesFor(c SaveRequest) (all []branchSave) {
	work := d.Snapshot()
	d.saver.work.take(work)
	for _, b := range d.branches {
		s := branchSave{branch: b, work: work, path: c.File, savedScenario: c.IsScenario()}
		if s.savedScenario && (c.All || b == d.current) {
			s.source = ScenarioSource{marks: slices.Clone(b.marks), opened: d.scenario.file, slides: d.slidesOn(b), earlier: b.savedScenarios}
		}
		if c.All || s.savedScenario || d.saver.Redacts() {
			s.work, s.only = work.Only(b.number), b.number
		}
		if b.Unread() && c.All {
			s.read = d.reader(b)
		}
		switch hasFile := b.IsRecording() && len(b.notes) == 0 && !s.savedScenario; {
		case c.All && hasFile && len(d.branches) > 1:
		case c.All:
			s.path = save.OfBranch(c.File, b.number)
			fallthrough
		case b == d.current:
			all = append(all, s)
		}
	}
	return all
}

// write writes one file. It is a part of a task.
func (d *Debugger) write(ctx context.Context, s *branchSave, c SaveRequest) (err error) {
	work, err := s.withRun(ctx)
	if err != nil {
		return err
	}
	s.events = work.Main().Run.Events()
	s.advice = howToOpen(work, d.saver.Redacts())

	force := c.Force || d.saver.owns(s.path, s.only)
	if s.savedScenario {
		main := work.Main()
		s.source.Run, s.source.notes = main.Run, main.Notes.Own().Until(main.End)
		s.written, err = d.pool.SavedScenario(ctx, s.source, s.path, force)
		s.source.Run = replay.View{} // all branches may not fit into memory
		if errors.Is(err, window.ErrStale) {
			d.saver.busy.Lock()
			defer d.saver.busy.Unlock()
			return fmt.Errorf("save %s: %w", s.path, d.saver.eventsGone(work, s.path))
		}
	} else {
		err = d.saver.Save(ctx, work, s.path, force)
		if err == nil && d.scenario.stored.Text != work.Scenario.Text {
			d.saver.busy.Lock()
			defer d.saver.busy.Unlock()
			d.saver.noteOverwritten("The file lacks the slides of " + d.scenario.stored.Name + ", which is too large")
		}
	}
	if c.Force = true; errors.Is(err, fs.ErrExist) {
		return Exists(s.path, c.String())
	}
	if err == nil {
		d.saver.noteSaved(s.path, s.only)
	}
	return err
}

// Exists says that a file exists, and which command overwrites it.
func Exists(path, force string) error {
	return fmt.Errorf("%s already exists. To overwrite it, type: %s", path, force)
}

// WithUnusedName changes the file of a request so that it replaces none.
func (d *Debugger) WithUnusedName(c SaveRequest) SaveRequest {
	c.File = UnusedName(c.File, func(name string) bool {
		return c.All && slices.ContainsFunc(d.branches, func(b *Branch) bool { return exists(save.OfBranch(name, b.number)) })
	})
	return c
}

// branchSave is a branch on its way into a file.
type branchSave struct {
	branch        *Branch
	work          save.Investigation // its recorded branch is this one; later events are not in the file
	path          string
	only          int            // the number of the branch if the file gets no other, else 0
	savedScenario bool           // the file gets a scenario
	source        ScenarioSource // for the scenario
	written       WrittenScenario

	read   branchReader // nil unless the branch is unread
	events int          // of the file
	advice string       // see howToOpen
}

// withRun returns the work with the run of its recorded branch. An unread one stays so, because all of them would not fit.
func (s *branchSave) withRun(ctx context.Context) (save.Investigation, error) {
	if s.read == nil {
		return s.work, nil
	}
	events, err := s.read(ctx)
	if err != nil {
		return save.Investigation{}, err
	}

	work := s.work.Clone()
	only := &work.Branches[0]
	*only = only.WithoutEvents()
	only.Run = events.Timeline().View().Later(only.End.At)
	return work, nil
}

// rememberSavedScenarios tells the branches of their new scenarios. A SaveCheck cannot find a run in a scenario, but it sees any change.
func rememberSavedScenarios(all []branchSave) {
	for _, s := range all {
		if !s.savedScenario {
			continue
		}

		b := s.branch
		b.newMarks = min(b.newMarks, len(b.marks)-len(s.source.marks))
		b.savedScenarios = append(b.savedScenarios, savedScenario{
			path: s.path, sum: sha256.Sum256([]byte(s.written.text)), events: s.events, marks: len(s.source.marks), amends: s.written.amends,
		})
	}
}

// SavesInPlace reports whether saving the investigation into the opened file would only change its notes.
func (d *Debugger) SavesInPlace() bool { return d.saver != nil && d.saver.onlyAnnotates(d.Snapshot()) }

// howToOpen returns the advice that precedes the name of a saved file. redacted is Saver.Redacts.
func howToOpen(work save.Investigation, redacted bool) string {
	if main := work.Main(); redacted || main.Run.Timeline().WallClock() || main.Recording && len(work.Branches) == 1 {
		return "To open it, type: raftscope replay "
	}
	return "To continue it, type: raftscope resume "
}

// savedText returns what to say about new files. It fails if marks are missing there.
func savedText(all []branchSave, c SaveRequest) (text string, err error) {
	var paths []string
	var left []Mark
	for _, s := range all {
		paths, left = append(paths, s.path), append(left, s.written.left...)
	}
	switch c.Force = true; {
	case len(all) == 0:
	case len(left) > 0:
		err = fmt.Errorf("saved without %s, because a scenario cannot stop at such a moment. The first one is: expect %s", human.Count(len(left), "mark"), left[0].Cond)
	case len(all) > 1:
		text = "saved " + human.JoinAnd(paths)
	case all[0].savedScenario && all[0].written.contents == "":
		text = "saved, but it expects nothing. To make it a test, use expect where it matters, and type: " + c.String()
	case strings.ContainsAny(paths[0], " \\'\"$&;|<>()*?#~") || paths[0] != human.Clean(paths[0]) || paths[0][0] == '-':
		text = "saved" // a shell needs quotes, so the command is printed at the end
	case all[0].written.slides > 0:
		text = fmt.Sprintf("saved, with %s. To show it, type: raftscope open %s", all[0].written.contents, paths[0])
	case all[0].savedScenario:
		text = fmt.Sprintf("saved, with %s. To run it, type: raftscope run %s", all[0].written.contents, paths[0])
	default:
		text = "saved. " + all[0].advice + paths[0]
	}
	return text, err
}

// leftOutNotes names the notes that are in none of the new scenarios, or returns "".
func leftOutNotes(all []branchSave, noted notes.List) string {
	if len(all) == 0 || !all[0].savedScenario {
		return ""
	}

	for _, s := range all {
		noted = noted.Without(s.source.notes...)
	}
	if len(noted) == 0 {
		return ""
	}
	return "A scenario has only one branch, so it lacks " + save.Inventory{Notes: noted}.Brief()
}

// UnusedName returns the name of a file. If there already is one, or the name is taken, it adds a number:
// run.rsc, run-1.rsc, run-2.rsc. taken may be nil.
func UnusedName(name string, taken func(string) bool) string {
	unused, ext := name, filepath.Ext(name)
	for i := 1; i <= 999 && (exists(unused) || taken != nil && taken(unused)); i++ {
		unused = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(name, ext), i, ext)
	}
	return unused
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
