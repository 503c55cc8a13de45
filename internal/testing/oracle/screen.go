package oracle

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Only this file and screen_table.go know the layout:
//
//	 n2 ★ leader  term 2   t2 x=1                            the board
//	──────────────────────────────────────────────────
//	 set x 1 is lost.   client  error: leadership lost       prose, and the answer
//	 n2 was cut off.                                         prose
//	 ✓ n2's disk ── ○ sent                                   milestones
//	                     state      0 ms
//	›n2  set x 1         failed     ▆▆▆✗                     the tree
//	 meanwhile
//	     cut n2 | n1 n3  healed       ◆··◆
//	──────────────────────────────────────────────────

// Screen is the visible text of a screen, in parts.
type Screen struct {
	Text   string `json:"screen"`
	Prose  string `json:"prose"` // all sentences above the tree or the list, on one line
	Answer string `json:"answer,omitempty"`

	account     string // the prose without the report of what is stuck, which is about the cluster
	board, body string
	milestones  string
	table       table

	tree, meanwhile []row
}

// row is a line of the tree. Its state is empty unless a check asks for it: see judgedState.
type row struct{ node, label, state, text string }

var (
	hairline     = regexp.MustCompile(`(?m)^(─| all › ).*$`) // the first may have the path to the subject
	axisLine     = regexp.MustCompile(`^(.*  )state(  |$)`)
	answerLabel  = regexp.MustCompile(`^(.*  )client  `)
	milestoneRow = regexp.MustCompile(`^ *[✓○°×] `)
	tableRow     = regexp.MustCompile(`^\W*(voter|fix|election of) `)
	stuckReport  = regexp.MustCompile(`(?s)Stuck: .*?(\n\n|$)`)
	judgedState  = regexp.MustCompile(`\b(failed|rejected|active)( |$)`)
	nodeName     = regexp.MustCompile(`\bn\d\b`)
)

// ReadView takes view 1 apart.
func ReadView(text string) Screen {
	parts := append(hairline.Split(text, -1), "")
	s := Screen{Text: text, board: parts[0], body: parts[1], table: readTable(parts[0])}

	top := strings.Split(s.body, "\n")
	if axis := slices.IndexFunc(top, axisLine.MatchString); axis >= 0 {
		s.readRows(top[axis+1:], utf8.RuneCountInString(axisLine.FindStringSubmatch(top[axis])[1]))
		top = top[:axis]
	}
	if table := slices.IndexFunc(top, tableRow.MatchString); table >= 0 {
		top = top[:table]
	}
	s.Answer = cutAnswer(top)

	prose := ""
	for _, line := range top {
		switch {
		case milestoneRow.MatchString(line):
			s.milestones += line
		case strings.Contains(line, "─▶"): // the states of the selected row
		default:
			prose += strings.TrimSpace(line) + "\n"
		}
	}
	s.Prose = oneLine(prose)
	s.account = oneLine(stuckReport.ReplaceAllString(prose, ""))
	return s
}

// ReadOutcome takes the screen of O apart.
func ReadOutcome(text string) Screen {
	const above = 2 // the header and the timeline
	parts := append(hairline.Split(text, -1), "")
	lines := strings.SplitN(parts[0], "\n", above+1)
	return Screen{Text: text, Prose: oneLine(lines[len(lines)-1]), body: parts[1]}
}

// cutAnswer removes the client's answer from the right end of some lines, and returns it.
func cutAnswer(lines []string) string {
	first := slices.IndexFunc(lines, answerLabel.MatchString)
	if first < 0 {
		return ""
	}
	label := answerLabel.FindStringSubmatch(lines[first])
	answer := lines[first][len(label[0]):]
	lines[first] = label[1]

	for i := first + 1; i < len(lines); i++ {
		left, right := splitAt(lines[i], utf8.RuneCountInString(label[0]))
		if !strings.HasSuffix(left, "    ") {
			break
		}
		lines[i] = left
		answer += " " + right
	}
	return oneLine(answer)
}

func (s *Screen) readRows(lines []string, stateColumn int) {
	const nodeColumns = 4
	section := &s.tree
	node := "" // a row only names its node if the row above has another

	for _, line := range lines {
		if strings.HasPrefix(line, " meanwhile") {
			section = &s.meanwhile
			continue
		}
		left, right := splitAt(line, stateColumn)
		margin, label := splitAt(left, nodeColumns)
		name := strings.Trim(margin, " ›")
		if nodeName.MatchString(name) {
			node = name
		} else if name != "" || oneLine(label) == "" {
			continue
		}

		state := strings.TrimSpace(judgedState.FindString(right)) // a long label pushes it to the right
		*section = append(*section, row{node, strings.Trim(label, " │├└→…"), state, line})
	}
}

func splitAt(line string, column int) (left, right string) {
	cells := []rune(line)
	column = min(column, len(cells))
	return string(cells[:column]), string(cells[column:])
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// sentences also splits at the end of a line.
func sentences(text string) []string {
	return strings.Split(strings.ReplaceAll(text, ". ", "\n"), "\n")
}
