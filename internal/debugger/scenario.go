package debugger

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/save/replace"
)

// The scenario that was opened is a part of the investigation. While the client walks through it, its slides are apart from the notes.
// In a file, and for a client that does not walk, they are notes with the numbers of their slides.

// openedScenario is the scenario of an investigation. Its text is empty if there is none.
type openedScenario struct {
	file        *grammar.File // nil unless the text is valid
	stored      save.Scenario
	branchesMax int // of a file that has room for it
}

// openScenario takes the scenario that the client has opened, or else the one that a recording has stored.
func (d *Debugger) openScenario(opened *grammar.File, saved save.Scenario) {
	if opened != nil {
		saved = save.Scenario{Name: filepath.Base(opened.Name), Text: opened.WithApp()}
	} else {
		opened = saved.File()
	}
	d.scenario = openedScenario{opened, saved, saved.BranchesMax()}
}

// Scenario returns the scenario that the investigation was opened from, or nil.
func (d *Debugger) Scenario() *grammar.File { return d.scenario.file }

// Progress returns how far the branch has come in the scenario, or nil if that is unknown.
func (b *Branch) Progress() *save.Progress { return b.progress }

// Slides returns the slides of the scenario that have a moment in the branch.
func (b *Branch) Slides() notes.List { return b.slides.With(b.notes.Slides()...) }

// Walk says that the client walks through the scenario in this branch, and how far it has come.
func (b *Branch) Walk(progress *save.Progress, slides notes.List) {
	b.progress, b.slides, b.notes = progress, slides, b.notes.Own()
}

// withScenario adds the scenario to a snapshot, as far as a file has room for it.
func (d *Debugger) withScenario(work save.Investigation) save.Investigation {
	if d.scenario.stored.Text == "" || len(work.Branches) > d.scenario.branchesMax {
		return work
	}

	work.Scenario = d.scenario.stored
	for i, stored := range work.Branches {
		b, missing := d.Branch(stored.Number)
		if missing != nil {
			continue
		}

		work.Branches[i].Progress = b.progress
		if len(b.slides) == 0 {
			continue
		}
		if all := b.slides.With(b.notes...); all.Check() == nil {
			work.Branches[i].Notes = all
		}
	}
	return work
}

// slidesOn returns the slides whose moments a branch has, even if they have run in another one.
func (d *Debugger) slidesOn(b *Branch) notes.List {
	all := b.Slides()
	if b.Unread() {
		return all
	}

	for _, other := range d.BranchesWhere(func(other *Branch) bool { return other != b && !other.Unread() }) {
		for _, slide := range other.Slides().Until(b.lastMomentWith(other)) {
			if !slices.ContainsFunc(all, func(n notes.Note) bool { return n.Slide == slide.Slide }) {
				all = all.With(slide)
			}
		}
	}
	return all
}

// ScenarioSource is a run on its way into a scenario.
type ScenarioSource struct {
	Run   replay.View
	marks []Mark
	notes notes.List // the user's own

	opened  *grammar.File   // the scenario that it comes from, or nil
	slides  notes.List      // the opened scenario's slides that have a moment in the run
	earlier []savedScenario // that its branch was saved as
}

// WrittenScenario is a scenario that was saved.
type WrittenScenario struct {
	text     string
	left     []Mark // that it lacks
	amends   bool   // it has all of the opened scenario
	contents string // what it shows and expects; may be empty
	slides   int
}

