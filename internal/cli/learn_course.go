package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"raftscope"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/cli/input"
	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay/grammar"
)

// noLesson is the position in a course that stands for its list of lessons.
const noLesson = -1

// findCourse is readCourse, but also reads a packed or piped lesson, and says what to do with other inputs.
func (s streams) findCourse(ctx context.Context, args []string, allow func(*outsideFiles) error) (*lesson.Course, int, error) {
	all, at, err := readCourse(args, allow)
	if err == nil || len(args) == 0 {
		return all, at, err
	}
	in, unread := s.files.Resolve(ctx, args[0], input.Scenario)
	switch isCopy := s.files.Real(in.Name()) != in.Name(); {
	case unread != nil:
		return nil, 0, unread
	case !mayBeScenario(in):
		return nil, 0, cmp.Or(s.files.Refusal("a lesson", in), err)
	case !isCopy:
		return nil, 0, err
	}
	f, err := s.files.Scenario(ctx, args[0])
	if err != nil {
		return nil, 0, err
	} else if f.Cluster.Wall {
		return nil, 0, errNoPages(f)
	}
	return courseOf(f)
}

// readCourse returns the course that the first argument names or belongs to, and the position of the lesson that it
// names. Any other scenario is a course of one lesson. Before it reads the lessons of a course, it calls allow.
func readCourse(args []string, allow func(*outsideFiles) error) (all *lesson.Course, at int, err error) {
	if len(args) == 0 {
		all, err = shippedCourse()
		return all, noLesson, err
	}
	name := args[0]
	if info, err := os.Stat(name); err != nil || info.IsDir() {
		if all, err = shippedCourse(); err != nil {
			return nil, 0, err
		}
		for i, l := range all.Lessons {
			if input.LessonName(name) == l.Name || name == strconv.Itoa(i+1) {
				return all, i, nil
			}
		}
	} else if info.Mode().IsRegular() && info.Size() <= grammar.FileBytesMax {
		if text, err := input.ReadText(name); err == nil && lesson.IsCourse(text) {
			all, err = parseCourse(name, text, allow)
			return all, noLesson, err
		}
	}
	f, err := readLesson(".", name)
	if err != nil {
		return nil, 0, err
	}
	return courseOf(f)
}

// courseOf returns a course of one lesson, and its position.
func courseOf(f *grammar.File) (*lesson.Course, int, error) {
	l := lesson.Of(f)
	if len(l.Pages) == 0 {
		return nil, 0, fmt.Errorf("%s has no text and no commands, expected a lesson", f.Name)
	}
	return &lesson.Course{Lessons: []*lesson.Lesson{l}}, 0, nil
}

func shippedCourse() (*lesson.Course, error) {
	return lesson.ParseCourse("course", raftscope.Course, input.ShippedLesson)
}

// parseCourse reads the lessons of a course. The course may be a link to any file, so an error only quotes it if it names a lesson.
func parseCourse(name, text string, allow func(*outsideFiles) error) (*lesson.Course, error) {
	folder, r := filepath.Dir(name), newOutsideFiles(name)
	isCourse := false
	for _, entry := range lesson.CourseEntries(text) {
		path, isFile := lessonPath(folder, entry)
		if isFile {
			r.add(fsutil.Absolute(path))
		}
		isCourse = isCourse || isFile || slices.Contains(input.ScenarioNames(), entry) || slices.Contains(input.NamesIn(scenario.ShippedLessons), input.LessonName(entry))
	}
	if err := allow(r); err != nil {
		return nil, err
	}
	return lesson.ParseCourse(name, text, func(entry string) (*grammar.File, error) {
		if !isCourse {
			return nil, errors.New("expected a lesson, or a course with the name of a lesson on each line. To list the lessons, type: raftscope learn")
		}
		return readLesson(folder, entry)
	})
}

// lessonPath returns the path that a name in a folder stands for. The name may lack .txt.
func lessonPath(folder, name string) (path string, isFile bool) {
	if path = filepath.Clean(name); !filepath.IsAbs(name) {
		path = filepath.Join(folder, name)
	}
	for _, path := range []string{path, path + input.ScenarioEnd} {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && path != input.Stdin {
			return path, true
		}
	}
	return path, false
}

// readLesson reads a file. If there is none, it reads the lesson or else the scenario with this name that ships with the program.
func readLesson(folder, name string) (*grammar.File, error) {
	path, isFile := lessonPath(folder, name)
	if isFile {
		f, err := input.ReadScenario(path, nil)
		if err == nil && f.Cluster.Wall {
			return nil, errNoPages(f)
		}
		if wrong, ok := errors.AsType[*grammar.Error](err); ok {
			if text, _ := input.ReadText(path); !lesson.IsLesson(text) && plaintext.Check([]byte(text)) == nil { // so its words may be secret
				return nil, fmt.Errorf("%s is no lesson: line %d is no command. For details, type: raftscope run %s", path, wrong.Line, human.ShellWord(path))
			}
		}
		return f, err
	}
	if f, err := input.ShippedLesson(name); err == nil {
		return f, nil
	}
	if slices.Contains(input.ScenarioNames(), name) {
		return input.ReadScenario(name, nil)
	}
	if _, err := os.Stat(path); err == nil {
		return nil, fmt.Errorf("%s is not a file, expected a lesson", path)
	}
	hint := "To list the lessons, type: raftscope learn"
	if near := human.Nearest(name, input.NamesIn(scenario.ShippedLessons)); near != "" {
		hint = fmt.Sprintf("Did you mean %q?", near)
	}
	return nil, fmt.Errorf("there is no lesson or file %q. %s", human.Clip(name, 100), hint)
}

// The file with the learner's progress, and its largest size.
const (
	progressFile     = "learn"
	progressBytesMax = 1 << 20
)

// readProgress reads the learner's progress. The error says that none is saved, and why.
func readProgress() (lesson.Progress, error) {
	path := fsutil.StatePath(progressFile)
	if path == "" {
		return nil, errors.New("your progress is not saved, because you have no home directory. Set XDG_STATE_HOME to another directory")
	}
	lines, err := fsutil.ReadUserFile(path, progressBytesMax)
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
	if err := fsutil.WriteUserFile(fsutil.StatePath(progressFile), progress.Lines()); err != nil {
		return fmt.Errorf("your progress is not saved: %w", err)
	}
	return nil
}
