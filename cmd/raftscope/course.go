package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftscope"
	"raftscope/engine/grammar"
	"raftscope/lesson"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/tui/userfile"
)

// noLesson is the position in a course that stands for its list of lessons.
const noLesson = -1

// readCourse returns the course that the first argument names or belongs to, and the position of the lesson that it
// names. Any other scenario is a course of one lesson.
func readCourse(args []string) (all *lesson.Course, at int, err error) {
	if len(args) == 0 {
		all, err = lesson.ParseCourse("course", raftscope.Course, shippedLesson)
		return all, noLesson, err
	}
	name := args[0]
	if info, err := os.Stat(name); err != nil || info.IsDir() {
		if all, _, err = readCourse(nil); err != nil {
			return nil, 0, err
		}
		for i, l := range all.Lessons {
			if lessonName(name) == l.Name || name == strconv.Itoa(i+1) {
				return all, i, nil
			}
		}
	} else if info.Mode().IsRegular() && info.Size() <= grammar.FileBytesMax {
		if text, err := os.ReadFile(name); err == nil && lesson.IsCourse(string(text)) {
			open := func(entry string) (*grammar.File, error) { return readLesson(filepath.Dir(name), entry) }
			all, err = lesson.ParseCourse(name, string(text), open)
			return all, noLesson, err
		}
	}
	f, err := readLesson(".", name)
	if err != nil {
		return nil, 0, err
	}
	l := lesson.Of(f)
	if len(l.Pages) == 0 {
		return nil, 0, fmt.Errorf("%s has no text and no commands, expected a lesson", name)
	}
	return &lesson.Course{Lessons: []*lesson.Lesson{l}}, 0, nil
}

// readLesson reads a file, whose name may lack .txt. If there is none, it reads the lesson or else the scenario with
// this name that ships with the program.
func readLesson(folder, name string) (*grammar.File, error) {
	path := name
	if !filepath.IsAbs(name) {
		path = filepath.Join(folder, name)
	}
	for _, path := range []string{path, path + scenarioEnd} {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && path != stdinName {
			f, err := readScenario(path, nil)
			if err == nil && f.Cluster.Wall {
				return nil, errNoPages(f)
			}
			return f, err
		}
	}
	if f, err := shippedLesson(name); err == nil {
		return f, nil
	}
	if slices.Contains(scenarioNames(), name) {
		return readScenario(name, nil)
	}
	if _, err := os.Stat(path); err == nil {
		return nil, fmt.Errorf("%s is not a file, expected a lesson", path)
	}
	hint := "To list the lessons, type: raftscope learn"
	if near := words.Nearest(name, namesIn(raftscope.Lessons)); near != "" {
		hint = fmt.Sprintf("Did you mean %q?", near)
	}
	return nil, fmt.Errorf("there is no lesson or file %q. %s", replay.Clip(name, 100), hint)
}

// lessonName removes what may surround the name of a lesson. "lessons/election" tells it from the scenario "election".
func lessonName(name string) string {
	return strings.TrimSuffix(strings.TrimPrefix(name, "lessons/"), scenarioEnd)
}

// shippedLesson reads a lesson that ships with the program.
func shippedLesson(name string) (*grammar.File, error) {
	f, err := raftscope.Lessons.Open(lessonName(name) + scenarioEnd)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return grammar.ParseFile(lessonName(name), f)
}

// The file with the learner's progress, and its largest size.
const (
	progressFile     = "learn"
	progressBytesMax = 1 << 20
)

// readProgress reads the learner's progress. The error says that none is saved, and why.
func readProgress() (lesson.Progress, error) {
	path := userfile.State(progressFile)
	if path == "" {
		return nil, errors.New("your progress is not saved, because you have no home folder. Set XDG_STATE_HOME to another folder")
	}
	lines, err := userfile.Read(path, progressBytesMax)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("your progress is not saved: %w", err)
	}
	progress, err := lesson.ParseProgress(lines)
	if err != nil {
		return nil, fmt.Errorf("your progress is not saved until you delete %s: %w", path, err)
	}
	return progress, nil
}

// saveProgress adds a result to the learner's progress. It reads the file again, because another raftscope may have
// changed it. It never replaces a file that it does not understand.
func saveProgress(l *lesson.Lesson, r lesson.Result) error {
	progress, err := readProgress()
	if err != nil {
		return err
	}
	progress.Keep(l, r)
	if err := userfile.Write(userfile.State(progressFile), progress.Lines()); err != nil {
		return fmt.Errorf("your progress is not saved: %w", err)
	}
	return nil
}