// SavedScenario writes a run as a scenario, with a slide for each note. An old file stays unless the new one takes its place in full.
func (p *Pool) SavedScenario(ctx context.Context, s ScenarioSource, path string, force bool) (w WrittenScenario, err error) {
	p.busy.Lock()
	defer p.busy.Unlock()

	var obstacle scenario.AmendError
	whyKeep := func(old string) string { return s.whyKeep(old, w) }
	err = p.replace(ctx, path, replace.Options{Force: force, WhyKeep: whyKeep}, func(name string) error {
		j, err := p.journal(s.Run)
		if err != nil {
			return err
		}

		opt := engine.SessionOptions{Base: p.opt.Base, Results: p.ahead.Options.Results}
		if s.opened != nil {
			w, err = s.amend(ctx, j, opt, filepath.Dir(path))
		}
		if s.opened == nil || errors.As(err, &obstacle) {
			w, err = s.tell(ctx, j, opt)
		}
		if err != nil {
			return p.opt.Origin.Explain(err)
		}
		return os.WriteFile(name, []byte(w.text), fsutil.FileMode)
	})
	switch {
	case errors.Is(err, save.ErrReadOnly):
		return w, fmt.Errorf("save %s: %w. Save a copy under another name", path, err)
	case err != nil:
		return w, fmt.Errorf("save %s: %w", path, err)
	}

	if obstacle != "" {
		p.noteOverwritten(fmt.Sprintf("The new file lacks the rest of %s, because %s", filepath.Base(s.opened.Name), obstacle))
	}
	advice := "Saved. To run the scenario, type: raftscope run "
	if w.slides > 0 {
		advice = "Saved. To show the slides, type: raftscope open "
	}
	p.recommend(path, p.payloadWarning("The scenario")+human.Advice(advice)+human.ShellWord(path))
	return w, nil
}

// amend adds the run to the opened scenario, for a file in a folder.
func (s ScenarioSource) amend(ctx context.Context, j *engine.Journal, opt engine.SessionOptions, folder string) (w WrittenScenario, err error) {
	isRelative := func(path string) bool { return !filepath.IsAbs(path) }
	if slices.ContainsFunc(grammar.FilesRead(s.opened.Commands()), isRelative) && fsutil.Absolute(folder) != fsutil.Absolute(opt.Base) {
		return w, scenario.RelativePath
	}
	if w.text, w.left, err = scenario.Amend(ctx, s.opened, j, s.marks, opt, s.notes...); err != nil {
		return w, err
	}

	file, err := grammar.ParseFile(s.opened.Name, strings.NewReader(w.text))
	if err != nil { // it can have become too large
		return w, err
	}
	expects := 0
	for _, c := range file.Commands() {
		if _, ok := c.(grammar.Expect); ok {
			expects++
		}
	}
	w.amends, w.slides = true, len(lesson.Of(file).Pages)
	w.contents = contentsOf(w.slides, expects, 0)
	return w, nil
}

// tell writes a new scenario.
func (s ScenarioSource) tell(ctx context.Context, j *engine.Journal, opt engine.SessionOptions) (w WrittenScenario, err error) {
	slides := s.slides.With(s.notes...)
	w.text, w.left, err = scenario.Story(ctx, j, s.marks, opt, slides...)
	w.slides = len(slides)
	w.contents = contentsOf(w.slides, len(s.marks), len(s.Run.BrokenRules()))
	return w, err
}

// contentsOf says what a scenario shows and expects, or returns "".
func contentsOf(slides, expectations, violations int) string {
	var all []string
	if slides > 0 {
		all = append(all, human.Count(slides, "slide"))
	}
	if expectations > 0 {
		all = append(all, human.Count(expectations, "expectation"))
	}
	if violations > 0 {
		all = append(all, human.Count(violations, "expected violation"))
	}
	return human.JoinAnd(all)
}

// whyKeep says why the file at a path must stay if a scenario replaces it, or returns "".
func (s ScenarioSource) whyKeep(path string, w WrittenScenario) string {
	old, err := fsutil.ReadHead(path, grammar.FileBytesMax+1)
	if err == nil && (len(old) == 0 || string(old) == w.text) {
		return ""
	}

	hasOpened := s.isOpened(string(old))
	isKnown := hasOpened
	for _, saved := range s.earlier { // since then, the branch has only grown, or lost notes on purpose
		if saved.sum == sha256.Sum256(old) {
			isKnown, hasOpened = true, hasOpened || saved.amends
		}
	}
	switch {
	case !isKnown:
		return "it has other contents"
	case hasOpened && !w.amends:
		return "it has the whole scenario"
	}
	return ""
}

// isOpened reports whether a text is the opened scenario, in whichever encoding.
func (s ScenarioSource) isOpened(text string) bool {
	if s.opened == nil {
		return false
	}
	file, err := grammar.ParseFileFor(s.opened.Cluster.App, s.opened.Name, strings.NewReader(text))
	return err == nil && file.WithApp() == s.opened.WithApp()
}
