package tui

import (
	"slices"

	"raftscope/internal/scenario/lesson"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/walk"
)

// This file connects the walk through a scenario with the files that are saved from it.

// noteWalk tells the debugger how far the current branch has come in its scenario.
func (m *Model) noteWalk() {
	b, w := m.branch(), m.walk()
	if !b.noteProgress() {
		return
	}
	slides, err := w.Slides(m.ctx, b.of.End())
	if m.message.fail(err) {
		slides = b.of.Slides()
	}
	b.of.Walk(w.Saved(), slides)
}

// resumeWalks continues the scenario of a saved investigation. If it cannot, the slides that have run stay notes.
func (m *Model) resumeWalks() {
	file := m.dbg.Scenario()
	if file == nil || m.currentBranch().IsRecording() || !canResume(file) {
		return
	}

	l := lesson.Of(file)
	for _, of := range m.dbg.Branches() {
		if of.Progress() == nil {
			continue
		}

		b := m.branches.of(of)
		if w := walk.Resumed(l, file.Name, of.Progress(), of.Events()); w != nil {
			b.resumeWalk(w)
			m.src.Lesson = l
			of.Walk(of.Progress(), of.Slides())
		}
	}
}

// canResume reports whether the rest of a scenario would run as it does from its own file. A recording does not say which breakpoints
// are the scenario's, or in which directory its paths begin.
func canResume(f *grammar.File) bool {
	all := f.Commands()
	return len(grammar.FilesRead(all)) == 0 && !slices.ContainsFunc(all, grammar.AboutBreakpoints)
}
