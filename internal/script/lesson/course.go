package lesson

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"raftscope/internal/grammar"
)

// lessonsMax is the largest number of lessons in a course.
const lessonsMax = 99

// Course is a list of lessons.
type Course struct {
	Title   string
	Lessons []*Lesson
}

// ofScenario matches lines that only a scenario has. Parsing cannot tell, because "transfer" is a command and a name.
var ofScenario = regexp.MustCompile(`(?m)^[ \t\x{feff}]*(#[?!]|cluster|expect|run|write)(\s|$)`)

// IsCourse reports whether a file looks like a course, and not like a scenario or a binary file.
func IsCourse(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsRune(text, 0) && !ofScenario.MatchString(text)
}

// IsLesson reports whether a file is surely meant as a lesson, even if it has mistakes: it has a question, or begins with a command.
func IsLesson(text string) bool {
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "#? ") {
			return true
		} else if line != "" && line[0] != '#' {
			_, err := grammar.ParseRecorded(line)
			return err == nil || strings.HasPrefix(line, "cluster ")
		}
	}
	return false
}

// CourseEntries returns the names that ParseCourse would open.
func CourseEntries(text string) (names []string) {
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		if found := courseLine.FindStringSubmatch(strings.TrimSpace(line)); found != nil && found[0][0] != '#' && len(names) < lessonsMax {
			names = append(names, found[1]+found[2])
		}
	}
	return names
}

// courseLine matches a name, which may be in quotes, and the rest of the line.
var courseLine = regexp.MustCompile(`^(?:"([^"]+)"|(\S+))\s*(.*)$`)

// ParseCourse reads the text of a file. Each line names a lesson, which open reads. The rest of the line replaces the
// lesson's title. A comment in the first line is the title of the course. Errors name the file and the line.
func ParseCourse(file, text string, open func(name string) (*grammar.File, error)) (*Course, error) {
	c, lines := &Course{Title: file}, 0
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		line = strings.TrimSpace(line)
		if comment, ok := strings.CutPrefix(line, "#"); ok || line == "" {
			if i == 0 {
				c.Title = cmp.Or(strings.TrimSpace(comment), file)
			}
			continue
		}
		if len(c.Lessons) == lessonsMax {
			return nil, fmt.Errorf("%s:%d: a course has at most %d lessons", file, i+1, lessonsMax)
		}
		found := courseLine.FindStringSubmatch(line)
		f, err := open(found[1] + found[2])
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
		title, _, _ := strings.Cut(" "+found[3], " #")
		l.Title = cmp.Or(strings.TrimSpace(title), l.Title)
		c.Lessons = append(c.Lessons, l)
	}
	if len(c.Lessons) == 0 {
		return nil, fmt.Errorf("%s is empty, expected a lesson, or a course with the name of a lesson on each line", file)
	}
	return c, nil
}
