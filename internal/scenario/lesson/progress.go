package lesson

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Result is what a learner has done in a lesson.
type Result struct {
	Pages   int          // how many pages the learner has seen
	Right   map[int]bool // by the number of a question: whether the first answer was right
	Actions map[int]int  // by the number of a solved task: the fewest actions that solved it
}

// Answered records an answer, unless the question already has one.
func (r *Result) Answered(question int, right bool) {
	if r.Right == nil {
		r.Right = map[int]bool{}
	}
	if _, ok := r.Right[question]; !ok {
		r.Right[question] = right
	}
}

// Solved records a solution, unless the task already has a shorter one.
func (r *Result) Solved(task, actions int) {
	if r.Actions == nil {
		r.Actions = map[int]int{}
	}
	if best, ok := r.Actions[task]; !ok || actions < best {
		r.Actions[task] = actions
	}
}

// Done reports whether the learner has seen the last page.
func (r Result) Done(l *Lesson) bool { return r.Pages >= len(l.Pages) }

// Summary returns a result in a few words: "page 3 of 8", or "1 of 2 right, task solved". It is empty if the learner
// has not begun.
func (r Result) Summary(l *Lesson) string { return strings.Join(r.scores(l, " of "), ", ") }

// Brief is the most important part of Summary: "1/2 right".
func (r Result) Brief(l *Lesson) string {
	parts := r.scores(l, "/")
	switch {
	case len(parts) == 0:
		return ""
	case len(r.Actions) < len(l.Tasks): // what is left to do matters most
		return parts[len(parts)-1]
	}
	return parts[0]
}

// scores returns the parts of a summary. of stands between a number and its total.
func (r Result) scores(l *Lesson, of string) []string {
	switch {
	case r.Pages == 0:
		return nil
	case !r.Done(l):
		return []string{fmt.Sprintf("slide %d%s%d", r.Pages, of, len(l.Pages))}
	}
	var parts []string
	if n := len(l.Questions); n > 0 {
		right := 0
		for _, q := range l.Questions {
			if r.Right[q.N] {
				right++
			}
		}
		parts = append(parts, fmt.Sprintf("%d%s%d right", right, of, n))
	}
	switch n := len(l.Tasks); {
	case n > 1:
		parts = append(parts, fmt.Sprintf("%d%s%d tasks", len(r.Actions), of, n))
	case n == 1 && len(r.Actions) > 0:
		parts = append(parts, "task solved")
	case n == 1:
		parts = append(parts, "task open")
	}
	return parts
}

// Progress has a learner's results. In a file, each lesson has a line with its name and a hash of its text. So an
// edited lesson counts as new.
//
//	two-facts 5f1c09ab pages=8 question1=right question2=wrong task1=3
type Progress map[string]Result

var progressLine = regexp.MustCompile(`^(\S+ [0-9a-f]{8}) pages=(\d{1,9})((?: question\d{1,9}=(?:right|wrong)| task\d{1,9}=\d{1,9})*)$`)

// ParseProgress reads the lines of a file. The error names the first wrong line.
func ParseProgress(lines []string) (Progress, error) {
	number := func(digits string) int { n, _ := strconv.Atoi(digits); return n }
	p := Progress{}
	for i, line := range lines {
		if line == "" {
			continue
		}
		found := progressLine.FindStringSubmatch(line)
		if found == nil {
			return nil, fmt.Errorf("line %d is not the result of a lesson", i+1)
		}
		r := Result{Pages: number(found[2])}
		for field := range strings.FieldsSeq(found[3]) {
			name, value, _ := strings.Cut(field, "=")
			if n, ok := strings.CutPrefix(name, "task"); ok {
				r.Solved(number(n), number(value))
			} else {
				r.Answered(number(strings.TrimPrefix(name, "question")), value == "right")
			}
		}
		p[found[1]] = r
	}
	return p, nil
}

