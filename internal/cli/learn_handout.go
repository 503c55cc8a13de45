package cli

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"path/filepath"
	"regexp"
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
	if err != nil {
		return err
	}
	return pictures.save(force, func() error { return emitWhole(out, human.CleanLines(text)) })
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

// save writes all pictures or none, and calls show once they have their room on the disk. With force, it removes the pictures that an
// earlier handout had in addition.
func (p *logPictures) save(force bool, show func() error) error {
	set := fsutil.Set{Ready: show}
	for i, picture := range p.scenes {
		file, err := draw.PageFile(p.path(i), picture, force)
		if err != nil {
			return err
		}
		set.Files = append(set.Files, file)
	}

	if folder := filepath.Dir(p.prefix); len(set.Files) > 0 {
		set.Folders = []string{folder}
		if force {
			isOurs := regexp.MustCompile(`^` + regexp.QuoteMeta(filepath.Base(p.prefix)) + `-\d+\.svg$`)
			set.Outdated = draw.OutdatedPageFiles(folder, isOurs.MatchString, set.Files)
		}
	}
	return existsAs("pictures", set.Write(force))
}
