package oracle

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// The table of copies is a part of the board. It has a column for each stage, or a single one:
//
//	    entry  3        x=1 stored  removed              x=1 so far
//	 n1   t3            ✗ never arrived: cut link        ✗ cut link
//	 n2   t2   t2 x=1   ✓ 3.88 ms   ○ still has it       ✓ stored 3.88 ms

type table struct {
	stages  []string // nil for a single column
	rows    []tableLine
	entries []int // that have a column in the logs
}

type tableLine struct {
	node  string
	cells []cell
}

// cell has no stage if it is in a single column, and does not name one.
type cell struct{ node, stage, sign, words string }

const stageNames = "arrived|stored|confirmed|committed|applied|removed"

var (
	columnTitle = regexp.MustCompile(`(?:\w=\d |× )?(` + stageNames + `|so far)`)
	indexTitle  = regexp.MustCompile(` \d+( |$)`)
	cellText    = regexp.MustCompile(`^([✓×✗○●◆?°])(?: (` + stageNames + `)( \d\S* \S+)|((?: [\w</.,:µ-]+)*))`)
)

func readTable(board string) (t table) {
	lines := strings.Split(board, "\n")
	first := slices.IndexFunc(lines, boardRow.MatchString)
	if first < 1 {
		return t
	}
	header := lines[first-1]
	for _, title := range indexTitle.FindAllString(header, -1) {
		t.entries = append(t.entries, number(strings.TrimSpace(title)))
	}

	var columns []int
	for _, at := range columnTitle.FindAllStringSubmatchIndex(header, -1) {
		if isLegend := strings.HasPrefix(header[at[0]:], "×"); !isLegend {
			columns = append(columns, utf8.RuneCountInString(header[:at[0]]))
			t.stages = append(t.stages, strings.TrimPrefix(header[at[2]:at[3]], "so far"))
		}
	}
	if columns == nil {
		return t
	}

	for _, found := range boardRow.FindAllStringSubmatch(board, -1) {
		row := tableLine{node: found[1]}
		for i, column := range columns {
			_, text := splitAt(found[0], column)
			if parts := cellText.FindStringSubmatch(text); parts != nil {
				row.cells = append(row.cells, withoutCacheWords(cell{row.node, t.stages[i] + parts[2], parts[1], oneLine(parts[3] + parts[4])}))
			}
		}
		t.rows = append(t.rows, row)
	}
	if t.stages[0] == "" {
		t.stages = nil
	}
	return t
}

var cacheWords = regexp.MustCompile(`^(cached again|cached|synced|stored again|again|lost in a power cut at|power cut) `)

// withoutCacheWords leaves only the time in a cell about a disk without syncs. A loss gets a stage of its own.
func withoutCacheWords(c cell) cell {
	words := cacheWords.FindString(c.words)
	if words == "" {
		return c
	}

	c.words = c.words[len(words):]
	c.stage = "stored"
	if strings.Contains(words, "power cut") {
		c.stage = "power cut"
	}
	return c
}
