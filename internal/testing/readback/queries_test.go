package readback

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/repo"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sqlDoc has the queries of examples/sql and of docs/formats/exports.md, and what they are said to print.
type sqlDoc struct {
	scenario, views  string
	queries, outputs []string
}

func readSQLDoc(t *testing.T) (d sqlDoc) {
	read := func(path string) string {
		text, err := os.ReadFile(filepath.Join(repo.Root, path))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	d.scenario, d.views = read("examples/sql/slow.txt"), read("examples/sql/views.sql")
	for _, name := range []string{"deciding-follower", "slowest-writes", "failovers", "truncated-entries"} {
		query, output, _ := strings.Cut(read("examples/sql/"+name+".sql"), "\n-- For slow.txt, it prints:\n")
		d.queries, d.outputs = append(d.queries, query), append(d.outputs, output)
	}
	shown := regexp.MustCompile("(?s)\n## SQL\n.*?```sql\n(.*?)```\n\n((?:\\|[^\n]*\n)+)").FindStringSubmatch(read("docs/formats/exports.md"))
	if shown == nil {
		t.Fatal("the section SQL of docs/formats/exports.md has no query with its output")
	}
	d.queries, d.outputs = append(d.queries, shown[1]), append(d.outputs, shown[2])
	return d
}

// recordScenario runs a scenario, and returns the path of its recording.
func recordScenario(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "run")
	if err := os.WriteFile(path+".txt", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	raftscope(t, "run", "--record", path+".rsc", path+".txt")
	return path + ".rsc"
}

func exportParquet(t *testing.T, recording string) (folder string) {
	folder = t.TempDir()
	raftscope(t, "export", recording, "--to", "parquet", "-o", folder)
	return folder
}

func TestQueriesPrintWhatTheDocsSay(t *testing.T) {
	d := readSQLDoc(t)
	got := strings.Join(duckdb(t, exportParquet(t, recordScenario(t, d.scenario)), d.views+strings.Join(d.queries, ""), "-markdown", "-header"), "\n")
	padding := regexp.MustCompile(`\s|--+:?`)
	if padding.ReplaceAllString(got, "") != padding.ReplaceAllString(strings.Join(d.outputs, ""), "") {
		t.Errorf("examples/sql and docs/formats/exports.md must show:\n%s", got)
	}
}

// fiveNodes has a slow follower, a leader that crashes, and one that is cut off.
const fiveNodes = `cluster nodes=5 seed=1
run until leader
delay append n3 by=2ms..8ms
client rate=30 set=3 incr=1
advance 1s
crash n2
advance 3s
cut n4 | n1 n3 n5
advance 4s
heal
advance 2s
`

// The queries give the same answers as raftscope's own commands, for each write and not only for the slowest.
func TestQueriesAreTrue(t *testing.T) {
	d := readSQLDoc(t)
	sql := strings.NewReplacer("round(ns / 1e6, 1)", "ns", " LIMIT 3", "").Replace(d.views +
		"SELECT node, decided FROM (" + strings.TrimSuffix(d.queries[0], ";\n") + ") ORDER BY node;" +
		d.queries[1] +
		"SELECT at_ms, successor, leaderless_ms FROM (" + strings.TrimSuffix(d.queries[2], ";\n") + ");" +
		"SELECT name, told FROM (" + strings.TrimSuffix(d.queries[3], ";\n") + ") WHERE name IS NOT NULL AND NOT committed;")
	for name, path := range map[string]string{
		"docs": recordScenario(t, d.scenario), "five nodes": recordScenario(t, fiveNodes), "servers": recording("servers"),
	} {
		t.Run(name, func(t *testing.T) {
			v := timeline(t, path).View()
			sameRows(t, duckdb(t, exportParquet(t, path), sql), slices.Concat(slowRows(v), leaderlessRows(v), truncatedRows(v)))
		})
	}
}

// writesThat returns the writes with a certain outcome.
func writesThat(v replay.View, fits func(replay.Outcome) bool) []*replay.Machine {
	return slices.DeleteFunc(slices.Clone(v.Machines()), func(m *replay.Machine) bool {
		return m.Kind().Model() != catalog.Exec || v.Outcome(m).Entry == nil || !fits(v.Outcome(m))
	})
}

// slowRows returns what raftscope slow says: how many writes each follower decided, and the parts of each write.
func slowRows(v replay.View) (rows []string) {
	writes := writesThat(v, func(o replay.Outcome) bool { return o.Told == "ok" })
	took := func(m *replay.Machine) sm.Time { _, d := v.Of(m).Motion(); return d }
	slices.SortFunc(writes, func(a, b *replay.Machine) int {
		return cmp.Or(cmp.Compare(took(b), took(a)), cmp.Compare(v.Outcome(a).Entry.ID(), v.Outcome(b).Entry.ID()))
	})
	decided := map[string]int{}
	var parts []string
	for _, m := range writes {
		var before, disk, follower, busy, after sm.Time
		for _, p := range latency.Path(v, m) {
			switch {
			case p.Stage < latency.LeaderDisk:
				before += p.Took
			case p.Stage == latency.LeaderDisk:
				disk += p.Took
			case p.Stage < latency.ToCommit:
				follower += p.Took
			case p.Stage == latency.ToCommit:
				busy += p.Took
			default:
				after += p.Took
			}
			if p.Stage == latency.Reply || p.Stage == latency.RoundTrip {
				decided[p.Node]++
			}
		}
		parts = append(parts, sqlRow(m.Name(), took(m), before, disk, follower, busy, after))
	}
	for _, node := range slices.Sorted(maps.Keys(decided)) {
		rows = append(rows, sqlRow(node, decided[node]))
	}
	return append(rows, parts...)
}

// leaderlessRows returns what raftscope nodes says: when the last leader was lost, who came next, and how much later.
func leaderlessRows(v replay.View) (rows []string) {
	timeline, led, lost := v.Timeline(), false, sm.Time(0)
	for i := range v.Events() {
		e := timeline.Event(i)
		if m := timeline.Machine(e.Machine); m == nil || m.Kind().Model() != catalog.Node {
			continue
		}
		then := timeline.At(i + 1)
		leads := slices.ContainsFunc(then.Nodes(), func(name string) bool { n := then.Node(name); return n.Up && n.Role == catalog.Leader })
		if led && !leads {
			lost = e.At
		} else if leads && !led && lost > 0 {
			rows = append(rows, sqlRow(lost, e.Node, e.At-lost))
		}
		led = leads
	}
	return rows
}

// truncatedRows returns the writes for which raftscope history says "its entry was truncated".
func truncatedRows(v replay.View) (rows []string) {
	writes := writesThat(v, func(o replay.Outcome) bool { return o.Fate == replay.FateTruncated })
	slices.SortFunc(writes, func(a, b *replay.Machine) int { return cmp.Compare(v.Outcome(a).Entry.ID(), v.Outcome(b).Entry.ID()) })
	for _, m := range writes {
		rows = append(rows, sqlRow(m.Name(), v.Outcome(m).Told))
	}
	return rows
}
