package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/draw"
	"raftscope/internal/explain/history"
	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// printHandout runs a lesson and prints it as Markdown. The logs are pictures in a folder, or text if there is none.
func printHandout(ctx context.Context, out io.Writer, l *lesson.Lesson, folder string, force bool) error {
	session, err := engine.Start(l.File.Cluster, engine.SessionOptions{Base: filepath.Dir(l.File.Name), Whole: true})
	if err != nil {
		return err
	}
	defer session.Close()
	h := lesson.Handout{Timeline: session.Timeline(), Figure: logsAsText}
	pictures := &logPictures{prefix: filepath.Join(folder, l.Name)}
	if folder != "" {
		h.Figure = pictures.add
	}
	h.Do = func(c grammar.Command) (err error) {
		if e, ok := c.(grammar.Expect); ok {
			holds, saw, failed := history.Expect(ctx, h.Timeline.View(), e.Cond)
			if err = failed; err == nil && !holds {
				err = fmt.Errorf("expected %q, but %s", e.Cond, saw)
			}
		} else if !lesson.Silent(c) {
			err = session.DoContext(ctx, c)
		}
		if err == nil || ctx.Err() != nil {
			return ctx.Err()
		}
		return &scenario.PlaceError{File: l.File.Name, Pos: c.Position(), Err: err}
	}
	text, err := h.Markdown(l)
	if err == nil {
		err = pictures.save(force)
	}
	if err == nil {
		err = emit(out, human.CleanLines(text))
	}
	return err
}

// handoutWidth is the number of columns that fit on paper.
const handoutWidth = 90

func logsAsText(v replay.View) (string, error) {
	var b strings.Builder
	err := v.LogsText(&b, handoutWidth)
	return "```text\n" + b.String() + "```", err
}

// logPictures are the files PREFIX-1.svg, PREFIX-2.svg and so on. They wait until the lesson has run, so that a failure leaves the old ones.
type logPictures struct {
	prefix string
	scenes []*draw.Scene
}

func (p *logPictures) path(i int) string { return fmt.Sprintf("%s-%d.svg", p.prefix, i+1) }

// add draws the logs, and returns the Markdown that shows them.
func (p *logPictures) add(v replay.View) (string, error) {
	p.scenes = append(p.scenes, draw.Logs([]replay.View{v}, draw.Options{}))
	return fmt.Sprintf("![The logs of all nodes](%s)", &url.URL{Path: filepath.ToSlash(p.path(len(p.scenes) - 1))}), nil
}

func (p *logPictures) save(force bool) error {
	for i, picture := range p.scenes {
		if err := os.MkdirAll(filepath.Dir(p.prefix), fsutil.FolderMode); err != nil {
			return err
		}
		if _, err := draw.Save(p.path(i), picture, draw.Look{Theme: draw.Light}, force); errors.Is(err, fs.ErrExist) {
			return fsutil.ExistsError("pictures", p.path(i))
		} else if err != nil {
			return err
		}
	}
	return nil
}
