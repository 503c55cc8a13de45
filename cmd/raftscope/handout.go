package main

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

	"raftscope/draw"
	"raftscope/draw/scene"
	"raftscope/engine"
	"raftscope/engine/grammar"
	"raftscope/engine/scenario"
	"raftscope/lesson"
	"raftscope/replay"
	"raftscope/replay/history"
)

// printHandout runs a lesson and prints it as Markdown. The logs are pictures in a folder, or text if there is none.
func printHandout(ctx context.Context, out io.Writer, l *lesson.Lesson, folder string, force bool) error {
	session, err := engine.Start(l.File.Cluster, engine.SessionOptions{Base: filepath.Dir(l.File.Name)})
	if err != nil {
		return err
	}
	defer session.Close()
	h := lesson.Handout{Timeline: session.Timeline(), Figure: logsAsText}
	if folder != "" {
		h.Figure = logsAsPictures(filepath.Join(folder, l.Name), force)
	}
	h.Do = func(c grammar.Command) (err error) {
		if e, ok := c.(grammar.Expect); ok {
			if holds, saw := history.Expect(h.Timeline.View(), e.Cond); !holds {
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
		_, err = io.WriteString(out, cleanLines(text))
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

// logsAsPictures returns a function that draws logs into the files PREFIX-1.svg, PREFIX-2.svg and so on.
func logsAsPictures(prefix string, force bool) func(replay.View) (string, error) {
	n := 0
	return func(v replay.View) (string, error) {
		n++
		path := fmt.Sprintf("%s-%d.svg", prefix, n)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			return "", err
		}
		_, err := draw.Save(path, draw.Logs([]replay.View{v}, draw.Options{}), draw.Look{Theme: scene.Light}, force)
		if errors.Is(err, fs.ErrExist) {
			err = existsError("pictures", path)
		}
		return fmt.Sprintf("![The logs of all nodes](%s)", &url.URL{Path: filepath.ToSlash(path)}), err
	}
}
