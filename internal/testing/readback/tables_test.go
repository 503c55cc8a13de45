package readback

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/sidejobs/export/parquet"
	"raftscope/internal/sidejobs/export/table"
	"raftscope/replay"
	"raftscope/sm"
)

// duckdb runs SQL in a folder, and returns the lines that it prints. They have a | between columns, and nothing for NULL.
func duckdb(t *testing.T, folder, sql string, flags ...string) []string {
	t.Helper()
	if _, err := exec.LookPath("duckdb"); err != nil {
		t.Fatal("this test needs the program duckdb: install it from duckdb.org, or as duckdb-cli from conda-forge")
	}
	var stderr strings.Builder
	c := exec.Command("duckdb", slices.Concat([]string{"-no-init", "-list", "-noheader", "-nullvalue", ""}, flags, []string{"-c", sql})...)
	c.Dir, c.Stderr = folder, &stderr
	out, err := c.Output()
	if err != nil {
		t.Fatalf("duckdb: %v\n%s", err, &stderr)
	}
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' || r == '\r' })
}

// sqlRow returns a line as duckdb prints it.
func sqlRow(cells ...any) string {
	return strings.TrimSuffix(fmt.Sprintf(strings.Repeat("%v|", len(cells)), cells...), "|")
}

func sameRows(t *testing.T, got, want []string) {
	t.Helper()
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			t.Fatalf("row %d: got\n%s\nwant\n%s", i+1, got[i], want[i])
		}
	}
	if len(got) != len(want) {
		t.Fatalf("got %d rows, want %d", len(got), len(want))
	}
}

func TestParquet(t *testing.T) { testTables(t, "parquet", "s") }

// docs/formats/exports.md tells readers to undo the apostrophes like this.
const csvOriginal = `regexp_replace(s, '(^|;)''', '\1', 'g')`

func TestCSV(t *testing.T) { testTables(t, "csv", csvOriginal) }

// testTables compares all tables with the timeline. original is the SQL that gives the recorded text for a cell s.
func testTables(t *testing.T, format, original string) {
	sql := "CREATE MACRO original(s) AS " + original + ";"
	for _, tb := range table.All() {
		sql += fmt.Sprintf("CREATE TABLE %s AS FROM '%[1]s.%s';", tb.Name, format)
	}
	sql += `
		SELECT event_count, machine_count, link_count, duration_ns, complete FROM runs;
		SELECT m.name, kind, node, original(subject), original(label), m.start_ns, end_ns, m.duration_ns,
			abs(epoch_us(m.start_utc) - epoch_us(r.start_utc) - start_ns // 1000) <= 1
		FROM machines m JOIN runs r USING (run) ORDER BY machine;
		SELECT seq, at_ns, machine, from_state, to_state FROM moves JOIN runs USING (run) ORDER BY seq;
		SELECT seq, at_ns, cause, cause_kind, role, effect, effect_node FROM links JOIN runs USING (run) ORDER BY seq;
		SELECT seq, at_ns, machine, a.name, int_value, original(text_value) FROM attributes a JOIN runs USING (run) ORDER BY seq;
		SELECT seq, at_ns, node, category, tag, original(message) FROM remarks JOIN runs USING (run) ORDER BY seq;`
	eachExport(t, format, "tables", func(t *testing.T, path string, want *replay.Timeline) {
		sameRows(t, duckdb(t, path, sql), tableRows(want))
	})
}

func tableRows(timeline *replay.Timeline) []string {
	v := timeline.View()
	var machines, moves, links, attributes, remarks []string
	for _, m := range v.Machines() {
		var end, duration any = "", ""
		if motion, took := v.Of(m).Motion(); motion != replay.Running {
			end, duration = m.Born()+took, took
		}
		machines = append(machines, sqlRow(m.Name(), m.Kind().Name(), m.Node(), m.Subject(), m.Label(), m.Born(), end, duration, true))
	}
	for i := range v.Events() {
		e := timeline.Event(i)
		m := timeline.Machine(e.Machine)
		switch e.Type {
		case sm.Born:
			moves = append(moves, sqlRow(e.Seq, e.At, e.Machine, "", m.Kind().StateName(e.State)))
		case sm.Moved, sm.Failed:
			moves = append(moves, sqlRow(e.Seq, e.At, e.Machine, m.Kind().StateName(e.From), m.Kind().StateName(e.State)))
		case sm.Linked:
			links = append(links, sqlRow(e.Seq, e.At, e.Other, timeline.Machine(e.Other).Kind().Name(), e.Key, e.Machine, m.Node()))
		case sm.Attributed:
			var number any = e.Num
			if e.IsText {
				number = ""
			}
			attributes = append(attributes, sqlRow(e.Seq, e.At, e.Machine, e.Key, number, e.Text))
		case sm.Note, sm.Command, sm.Log, sm.Violation:
			remarks = append(remarks, sqlRow(e.Seq, e.At, e.Node, e.Type.Word(), e.Key, e.Text))
		}
	}
	run := []string{sqlRow(v.Events(), len(machines), len(links), v.Now(), true)}
	return slices.Concat(run, machines, moves, links, attributes, remarks)
}

