package tui

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"

	"raftscope/internal/testing/oracle"
)

// cellRecord is a line of the report.
type cellRecord struct {
	Name string     `json:"name"`
	Cell matrixCell `json:"cell"`
	Keys string     `json:"keys"`
	oracle.Score
	Results oracle.Control   `json:"results"`
	Without []oracle.Control `json:"without"` // for each fault of a pair
	Looks   []oracle.Screen  `json:"looks"`   // the last one is the outcome
}

func recordOf(name string, cell matrixCell, input []string, trial *oracle.Trial) cellRecord {
	r := cellRecord{Name: name, Cell: cell, Keys: strings.Join(input, " "), Score: oracle.Judge(trial), Results: trial.Results()}
	for _, f := range trial.Faults {
		r.Without = append(r.Without, f.Without)
	}
	for _, look := range trial.Looks {
		r.Looks = append(r.Looks, oracle.ReadView(look.Screen))
	}
	r.Looks = append(r.Looks, oracle.ReadOutcome(trial.Outcome))
	return r
}

// failure returns the findings, how to repeat them, and the screen of the first.
func (r cellRecord) failure() string {
	var text strings.Builder
	for _, f := range r.Findings {
		fmt.Fprintf(&text, "look %d: %s: %s\n", f.Look, f.Check, f.Detail)
	}

	first := r.Findings[0].Look
	fmt.Fprintf(&text, "With %d nodes at %dx%d, press: %s\n", r.Cell.Nodes, r.Cell.Width, r.Cell.Height, r.Keys)
	fmt.Fprintf(&text, "Look %d is\n%s", first, r.Looks[first].Text)
	return text.String()
}

// readRecords calls visit for each line of a report.
func readRecords(t *testing.T, path string, visit func(cellRecord)) {
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	for lines := json.NewDecoder(file); lines.More(); {
		var r cellRecord
		if err := lines.Decode(&r); err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		visit(r)
	}
}

// The rows of the summary that are no checks.
const (
	judgedRow   = "cells"
	materialRow = "material"
	shiftedRow  = "exempt as a shift in timing"
	failedRow   = "failed"
)

// matrixReport counts cells, and writes their records to a file if there is one.
type matrixReport struct {
	mu     sync.Mutex
	file   *os.File
	counts map[string]map[string]int // by row and dimension
}

func newMatrixReport(t *testing.T, path string) *matrixReport {
	report := &matrixReport{counts: map[string]map[string]int{}}
	t.Cleanup(func() { t.Log("summary:\n" + report.summary()) })
	if path == "" {
		return report
	}

	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	report.file = file
	return report
}

func (m *matrixReport) add(t *testing.T, r cellRecord) {
	rows := map[string]bool{judgedRow: true, materialRow: r.Material, shiftedRow: len(r.Shifts) > 0, failedRow: len(r.Findings) > 0}
	for _, f := range r.Findings {
		rows[f.Check] = true
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	for row, applies := range rows {
		if m.counts[row] == nil {
			m.counts[row] = map[string]int{}
		}
		if applies {
			m.counts[row][r.Cell.Dimension]++
		}
	}

	if m.file == nil {
		return
	}
	if err := json.NewEncoder(m.file).Encode(r); err != nil {
		t.Error(err)
	}
}

func (m *matrixReport) summary() string {
	rows := []string{judgedRow, materialRow, shiftedRow, failedRow}
	for _, row := range slices.Sorted(maps.Keys(m.counts)) {
		if !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
	}
	dimensions := slices.Sorted(maps.Keys(m.counts[judgedRow]))

	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintf(table, "%s\t\n", strings.Join(dimensions, "\t"))
	for _, row := range rows {
		for _, dimension := range dimensions {
			fmt.Fprintf(table, "%d\t", m.counts[row][dimension])
		}
		fmt.Fprintf(table, "  %s\n", row)
	}
	table.Flush()
	return text.String()
}
