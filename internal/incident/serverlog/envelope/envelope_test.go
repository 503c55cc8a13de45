package envelope

import (
	"bytes"
	"fmt"
	"testing"
	"time"
)

func newOpener() *Opener {
	return &Opener{Wanted: func(text []byte) bool { return bytes.HasPrefix(text, []byte("election won")) }, Bare: []string{"election won!"}}
}

func describe(l Line) string {
	at := "no time"
	if l.Time.Form != NoTime {
		at = l.Time.Time.Format(time.RFC3339Nano) + [...]string{NoYear: " no year", NoZone: " no zone", Zoned: ""}[l.Time.Form]
	}
	return fmt.Sprintf("%s|%s|%s|%s|%s|%s", at, l.Host, l.Program, l.Level, l.Logger, l.Message)
}

// wrappings have the time, host, program, level, logger and message that they should give.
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
	{"bare", `[store] 2025/03/09 10:20:30 election won!`, "2025-03-09T10:20:30Z no zone|||||election won!"},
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

	{"another logger", `2025-03-09T10:20:30.456Z [INFO]  agent.http: GET /v1/operator/raft: ok`, ""},
	{"raft in a value", `2025-03-09T10:20:30.456Z [INFO]  core: it failed: error="raft: election won"`, ""},
	{"other JSON", `{"@level":"info","@message":"x","@module":"core","@timestamp":"2025-03-09T10:20:30.4Z"}`, ""},
	{"prose", `We use raft: it works.`, ""},
	{"empty", ``, ""},
}

func TestWrappings(t *testing.T) {
	for _, w := range wrappings {
		got := ""
		if l, ok := newOpener().Open([]byte(w.line)); ok {
			got = describe(l)
		}
		if got != w.want {
			t.Errorf("%s:\n got %s\nwant %s", w.name, got, w.want)
		}
	}
}

func TestOtherLinesAllocateNothing(t *testing.T) {
	o := newOpener()
	for _, line := range []string{
		`2025-03-09T10:20:30.456Z [DEBUG] agent.http: Request finished: method=GET`,
		`{"@level":"info","@message":"x","@module":"core","@timestamp":"2025-03-09T10:20:30.4Z"}`,
		`Mar  9 10:20:30 db7 sshd[7]: session opened`,
	} {
		raw := []byte(line)
		if n := testing.AllocsPerRun(10, func() { o.Open(raw) }); n > 0 {
			t.Errorf("%s: %v allocations", line, n)
		}
	}
}

func FuzzOpen(f *testing.F) {
	for _, w := range wrappings {
		f.Add([]byte(w.line))
	}
	f.Fuzz(func(t *testing.T, line []byte) {
		if l, ok := newOpener().Open(line); ok && l.Time.Form != NoTime && (l.Time.Time.Year() < 1969 || l.Time.Time.Year() > 2113) {
			t.Errorf("the time is %v", l.Time.Time)
		}
	})
}
