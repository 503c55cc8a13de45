package serverlog

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/template"
	"time"

	"golang.org/x/tools/txtar"

	"raftscope/internal/sidejobs/incident/serverlog/envelope"
	"raftscope/internal/testing/tier"
)

// logged is a call of raft's logger. The templates in testdata/forms.txtar use its fields and methods.
type logged struct {
	N                    int
	At                   time.Time
	Host, Level, Message string
	values               []string // keys and values alternate
	bare                 string   // the line, if raft has not written it
}

func (l logged) ISO() string     { return l.At.Format("2006-01-02T15:04:05.000Z") }
func (l logged) Seconds() string { return fmt.Sprint(l.At.Unix(), l.At.Format(".000")) }
func (l logged) Text() string    { return strings.TrimSuffix(l.Message+": "+l.Pairs(), ": ") }
func (l logged) Line() string    { return cmp.Or(l.bare, l.ISO()+" ["+l.Level+"]  raft: "+l.Text()) }

func (l logged) Pairs() string {
	var all []string
	for pair := range slices.Chunk(l.values, 2) {
		value := pair[1]
		if strings.Contains(value, " ") {
			value = strconv.Quote(value)
		}
		all = append(all, pair[0]+"="+value)
	}
	return strings.Join(all, " ")
}

func (l logged) Members(timeKey string) (members string) {
	for pair := range slices.Chunk(l.values, 2) {
		members += fmt.Sprintf(",%q:%q", strings.Replace(pair[0], "time", timeKey, 1), pair[1])
	}
	return members
}

func (l logged) Hclog() string {
	return fmt.Sprintf(`{"@level":%q,"@message":%q,"@module":"raft","@timestamp":%q%s}`, strings.ToLower(l.Level), l.Message, l.ISO(), l.Members("time"))
}

// incident returns a log in which the first host loses its quorum. Only the form tells the hosts' names.
func incident(hosts [3]string) (log []logged) {
	at := time.Date(2025, 12, 3, 10, 0, 0, 0, time.UTC)
	say := func(host int, level, message string, values ...string) {
		at = at.Add(130 * time.Millisecond)
		log = append(log, logged{len(log) + 1, at, hosts[host], level, message, values, ""})
	}
	node := func(host int, role string) string { return fmt.Sprintf("Node at 192.0.2.%d:7 [%s]", host, role) }
	elect := func(host int, term string) {
		say(host, "INFO", "entering candidate state", "node", node(host, "Candidate"), "term", term)
		say(host, "INFO", "election won", "term", term, "tally", "2")
		say(host, "INFO", "entering leader state", "leader", node(host, "Leader"))
	}
	for host := range hosts {
		say(host, "INFO", "initial configuration", "index", "1", "servers",
			"[{Suffrage:Voter ID:x Address:192.0.2.0:7} {Suffrage:Voter ID:y Address:192.0.2.1:7} {Suffrage:Voter ID:z Address:192.0.2.2:7}]")
		say(host, "INFO", "entering follower state", "follower", node(host, "Follower"), "leader-id", "")
	}
	elect(0, "2")
	say(0, "ERROR", "failed to appendEntries to", "peer", "{Voter y 192.0.2.1:7}", "error", "dial tcp: no route; down, or gone")
	say(0, "WARN", "failed to contact", "server-id", "y", "time", "500ms")
	say(0, "WARN", "failed to contact", "server-id", "z", "time", "503ms")
	say(0, "WARN", "failed to contact quorum of nodes, stepping down")
	say(0, "INFO", "entering follower state", "follower", node(0, "Follower"))
	elect(1, "3")
	return log
}

type form struct {
	*template.Template
	begin, end string
}

func forms(t testing.TB) (all []form) {
	archive, err := txtar.ParseFile("testdata/forms.txtar")
	if err != nil {
		t.Fatal(err)
	}
	funcs := template.FuncMap{
		"json":    strconv.Quote,
		"cell":    func(s string) string { return `"` + strings.ReplaceAll(s, `"`, `""`) + `"` },
		"numbers": func(s string) string { return strings.ReplaceAll(fmt.Sprint([]byte(s)), " ", ",") },
	}
	for _, f := range archive.Files {
		parts := strings.Split(strings.NewReplacer("⇥", "\t", "␛", "\x1b").Replace(string(f.Data)), "~\n")
		if len(parts) == 1 {
			parts = []string{"", parts[0]}
		}
		all = append(all, form{template.Must(template.New(f.Name).Funcs(funcs).Parse(parts[1])), parts[0], append(parts, "")[2]})
	}
	return all
}

func (f form) write(t testing.TB, log []logged) string {
	var b strings.Builder
	for _, l := range log {
		if err := f.Execute(&b, l); err != nil {
			t.Fatal(err)
		}
	}
	if f.end != "" {
		return f.begin + strings.TrimSuffix(b.String(), ",\n") + f.end
	}
	return f.begin + b.String()
}

// meaning returns what a log says, without what depends on its form.
func meaning(t *testing.T, log string) (lines []string) {
	s := readWithin(t, 1<<24, strings.NewReader(log))
	for _, f := range s.Findings {
		lines = append(lines, f.Headline, f.Detail)
	}
	for _, e := range s.Events {
		e.Line = Line{}
		lines = append(lines, fmt.Sprint(e))
	}
	for _, v := range s.Servers {
		for i := range v.Leadership {
			v.Leadership[i].Begin = Line{}
			v.Leadership[i].End = Line{}
		}
		lines = append(lines, fmt.Sprint(v))
	}
	return append(lines, fmt.Sprint("unread: ", s.Files[0].Unread))
}

