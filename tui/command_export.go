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
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui/internal/pane/messages"
	"raftscope/tui/internal/prompt"
)

// drawCommand draws what a view shows, and writes it to a file in the background.
func drawCommand(m *Model, c prompt.DrawArgs, then restOfLine) {
	c.View = cmp.Or(c.View, m.display.view.pictureName())
	picture, name, err := m.display.picture(c.View, cmp.Or(m.currentBranch().Report().Recording, m.src.Name), m.currentBranch().Seed(m.src.Seed))
	if m.message.fail(err) {
		return
	}
	if c.File == "" && !c.Force {
		name = debugger.UnusedName(name, nil)
	}
	c.File = cmp.Or(c.File, name)
	m.message.say("drawing " + c.File)
	var warning string
	m.inBackground(func(ctx context.Context) error {
		drawn, err := picture(ctx)
		if err == nil {
			warning, err = draw.Save(c.File, drawn, draw.Look{}, c.Force)
		}
		if errors.Is(err, fs.ErrExist) {
			return debugger.Exists(c.File, fmt.Sprintf("draw %s %s force", words.Quote(c.File), c.View))
		}
		return err
	}, func() {
		text := fmt.Sprintf("the picture of the %s is in %s", c.View, c.File)
		if warning != "" {
			text += ". But " + warning
		}
		m.message.say(m.src.despitePayload(text))
		then()
	})
}

// pictureName returns the name of the picture of a view. Views without a picture are about the selected
// machine, so they get its tree.
func (v viewNumber) pictureName() string {
	switch v {
	case viewMessages:
		return draw.MessagesView
	case viewLogs:
		return draw.LogsView
	}
	return draw.TreeView
}

// picture returns a function that draws a view as it is now, and the usual name for the file. run is the
// file of the run, or empty.
func (d *display) picture(view, run string, seed uint64) (picture func(context.Context) (*draw.Scene, error), name string, err error) {
	s, v := d.scene, d.scene.View
	if v.Events() == 0 {
		return nil, "", errors.New("nothing has happened yet: there is nothing to draw")
	}
	if view != draw.TreeView && !v.Records().Roles {
		return nil, "", errors.New("this recording has no logs and messages. To draw what is selected, type: draw tree")
	}
	opt := draw.Options{File: run}
	run = cmp.Or(run, fmt.Sprintf("run-%d", seed))
	switch view {
	case draw.MessagesView:
		var from, to sm.Time // all that went wrong, unless the messages are on the screen
		if d.view == viewMessages {
			from, to, opt.Nodes = d.panes.views[viewMessages].(*messages.Pane).Part(s)
		}
		return func(ctx context.Context) (*draw.Scene, error) { return draw.Messages(ctx, v, from, to, opt) }, draw.Name(run, nil, "-messages.svg"), nil
	case draw.LogsView:
		return func(ctx context.Context) (*draw.Scene, error) {
			v, err := window.WithLogs(ctx, v)
			if err != nil {
				return nil, err
			}
			return draw.Logs([]replay.View{v}, opt), nil
		}, draw.Name(run, nil, "-logs.svg"), nil
	}
	root := s.Machine()
	if s.Node != "" || !root.Known() {
		root = v.Machine(s.Subject)
	}
	if d.page() == pageStory { // all of the finding, wherever the moment is
		if v, root = s.Last, s.Last.Of(d.logged.story.Finding()); !root.Known() {
			return nil, "", errors.New("no finding is selected. Press backspace to see them")
		}
	}
	if !root.Known() {
		return nil, "", errors.New("no write or election is selected. To draw the logs, type: draw logs")
	}
	if justBegun(v, root) { // the picture would be empty, so it shows how this continued
		v = v.Timeline().View()
	}
	if justBegun(v, root) {
		return nil, "", errors.New("this has just begun: there is nothing to draw yet")
	}
	return func(context.Context) (*draw.Scene, error) { return draw.Tree(v, root.Machine, opt), nil }, draw.Name(run, root.Machine, ".svg"), nil
}

func justBegun(v replay.View, m replay.MachineView) bool {
	return v.Of(m.Machine).Open() && m.Born() == v.Now()
}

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
