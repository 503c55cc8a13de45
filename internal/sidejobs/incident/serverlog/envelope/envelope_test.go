package envelope

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
)

var vocabulary = NewVocabulary([]Clue{{Text: "election won"}, {Text: "node recovered", Bare: true}, {Text: "stepping down", Sure: true}},
	func(text []byte) bool {
		return hasPrefix(text, "election won") || hasPrefix(text, "node recovered") || hasPrefix(text, "stepping down")
	})

// scan describes what a scanner finds in a text.
func scan(text string) string {
	var got []string
	s := Scanner{
		Vocabulary: vocabulary,
		Found:      func(l Line) { got = append(got, describe(l)) },
		Missed:     func(number int, _ []byte) { got = append(got, fmt.Sprint("missed line ", number)) },
	}
	s.Scan(strings.NewReader(text))
	return strings.Join(got, "\n")
}

func describe(l Line) string {
	at := "no time"
	if l.Time.Form != NoTime {
		at = l.Time.Time.Format(time.RFC3339Nano) + [...]string{NoYear: " no year", NoZone: " no zone", Zoned: ""}[l.Time.Form]
	}
	var names []string
	for _, n := range l.Names {
		if n.Place.Source != Spare {
			names = append(names, string(n.Text))
		}
	}
	return fmt.Sprintf("%s|%s|%s|%s|%s|%s", at, strings.Join(names, " "), l.Program, l.Level, l.Logger, l.Message)
}