// TestFormsAgree writes one log in each form, with random names, order, layout and line ends.
func TestFormsAgree(t *testing.T) {
	tier.SlowSweep(t)
	all := forms(t)
	for i, f := range all {
		t.Run(f.Name(), func(t *testing.T) {
			tier.Sample(t, i)
			for seed := range uint64(4) {
				random := rand.New(rand.NewPCG(seed, uint64(i)))
				names := []string{"alpha", "beta", "east", "s1", "db-0", "node_3", "mar-2", "ip-10-0-0-7", "A", "3f2a9c1be0d4"}
				random.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
				log := incident([3]string(names))
				want := meaning(t, all[0].write(t, log))
				if !strings.HasPrefix(want[0], names[0]+" lost its quorum and stepped down") {
					t.Fatalf("the reference says %q", want[0])
				}
				text := writeAtRandom(t, random, f, log)
				for i, got := range meaning(t, text) {
					if got != want[i] {
						t.Fatalf("seed %d:\n got %s\nwant %s\n%.300s", seed, got, want[i], text)
					}
				}
			}
		})
	}
}

func writeAtRandom(t *testing.T, random *rand.Rand, f form, log []logged) string {
	switch random.IntN(3) {
	case 0:
		slices.Reverse(log)
	case 1:
		slices.SortStableFunc(log, func(a, b logged) int { return strings.Compare(a.Host, b.Host) })
	}
	text := f.write(t, log)
	for _, value := range []string{text, "[" + strings.ReplaceAll(text, "}\n{", "},{") + "]"} {
		var b bytes.Buffer
		if n := random.IntN(3); n == 0 && json.Compact(&b, []byte(value)) == nil || n == 1 && json.Indent(&b, []byte(value), "", "  ") == nil {
			text = b.String()
		}
	}
	if random.IntN(2) == 0 {
		text = "Here is the log.\n\n```\n" + text + "\n```\n"
	}
	return []string{"", "\ufeff"}[random.IntN(2)] + strings.ReplaceAll(text, "\n", []string{"\n", "\r\n", " \r\n", " \n"}[random.IntN(4)])
}

func TestExports(t *testing.T) {
	paths, _ := filepath.Glob("testdata/exports/*.*")
	inFolders, _ := filepath.Glob("testdata/exports/*/*")
	if paths = append(paths, inFolders...); len(paths) == 0 {
		t.Fatal("there are no exports")
	}
	for _, path := range paths {
		want, servers := "s1 lost its quorum and stepped down: s2 and s3 had not answered for 500 ms.", 3
		if strings.Contains(path, "short-levels") {
			want, servers = "s1 campaigned at least 3 times", 1
		}
		s, err := Read(t.Context(), []Input{{Path: path}}, Options{})
		if err != nil {
			t.Errorf("%s: %v", path, err)
		} else if got := s.Findings[0].Headline; !strings.HasPrefix(got, want) || len(s.Servers) != servers || s.Files[0].Unread != nil {
			t.Errorf("%s:\n%s", path, textOf(t, s))
		}
	}
}

func TestDamagedLinesAreCounted(t *testing.T) {
	for _, line := range []string{
		`a1 | [WARN] raft: failed to contact quorum of`,
		`a1 | [INFO] raft: entering candidate state:`,
		`a1 | [INFO] raft: entering candidate state: node="Node at 10.1>`,
		`a1 | [INFO] raft: election won: term=2,x`,
		`a1 | [INFO] raft: initial configuration: index=1`,
		`{"host":"a1","msg":"entering leader state","lea`,
		`<event text="entering leader state"/>`,
		`[WARN] raft: failed to contact quorum of nodes, stepping down`, // but who?
		strings.Repeat("x", 1<<17) + " entering leader state",
	} {
		s := readWithin(t, 1<<20, strings.NewReader("a1 | "+follows+"a2 | "+strings.ReplaceAll(follows, ".1:7", ".2:7")+line+"\n"))
		if u := s.Files[0].Unread; len(u) != 1 || u[0].Lines != 1 || u[0].Example.Number != 3 || len(s.Servers) != 2 {
			t.Errorf("%.70s: got %+v and %d servers", line, u, len(s.Servers))
		}
	}
}

func TestHostsAfterTheSample(t *testing.T) {
	log := strings.Repeat("prod db-0 db "+follows, sampleSize) + "prod db-1 db " + strings.ReplaceAll(follows, ".1:7", ".2:7")
	if s := readWithin(t, 1<<24, strings.NewReader(log)); s.Server("db-0") == nil || s.Server("db-1") == nil {
		t.Errorf("got %v", s.Servers)
	}
}

func TestEveryClueCanBeFound(t *testing.T) {
	for _, c := range newWordingIndex().clues() {
		if len(c.Text) < envelope.MinClue {
			t.Errorf("%q is too short", c.Text)
		}
	}
	for _, word := range alarmWords() {
		if len(word) < envelope.MinWord {
			t.Errorf("%q is too short", word)
		}
	}
}

func TestTornGzip(t *testing.T) {
	whole := zipped(follows + campaigns)
	s := readWithin(t, 1<<20, strings.NewReader(whole[:len(whole)-4]))
	if got := fmt.Sprint(s.Files[0].Unread); len(s.Events) != 2 || got != "[damage after line 2 (unexpected EOF)]" {
		t.Errorf("got %d events and %s", len(s.Events), got)
	}
}