func TestColumnsNeedNoQuotes(t *testing.T) {
	reserved := duckdb(t, ".", "SELECT keyword_name FROM duckdb_keywords() WHERE keyword_category <> 'unreserved'")
	for _, tb := range table.All() {
		for _, c := range tb.Columns {
			if slices.Contains(reserved, c.Name) || !slices.Contains(reserved, "end") {
				t.Errorf("%s.%s is a keyword", tb.Name, c.Name)
			}
		}
	}
}

// The recordings are too small for the corners of Parquet: several row groups, a full dictionary, and columns without values.
func TestParquetCorners(t *testing.T) {
	const rows = 1<<16 + 259
	tb := table.Table{Columns: []table.Column{
		{Name: "n", Type: table.Int}, {Name: "extreme", Type: table.Int}, {Name: "flag", Type: table.Bool}, {Name: "moment", Type: table.Time},
		{Name: "own"}, {Name: "of256"}, {Name: "of257"}, {Name: "late"}, {Name: "never"},
	}}
	var full, empty bytes.Buffer
	e := parquet.New(&full, tb)
	var err error
	for n := range int64(rows) {
		err = cmp.Or(err, e.Row([]table.Value{
			{Valid: true, Num: n}, {Valid: n%3 > 0, Num: n%2 - 1 ^ (1<<63 - 1)}, {Valid: n%5 > 0, Num: n % 2}, {Valid: true, Num: 1e15 + n},
			{Valid: true, Text: fmt.Sprint("é", n)}, {Valid: true, Text: fmt.Sprint(n % 256)}, {Valid: n%7 > 0, Text: fmt.Sprint(n / 2 % 257)},
			{Valid: n == rows-1, Text: strings.Repeat("x", 100)}, {},
		}))
	}
	dir := t.TempDir()
	err = cmp.Or(err, e.End(), parquet.New(&empty, tb).End(),
		os.WriteFile(filepath.Join(dir, "full.parquet"), full.Bytes(), 0o600), os.WriteFile(filepath.Join(dir, "empty.parquet"), empty.Bytes(), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	sameRows(t, duckdb(t, dir, fmt.Sprintf(`
		CREATE VIEW want AS SELECT n, if(n %% 3 > 0, if(n %% 2 = 1, 9223372036854775807, -9223372036854775808), NULL),
			if(n %% 5 > 0, n %% 2 = 1, NULL), make_timestamptz(1000000000000000 + n), 'é' || n, (n %% 256)::TEXT,
			if(n %% 7 > 0, (n // 2 %% 257)::TEXT, NULL), if(n = %d - 1, repeat('x', 100), NULL), NULL FROM range(%[1]d) r(n);
		SELECT count(*) FROM '*.parquet';
		SELECT count(*) FROM (FROM want EXCEPT FROM 'full.parquet');
		SELECT row_group_num_rows, stats_min_value, stats_max_value, stats_null_count, compression
		FROM parquet_metadata('full.parquet') WHERE path_in_schema IN ('n', 'own') ORDER BY row_group_id, column_id;`, rows)),
		[]string{"65795", "0", "65536|0|65535|0|ZSTD", "65536|é0|é9999|0|ZSTD", "259|65536|65794|0|ZSTD", "259|é65536|é65794|0|ZSTD"})
}

func TestHostileTextsInCSV(t *testing.T) {
	texts := []string{"=1+1", "'=1", "''", `"a",b`, " @x;-1; +2;'", `a;"=1`, "#x", `\`}
	var out bytes.Buffer
	e := table.NewCSV(&out, table.Table{Columns: []table.Column{{Name: "n", Type: table.Int}, {Name: "s"}}})
	var err error
	for _, text := range texts {
		err = cmp.Or(err, e.Row([]table.Value{{}, {Valid: true, Text: text}}))
	}
	dir := t.TempDir()
	if err = cmp.Or(err, e.End(), os.WriteFile(filepath.Join(dir, "t.csv"), out.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	sameRows(t, duckdb(t, dir, "SELECT "+csvOriginal+" FROM 't.csv'"), texts)
}
