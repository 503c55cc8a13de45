package table_test

import (
	"strings"
	"testing"

	"raftscope/internal/sidejobs/export/table"
)

func encode(t *testing.T, columns []table.Column, rows ...[]table.Value) string {
	t.Helper()
	var out strings.Builder
	e := table.NewCSV(&out, table.Table{Columns: columns})
	for _, row := range rows {
		if err := e.Row(row); err != nil {
			t.Fatal(err)
		}
	}
	if err := e.End(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestTypes(t *testing.T) {
	columns := []table.Column{{Name: "n", Type: table.Int}, {Name: "b", Type: table.Bool}, {Name: "t", Type: table.Time}}
	if got := encode(t, columns); got != "n,b,t\r\n" {
		t.Errorf("without rows, got %q", got)
	}
	got := encode(t, columns, []table.Value{{Valid: true, Num: -5}, {Valid: true}, {Valid: true, Num: 1e15 + 10}}, make([]table.Value, 3))
	if want := "n,b,t\r\n-5,false,2001-09-09T01:46:40.000010Z\r\n,,\r\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTextsAreNoFormulas(t *testing.T) {
	for text, want := range map[string]string{
		"set x=-1":           "set x=-1",
		`say "a,b"`:          `"say ""a,b"""`,
		"=1+1":               "'=1+1",
		"+1":                 "'+1",
		"-1":                 "'-1",
		"@SUM(A1)":           "'@SUM(A1)",
		"＝1":                 "'＝1",
		" \u00a0=1":          "' \u00a0=1",
		"'a'":                "''a'",
		`"=1`:                `"'""=1"`,
		"a,=1":               `"a,=1"`,
		"heal ; step":        `"heal ; step"`,
		"a;=cmd|' /C x'!A0;": `"a;'=cmd|' /C x'!A0;"`,
	} {
		if got := encode(t, []table.Column{{Name: "s"}}, []table.Value{{Valid: true, Text: text}}); got != "s\r\n"+want+"\r\n" {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