// wrappings have the time, names, program, level, logger and message that they should give.
var wrappings = []struct{ name, line, want string }{
	{"hclog", `2025-03-09T10:20:30.456Z [INFO]  agent.server.raft: election won: tally=2`,
		"2025-03-09T10:20:30.456Z|||INFO|agent.server.raft|election won: tally=2"},
	{"time zone", `2025-03-09T10:20:30.456+0530 [WARN ] nomad.raft: anything`, "2025-03-09T04:50:30.456Z|||WARN|nomad.raft|anything"},
	{"package log", `    2017/03/09 10:20:30 [ERR] raft-net: Failed to flush`, "2017-03-09T10:20:30Z no zone|||ERROR|raft-net|Failed to flush"},
	{"syslog", `Mar  9 10:20:30 db7 consul[41]: raft: Election won. Tally: 2`, "2000-03-09T10:20:30Z no year|db7|consul||raft|Election won. Tally: 2"},
	{"journald", `Mar 09 10:20:31 db7.lan nomad[41]: 2017/03/09 10:20:30 [INFO] raft: x`, "2017-03-09T10:20:30Z no zone|db7.lan|nomad|INFO|raft|x"},
	{"journald with a zone", `2017-03-09T10:20:30+01:00 db7 vault[41]: 2017/03/09 10:20:30 [INFO] raft: x`, "2017-03-09T09:20:30Z|db7|vault|INFO|raft|x"},
	{"compose", `db-1  |     2025-03-09T10:20:30.456Z [DEBUG] raft: x`, "2025-03-09T10:20:30.456Z|db-1||DEBUG|raft|x"},
	{"quoted", `> db-1  | 2025-03-09T10:20:30.456Z [INFO]  raft: x`, "2025-03-09T10:20:30.456Z|db-1||INFO|raft|x"},
	{"docker logs -t", `2025-03-09T10:20:30.999888777Z 2025-03-09T10:20:30.456Z [INFO]  raft: x`, "2025-03-09T10:20:30.456Z|||INFO|raft|x"},
	{"container runtime", `2025-03-09T10:20:30.9Z stderr F 2025-03-09T10:20:30.456Z [INFO]  raft: x`, "2025-03-09T10:20:30.456Z|||INFO|raft|x"},
	{"kubectl", `[pod/db-0/db] 2025-03-09T10:20:30.456Z [INFO]  raft: x`, "2025-03-09T10:20:30.456Z|db-0||INFO|raft|x"},
	{"grep", `a/db1.log:2025-03-09T10:20:30.456Z [INFO]  raft: x`, "2025-03-09T10:20:30.456Z|a/db1.log||INFO|raft|x"},
	{"rqlite", `[raft] 2025/03/09 10:20:30 [INFO]  compacting logs`, "2025-03-09T10:20:30Z no zone|||INFO|raft|compacting logs"},
	{"host at the end", "2025-03-09T10:20:30.456Z [INFO]  raft: x: a=1\tdb5\r", "2025-03-09T10:20:30.456Z|db5||INFO|raft|x: a=1"},
	{"source line", `db1 2025-03-09T10:20:30.456Z [INFO]  raft/raft.go:12: nomad.raft: x`, "2025-03-09T10:20:30.456Z|db1||INFO|nomad.raft|x"},
	{"in a list", `  "2025-03-09T10:20:30.456Z [ERROR] raft: x: error="a b",`, `2025-03-09T10:20:30.456Z|||ERROR|raft|x: error="a b"`},
	{"no time, no logger", `[INFO]  election won: tally=1`, "no time|||INFO||election won: tally=1"},
	{"colors", "\x1b[36mdb-1 |\x1b[0m 2025-03-09T10:20:30.456Z \x1b[94m[INFO] \x1b[0m raft: x", "2025-03-09T10:20:30.456Z|db-1||INFO|raft|x"},
	{"bare", `[store] 2025/03/09 10:20:30 node recovered`, "2025-03-09T10:20:30Z no zone|store||||node recovered"},
	{"JSON", `{"@level":"error","@message":"x","@module":"raft","@timestamp":"2025-03-09T10:20:30.456789+01:00",` +
		`"error":"a-\u003eb \"c\"","node":{},"peer":{"Suffrage":0,"ID":"i","Address":"h:1"},"term":3}`,
		`2025-03-09T09:20:30.456789Z|||ERROR|raft|x: error="a->b \"c\"" node={} peer="{Voter i h:1}" term=3`},
	{"JSON in syslog", `Mar  9 10:20:30 db7 app: {"@level":"info","@message":"election won","@timestamp":"2025-03-09T10:20:30.4Z"}`,
		"2025-03-09T10:20:30.4Z|db7|app|INFO||election won"},
	{"JSON in another order", `{"term":3,"@timestamp":"2025-03-09T10:20:30.4Z","@message":"x","@module":"raft","@level":"info"}`,
		"2025-03-09T10:20:30.4Z|||INFO|raft|x: term=3"},
	{"JSON cut off", `{"@level":"info","@message":"x","@module":"raft","@timestamp":"2025-03-09T10:20:30.4Z","a":1,"b":"c`, "2025-03-09T10:20:30.4Z|||INFO|raft|x: a=1"},
	{"docker's file", `{"log":"[INFO]  raft: x: a=\"b\"\n","stream":"stderr","time":"2025-03-09T10:20:30.4Z"}`, `2025-03-09T10:20:30.4Z|||INFO|raft|x: a="b"`},
	{"journalctl -o json", `{"_HOSTNAME":"db7","MESSAGE":"[INFO]  raft: x","__REALTIME_TIMESTAMP":"1741515630400000"}`, "2025-03-09T10:20:30.4Z|db7||INFO|raft|x"},
	{"impossible time", `9999-03-09T10:20:30.456Z [INFO]  raft: x`, "no time|||INFO|raft|x"},
	{"a month in another language", `Dez 03 10:20:30 db7 app[1]: raft: x`, "2000-01-01T10:20:30Z|db7|app||raft|x"},
	{"a date without seconds", `Wed, 3 Dec 2025 10:20 PM [INFO] raft: x`, "no time|||INFO|raft|x"},
	{"two lines in one", `[INFO] raft: x raft: stepping down`, "missed line 1\nno time|||INFO|raft|x"},
	{"a sentence", "\nI see raft: stepping down all day", "missed line 2"},
	{"records by their keys", `{"a":{"msg":"raft: election won: a=1"},"b":{"msg":"stepping down"}}`, "no time||||raft|election won: a=1\nmissed line 1"},
	{"a broken array", `[{"a":?,"msg":"stepping down"},{"msg":"raft: x"}]`, "missed line 1\nno time||||raft|x"},
	{"zeros", "raft: x\x00\x00raft: y\x00\n", "no time||||raft|x\nno time||||raft|y"},
	{"a control character before JSON", "\x1e" + `{"msg":"raft: x"}`, "no time||||raft|x"},
	{"a stray quote", "host,message\na,\"b\nc,raft: x\n", "no time|c|||raft|x"},
	{"a cell of two lines", "message,host\n\"raft: x\nraft: y\",a\n", "no time|a|||raft|x\nno time|a|||raft|y"},

	{"another logger", `2025-03-09T10:20:30.456Z [INFO]  agent.http: GET /v1/operator/raft: ok`, ""},
	{"raft in a value", `2025-03-09T10:20:30.456Z [INFO]  core: it failed: error="raft: not now"`, ""},
	{"other JSON", `{"@level":"info","@message":"x","@module":"core","@timestamp":"2025-03-09T10:20:30.4Z"}`, ""},
	{"prose", `We use raft: it works.`, ""},
	{"empty", ``, ""},
}

func TestWrappings(t *testing.T) {
	for _, w := range wrappings {
		if got := scan(w.line); got != w.want {
			t.Errorf("%s:\n got %s\nwant %s", w.name, got, w.want)
		}
	}
}

