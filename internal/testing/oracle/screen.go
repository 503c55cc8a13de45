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
//	 × set x 1 is lost. ─── client  error: leadership lost   the verdict, and the answer
//	   n2 was cut off.                                       prose
//	                     state      0 ms
//	›n2  set x 1         failed     ▆▆▆✗                     the tree
//	 meanwhile
//	     cut n2 | n1 n3  healed       ◆··◆
//	 ✗ Stuck: n3 is 81 entries behind.                       notices: more prose, or the board's faults
//	─ ✓ n2's disk ── ○ sent ──────────────────────────       milestones, or the states of the selected row

// Screen is the visible text of a screen, in parts.
type Screen struct {
	Text   string `json:"screen"`
	Prose  string `json:"prose"` // all sentences above the tree or the list, on one line
	Answer string `json:"answer,omitempty"`

	account     string // the prose without the report of what is stuck, which is about the cluster
	lead        string // the prose without any notice
	board, body string
	milestones  string
	table       table

	tree, meanwhile []row
}

// row is a line of the tree. Its state is empty unless a check asks for it: see judgedState.
type row struct{ node, label, state, text string }

var (
	hairline     = regexp.MustCompile(`(?m)^─.*$`)
	boardLine    = regexp.MustCompile(`^(.n\d [ ★✗] | +removed | ◆ .*: |$)`)
	axisLine     = regexp.MustCompile(`^(.*  )state(  |$)`)
	answerLabel  = regexp.MustCompile(`^(.*─ )client  `)
	titleLine    = regexp.MustCompile(`^ all › .*|^ [✓○°×✗?] |─`)
	noticeLine   = regexp.MustCompile(`^ [✓×✗◆…] `)
	faultNotice  = regexp.MustCompile(`^ ◆ (n\d|all nodes)[^.]*: `)
	milestoneRow = regexp.MustCompile(`^─ (attempt \d+  )?[✓○°×] `)
	legend       = regexp.MustCompile(`^ +rule \d+: `)
	tableRow     = regexp.MustCompile(`^\W*(voter|fix|election of) `)
	stuckReport  = regexp.MustCompile(`(?s)Stuck: .*?(\n\n|$)`)
	judgedState  = regexp.MustCompile(`\b(failed|rejected|active)( |$)`)
	nodeName     = regexp.MustCompile(`\bn\d\b`)
)

// ReadView takes view 1 apart.
func ReadView(text string) Screen {
	s := Screen{Text: text}
	if status := hairline.FindAllStringIndex(text, -1); status != nil {
		last := status[len(status)-1]
		if line := text[last[0]:last[1]]; milestoneRow.MatchString(line) {
			s.milestones = line
		}
		text = text[:last[0]]
	}

	board, top := cutBoard(strings.Split(text, "\n"))
	top, notices := cutNotices(top)
	s.board = strings.Join(board, "\n")
	s.table = readTable(s.board)
	s.body = strings.Join(top, "\n")

	if axis := slices.IndexFunc(top, axisLine.MatchString); axis >= 0 {
		s.readRows(top[axis+1:], utf8.RuneCountInString(axisLine.FindStringSubmatch(top[axis])[1]))
		top = top[:axis]
	}
	if table := slices.IndexFunc(top, tableRow.MatchString); table >= 0 {
		top = top[:table]
	}

	prose := ""
	if len(top) > 0 {
		s.Answer = cutAnswer(&top[0])
		top[0] = titleLine.ReplaceAllString(top[0], "")
		prose = strings.Join(top, "\n") + "\n"
	}
	s.lead = oneLine(prose)
	for _, notice := range notices {
		if faultNotice.MatchString(notice) {
			s.board += "\n" + notice
		} else {
			prose += noticeLine.ReplaceAllString(notice, "") + "\n\n"
		}
	}
	s.Prose = oneLine(prose)
	s.account = oneLine(stuckReport.ReplaceAllString(prose, ""))
	return s
}

func cutBoard(lines []string) (board, rest []string) {
	end := max(0, slices.IndexFunc(lines, boardRow.MatchString))
	for end < len(lines) && boardLine.MatchString(lines[end]) {
		end++
	}
	return lines[:end], lines[end:]
}

// cutNotices returns each notice as one line. The first line is the verdict, which has a sign too.
func cutNotices(lines []string) (above, notices []string) {
	for i, line := range lines {
		switch {
		case i > 0 && noticeLine.MatchString(line):
			notices = append(notices, line)
		case len(notices) > 0:
			notices[len(notices)-1] += line
		default:
			above = append(above, line)
		}
	}
	return above, notices
}

// ReadOutcome takes the screen of O apart.
func ReadOutcome(text string) Screen {
	const above = 2 // the header and the timeline
	parts := append(hairline.Split(text, -1), "")
	lines := strings.SplitN(parts[0], "\n", above+1)
	return Screen{Text: text, Prose: oneLine(lines[len(lines)-1]), body: parts[1]}
}

// cutAnswer removes the client's answer from the right end of a line, and returns it.
func cutAnswer(line *string) string {
	label := answerLabel.FindStringSubmatch(*line)
	if label == nil {
		return ""
	}
	answer := (*line)[len(label[0]):]
	*line = label[1]
	return oneLine(answer)
}

func (s *Screen) readRows(lines []string, stateColumn int) {
	const nodeColumns = 4
	section := &s.tree
	node := "" // a row only names its node if the row above has another

	for _, line := range lines {
		if legend.MatchString(line) {
			continue
		}
		if strings.HasPrefix(line, " meanwhile") {
			section = &s.meanwhile
			continue
		}
		if strings.Contains(line, "meanwhile: ") { // it had no room for the heading
			section = &s.meanwhile
		}
		left, right := splitAt(line, stateColumn)
		left = strings.Replace(left, "meanwhile: ", "", 1)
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
