package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/grammar"
)

// lessonsMax is the largest number of lessons in a course.
const lessonsMax = 99

// Course is a list of lessons.
type Course struct {
	Title   string
	Lessons []*Lesson
}

// ofScenario matches lines that only a scenario has. Parsing cannot tell, because "transfer" is a command and a name.
var ofScenario = regexp.MustCompile(`(?m)^[ \t]*(#[?!]|cluster|expect|run|write)(\s|$)`)

// IsCourse reports whether a decoded file looks like a course, and not like a scenario or a file with a flaw.
func IsCourse(text string) bool {
	return plaintext.Check([]byte(text)) == nil && !ofScenario.MatchString(plaintext.TidyString(text))
}

// IsLesson reports whether a file is surely meant as a lesson, even if it has mistakes: it has a question, or begins with a command.
func IsLesson(text string) bool {
	for line := range strings.Lines(plaintext.TidyString(text)) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "#? ") {
			return true
		} else if line != "" && line[0] != '#' {
			_, err := grammar.ParseRecorded(line)
			return err == nil || strings.HasPrefix(line, "cluster ")
		}
	}
	return false
}

// CourseEntries returns the names that ParseCourse may open.
func CourseEntries(text string) (names []string) {
	for line := range strings.Lines(text) {
		for _, e := range readings(line) {
			if len(names) < 2*lessonsMax {
				names = append(names, e.name)
			}
		}
	}
	return names
}

// courseLine matches a name, which may be in quotes, and the rest of the line.
var courseLine = regexp.MustCompile(`^(?:"([^"]+)"|[“„]([^“”]+)[“”]|(\S+))\s*(.*)$`)

// courseEntry is a line of a course that names a lesson.
type courseEntry struct {
	name, title string
	isOfPaper   bool
}

// paperMark is the comment that sets Lesson.IsOfPaper.
const paperMark = "paper"

// readings returns a line as it was saved, because a file's name can have any characters, and then tidied if that differs.
// A comment has none.
func readings(line string) (all []courseEntry) {
	tidy := strings.TrimSpace(plaintext.TidyString(line))
	if tidy == "" || tidy[0] == '#' {
		return nil
	}
	for _, text := range []string{strings.TrimSpace(line), tidy} {
		found := courseLine.FindStringSubmatch(text)
		title, comment, _ := strings.Cut(" "+plaintext.TidyString(found[4]), " #")
		all = append(all, courseEntry{found[1] + found[2] + found[3], strings.TrimSpace(title), strings.TrimSpace(comment) == paperMark})
	}
	return slices.Compact(all)
}

// ParseCourse reads the decoded text of a file. Each line names a lesson, which open reads. The rest of the line replaces the
// lesson's title. A comment in the first line is the title of the course. Errors name the file and the line.
func ParseCourse(file, text string, open func(name string) (*grammar.File, error)) (*Course, error) {
	c, lines := &Course{Title: file}, 0
	for i, line := range strings.Split(text, "\n") {
		entries := readings(line)
		if len(entries) == 0 {
			if i == 0 {
				_, comment, _ := strings.Cut(plaintext.TidyString(line), "#")
				c.Title = cmp.Or(strings.TrimSpace(comment), file)
			}
			continue
		}
		if len(c.Lessons) == lessonsMax {
			return nil, fmt.Errorf("%s:%d: a course has at most %d lessons", file, i+1, lessonsMax)
		}
		f, err := open(entries[0].name)
		if err != nil && len(entries) > 1 && !errors.As(err, new(*grammar.Error)) {
			entries = entries[1:]
			f, err = open(entries[0].name)
		}
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", file, i+1, err)
		}
		if lines += len(f.Lines) + len(f.Commands()); lines > grammar.LinesMax {
			return nil, fmt.Errorf("%s:%d: the lessons have more than %d lines and commands in all", file, i+1, grammar.LinesMax)
		}
		l := Of(f)
		if len(l.Pages) == 0 {
			return nil, fmt.Errorf("%s:%d: %s is empty, expected a lesson", file, i+1, f.Name)
		}
		l.Title = cmp.Or(entries[0].title, l.Title)
		l.IsOfPaper = entries[0].isOfPaper
		c.Lessons = append(c.Lessons, l)
	}
	if len(c.Lessons) == 0 {
		return nil, fmt.Errorf("%s is empty, expected a lesson, or a course with the name of a lesson on each line", file)
	}
	return c, nil
}
