package table_test

import (
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
	"testing"
	"time"

	"raftscope/internal/sidejobs/export"
	"raftscope/internal/sidejobs/export/parquet"
	"raftscope/internal/sidejobs/export/table"
	"raftscope/internal/testing/exporttest"
	"raftscope/internal/testing/repo"
	"raftscope/recorder"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// rows keeps a table, with each row as a map that has no NULLs.
type rows struct {
	table.Table
	all []map[string]any
	err error
}

func (r *rows) End() error { return nil }

func (r *rows) Row(values []table.Value) error {
	row := map[string]any{}
	for i, c := range r.Columns {
		if v := values[i]; v.Valid && c.Type == table.Text {
			row[c.Name] = v.Text
		} else if v.Valid {
			row[c.Name] = v.Num
		}
	}
	r.all = append(r.all, row)
	return r.err
}

// show returns some columns of all rows.
func (r *rows) show(columns string) string {
	var lines []string
	for _, row := range r.all {
		var cells []string
		for name := range strings.FieldsSeq(columns) {
			cells = append(cells, strings.ReplaceAll(fmt.Sprint(row[name]), "<nil>", "-"))
		}
		lines = append(lines, strings.Join(cells, " "))
	}
	return strings.Join(lines, "\n")
}

func keep() (*table.Writer, map[string]*rows) {
	tables := map[string]*rows{}
	return table.New(func(t table.Table) table.Encoder {
		tables[t.Name] = &rows{Table: t}
		return tables[t.Name]
	}), tables
}

func TestColumnsOfMachines(t *testing.T) {
	born := func(id sm.ID, kind, node, subject, label string) sm.Event {
		return sm.Event{Type: sm.Born, At: 10, Machine: id, Kind: kind, Node: node, Key: subject, Text: label}
	}
	set := func(id sm.ID, key string, n int64) sm.Event {
		return sm.Event{Type: sm.Attributed, At: 10, Machine: id, Key: key, Num: n}
	}
	w, tables := keep()
	exporttest.Export(t, []sm.Event{
		born(1, "append", "n1", "4..6", ""), {Type: sm.Moved, At: 13, Machine: 1, State: catalog.AppendDone},
		born(2, "append-rpc", "n1", "n1>n2", ""), set(2, "term", 2), set(2, "prev-index", 3), set(2, "entries", 3),
		{Type: sm.Failed, At: 14, Machine: 2, State: catalog.AppendRPCFailed, Text: "reset"},
		born(3, "append-follower", "n2", "n1>n2", ""), set(3, "prev-index", 3), set(3, "entries", 0), {Type: sm.Abandoned, At: 15, Machine: 3},
		born(4, "entry", "n1", "2/7", ""),
		born(5, "snapshot", "n1", "2/7", ""),
		born(6, "election", "n1", "term 3", ""),
		born(7, "replication", "n1", "n1>n3", "term 3"),
		born(8, "node", "n1", "n1", ""), set(8, "term", 3),
		born(9, "entry", "n1", "2/18446744073709551615", ""),
	}, w)
	const want = `append#1 - - 4 6 3 finished -
append-rpc#2 n2 2 4 6 4 failed reset
append-follower#3 n1 - - - 5 interrupted -
entry#4 - 2 7 7 - running -
snapshot#5 - 2 - 7 - running -
election#6 - 3 - - - running -
replication#7 n3 3 - - - running -
node#8 - - - - - running -
entry#9 - 2 - - - running -`
	if got := tables["machines"].show("name peer term first_index last_index duration_ns outcome reason"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestRuns(t *testing.T) {
	start := time.Unix(1e9, 1999)
	keys := map[string]bool{}
	for want, header := range map[string]recorder.Header{
		"18446744073709551615 1000000000000001": {Seed: math.MaxUint64, Start: start},
		"0 1000000000000001":                    {Start: start, Versions: map[string]string{"github.com/hashicorp/raft": "v1.7.3"}},
		"- 1000000001000001":                    {Start: start.Add(time.Second), Versions: map[string]string{"source": "servers"}},
		"- -":                                   {},
	} {
		w, tables := keep()
		if err := export.New(export.Run{Name: "run.rsc", Header: header}, w).End(export.Ending{}); err != nil {
			t.Fatal(err)
		}
		if got := tables["runs"].show("seed start_utc"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		keys[tables["runs"].show("run")] = true
	}
	if len(keys) != 4 {
		t.Errorf("4 runs with the same name have the keys %v", keys)
	}
}

func TestErrorsOfEncodersComeBack(t *testing.T) {
	w, tables := keep()
	tables["runs"].err = io.ErrShortWrite
	if err := export.New(export.Run{}, w).End(export.Ending{}); !errors.Is(err, io.ErrShortWrite) {
		t.Errorf("got %v", err)
	}
}

func TestDocsListTheColumns(t *testing.T) {
	doc, err := os.ReadFile(repo.Root + "/docs/formats/exports.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, tb := range table.All() {
		var names []string
		for _, c := range tb.Columns[1:] { // the text explains the column run
			names = append(names, "`"+c.Name+"`")
		}
		_, line, _ := strings.Cut(string(doc), "\n| `"+tb.Name+"` |")
		line, _, _ = strings.Cut(line, "\n")
		if want := "| " + strings.Join(names, ", ") + " |"; !strings.HasSuffix(line, want) {
			t.Errorf("the row of %s must end in\n%s", tb.Name, want)
		}
	}
}

// Whatever a recording has, the tables can be joined and encoded.
func FuzzWriter(f *testing.F) {
	exporttest.Seed(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		events := exporttest.Events(data)
		for _, encoder := range []func(io.Writer, table.Table) table.Encoder{table.NewCSV, parquet.New} {
			exporttest.Export(t, events, table.New(func(t table.Table) table.Encoder { return encoder(io.Discard, t) }))
		}
		w, tables := keep()
		exporttest.Export(t, events, w)
		known := map[any]bool{nil: true}
		for _, m := range tables["machines"].all {
			if took, _ := m["duration_ns"].(int64); known[m["machine"]] || took < 0 {
				t.Fatalf("this machine came twice, or took a negative time: %v", m)
			}
			known[m["machine"]] = true
		}
		for name, tb := range tables {
			for _, row := range tb.all {
				for _, column := range []string{"machine", "cause", "effect", "parent", "root"} {
					if !known[row[column]] {
						t.Fatalf("%s has an unknown %s: %v", name, column, row)
					}
				}
			}
		}
	})
}
