package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/draw"
	"raftscope/internal/sidejobs/export/markdown"
	"raftscope/replay/cond/words"
	"raftscope/tui/internal/prompt"
)

// reportCommand writes what raftscope report would for the saved run, in the background.
func reportCommand(m *Model, c prompt.ReportArgs, then restOfLine) {
	var written markdown.Written
	m.runTaskWhenIdle(queuedJob{label: "report"}, func() (debugger.Task, error) {
		if err := m.dbg.CheckLoaded(); err != nil {
			return nil, fmt.Errorf("report: %w", err)
		}

		c.File = cmp.Or(c.File, m.reportName(c.Force))
		src := m.reportSource(c.File)
		return readOnlyTask(func(ctx context.Context) (err error) {
			written, err = markdown.Write(ctx, c.File, c.Force, src)
			if file, ok := errors.AsType[*fs.PathError](err); ok && file.Op == "write" && errors.Is(err, fs.ErrExist) {
				return debugger.Exists(file.Path, "report "+words.Quote(c.File)+" force")
			}
			return err
		}), nil
	}, func() {
		text := fmt.Sprintf("the report about %s is in %s, with %s", written.About, c.File, human.Count(written.Pictures, "picture"))
		if written.NoCommands != nil {
			text += ". It cannot say how to reproduce the run: " + human.OneLine(written.NoCommands)
		}
		m.message.say(m.src.despitePayload(text))
		then()
	})
}

// reportName returns the usual name for a report. Without force, it replaces no file.
func (m *Model) reportName(force bool) string {
	name := draw.Name(cmp.Or(m.currentBranch().Report().Recording, m.src.Name, m.src.fileName()), nil, markdown.End)
	if force {
		return name
	}
	return debugger.UnusedName(name, markdown.HasPictures)
}

// reportSource returns what a page needs of the investigation.
func (m *Model) reportSource(page string) markdown.Source {
	m.noteWalk()
	b := m.currentBranch()
	recording := b.File()
	if b.IsRecording() {
		recording = cmp.Or(m.src.Name, recording)
	}

	src := markdown.Source{Name: page, Title: recording, Work: m.dbg.Snapshot()}
	src.Omissions = m.inputFlaws().WithBranches(src.Work).Omissions()
	if recording != "" {
		src.Files = filepath.Base(recording)
	}
	if m.src.Saver != nil {
		src.Header = m.src.Saver.Origin(src.Work.Main()).Header
	}
	return src
}