func TestStamps(t *testing.T) {
	want := time.Date(2025, 12, 3, 22, 20, 30, 25e7, time.UTC)
	for _, text := range []string{
		"Dec 3, 2025 @ 22:20:30.250", "December 3rd 2025, 22:20:30.250", "03/Dec/2025:23:20:30.25 +0100", "3 Dec 2025 22:20:30.25 GMT",
		"03.12.2025 22:20:30,250", "12/3/25 10:20:30.250 PM", "2025-12-03 23:20:30.25 +0100 CET", "2025-12-03 20:20:30.25-02",
		"2025-12-03 23:20:30.25 CET", "2025-12-03 17:20:30.25 (EST)", "2025-12-04 03:50:30.25 GMT+5:30", "Dec  4 07:20:30.25 JST 2025",
		"1764800430.25", "1764800430250", "1764800430250000000", "1.76480043025e+09",
	} {
		if got, n := readStamp([]byte(text)); n != len(text) || !got.Time.Equal(want) || got.Guessed != strings.HasPrefix(text, "12/3") {
			t.Errorf("%s: got %+v from %d bytes", text, got, n)
		}
	}
}

// BenchmarkOtherLines scans 3,000 lines that are not raft's. Such a line should allocate nothing.
func BenchmarkOtherLines(b *testing.B) {
	text := strings.Repeat(`2025-03-09T10:20:30.456Z [DEBUG] agent.http: Request finished: method=GET
{"@level":"info","@message":"x","@module":"core","@timestamp":"2025-03-09T10:20:30.4Z"}
Mar  9 10:20:30 db7 sshd[7]: session opened
`, 1000)
	b.ReportAllocs()
	for b.Loop() {
		scan(text)
	}
}

// gauge is an empty reader that measures the heap when it is read.
type gauge struct{ heap int64 }

func (g *gauge) Read([]byte) (int, error) {
	g.heap = heaptest.Live()
	return 0, io.EOF
}

// TestMemoryIsBounded measures at the end of 12 MiB that are one value, one line or one record.
func TestMemoryIsBounded(t *testing.T) {
	tier.FullOnly(t)
	const repeats = 3000
	filler := strings.Repeat("x", 4<<10)
	for _, c := range []struct {
		begin, repeated string
		found           int
	}{
		{`{"hits":[`, `{"msg":"raft: x","a":"` + filler + `"},`, repeats},
		{`[`, `"raft: ` + filler + `",`, repeats},
		{`{`, `"a":"` + filler + `",`, 0},
		{`{"a":"`, filler, 0},
		{``, `{"` + filler + `":`, 0},
		{``, filler, 0},
		{"host,message\na,\"", filler + "\n", 0},
		{"__CURSOR=1\n", "A=" + filler + "\n", 0},
	} {
		var before, after gauge
		parts := []io.Reader{&before, strings.NewReader(c.begin)}
		for range repeats {
			parts = append(parts, strings.NewReader(c.repeated))
		}
		found := 0
		s := Scanner{Vocabulary: vocabulary, Found: func(Line) { found++ }}
		s.Scan(io.MultiReader(append(parts, &after)...))
		if grown := after.heap - before.heap; grown > 4<<20 || found != c.found {
			t.Errorf("%.30q: found %d messages with %d bytes", c.begin+c.repeated, found, grown)
		}
	}
}

func FuzzOpen(f *testing.F) {
	for _, w := range wrappings {
		f.Add([]byte(w.line))
	}
	f.Add([]byte("__CURSOR=1\nMESSAGE=raft: x\n\nts=1764800430 msg=\"stepping down\"\nDec 3, 2025 @ 22:20:30\tINFO\traft\tx\t{\"a\":[1]}"))
	f.Add([]byte(`level=INFO+2 msg="election won" "a b"="\x01" raft.term=2`))
	f.Fuzz(func(t *testing.T, text []byte) {
		check := func(number int, _ []byte) {
			if number < 1 || number > bytes.Count(text, []byte("\n"))+1 {
				t.Errorf("there is no line %d", number)
			}
		}
		s := Scanner{Vocabulary: vocabulary, Missed: check, Other: func(l Line) bool { check(l.Number, nil); return true }, Found: func(l Line) {
			if check(l.Number, nil); l.Time.Form != NoTime && (l.Time.Time.Year() < 1969 || l.Time.Time.Year() > 2113) {
				t.Errorf("the time is %v", l.Time.Time)
			}
		}}
		if _, err := s.Scan(bytes.NewReader(text)); err != nil {
			t.Error(err)
		}
	})
}

func TestWordsAreFoundAnywhere(t *testing.T) {
	for _, word := range []string{"killed", "panic: ", "snapshot", "out of memory"} {
		words := NewWords(word)
		for before := range 2 * stride {
			for _, after := range []string{"", "\n", "(x)"} {
				text := strings.Repeat("/", before) + strings.ToUpper(word) + after
				if !words.In([]byte(text)) || words.In([]byte(strings.Replace(text, strings.ToUpper(word[:1]), "x", 1))) {
					t.Errorf("%q is not told from other words", text)
				}
			}
		}
	}
}