// Lines returns the lines that ParseProgress reads.
func (p Progress) Lines() (lines []string) {
	for _, key := range slices.Sorted(maps.Keys(p)) {
		r := p[key]
		line := fmt.Sprintf("%s pages=%d", key, r.Pages)
		for _, n := range slices.Sorted(maps.Keys(r.Right)) {
			answer := "wrong"
			if r.Right[n] {
				answer = "right"
			}
			line += fmt.Sprintf(" question%d=%s", n, answer)
		}
		for _, n := range slices.Sorted(maps.Keys(r.Actions)) {
			line += fmt.Sprintf(" task%d=%d", n, r.Actions[n])
		}
		lines = append(lines, line)
	}
	return lines
}

// Of returns the result of a lesson.
func (p Progress) Of(l *Lesson) Result { return p[progressKey(l)] }

// Keep records a result. If a learner repeats a lesson, it stays done, and its tasks stay solved.
func (p Progress) Keep(l *Lesson, r Result) {
	kept := p.Of(l)
	if r.Done(l) || !kept.Done(l) {
		kept.Pages, kept.Right = r.Pages, r.Right
	}
	for task, actions := range r.Actions {
		kept.Solved(task, actions)
	}
	p[progressKey(l)] = kept
}

// reworded maps the key of a shipped lesson to the key that it had in a release, if only its wording has changed since.
// Its results stay under the old key, where that release finds them too. The keys of released texts stay, for copies of them.
var reworded = map[string]string{
	"election 47a3509a":      "election a775182e",
	"election bb33719c":      "election a775182e",
	"election 20b716c2":      "election a775182e",
	"figure7 3962efdf":       "figure7 0d02c303",
	"figure8 0f608cb2":       "figure8 ff69921d",
	"figure8 518d80c8":       "figure8 ff69921d",
	"fsync 1bae1f14":         "fsync 44abcf83",
	"fsync 127a2bcd":         "fsync 44abcf83",
	"last-term b60210eb":     "last-term 62b25934",
	"majority 53407d6f":      "majority e3fe7991",
	"match-index 9536a5e7":   "match-index 9b54aa1a",
	"match-index 791fbc7f":   "match-index 9b54aa1a",
	"match-index 5b19e5b1":   "match-index 9b54aa1a",
	"members 29cca287":       "members e9caa440",
	"members 4d7ef017":       "members e9caa440",
	"members 1c86a8e1":       "members e9caa440",
	"no-return 8c1e4a0a":     "no-return ce0757f3",
	"no-return e813c013":     "no-return ce0757f3",
	"one-write 12c6039e":     "one-write 443a4110",
	"one-write 708269d4":     "one-write 443a4110",
	"one-write dfe01f3a":     "one-write 443a4110",
	"own-term 71dac0ed":      "own-term f965c089",
	"own-term eb4abc2b":      "own-term f965c089",
	"own-term c294c68f":      "own-term f965c089",
	"pre-vote b67714c0":      "pre-vote 6f9595bc",
	"pre-vote 3c52f58f":      "pre-vote 6f9595bc",
	"pre-vote ad8a706c":      "pre-vote 6f9595bc",
	"reads 19242fce":         "reads 9ae8369c",
	"restart 2882f1ad":       "restart ce8b8abc",
	"restart c8da69ee":       "restart ce8b8abc",
	"second-chance 58723fcc": "second-chance 3b413dba",
	"second-chance 7a1f198c": "second-chance 3b413dba",
	"source b0755aad":        "source 3b28390d",
	"source e60d2a7b":        "source 3b28390d",
	"three-crashes 588749ba": "three-crashes c7b435ef",
	"three-crashes 0a9c64c4": "three-crashes c7b435ef",
	"torn-vote 136de048":     "torn-vote 6856566d",
	"torn-vote 4d3f9116":     "torn-vote 6856566d",
	"torn-vote d3d9f6bc":     "torn-vote 6856566d",
	"two-facts 909683d9":     "two-facts d61de06a",
}

func progressKey(l *Lesson) string {
	key := url.PathEscape(cmp.Or(l.Name, "-")) + " " + l.edition()
	return cmp.Or(reworded[key], key)
}
