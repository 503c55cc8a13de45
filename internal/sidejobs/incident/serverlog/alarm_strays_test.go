package serverlog

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	lostQuorum = "2025-03-09T10:00:02.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down\n"
	overLimit  = "2025-03-09T10:00:01.000Z [ERROR] rpc: over the limit\n"
)

func isMeanwhile(f Finding) bool { return f.Topic == TopicMeanwhile }

// meanwhile returns the text of the finding that quotes other errors, or nothing.
func meanwhile(s *Story) string {
	if i := slices.IndexFunc(s.Findings, isMeanwhile); i >= 0 {
		return s.Findings[i].Headline + " " + s.Findings[i].Detail
	}
	return ""
}

func TestStraysAreQuoted(t *testing.T) {
	const once = "a logged an error at 10:00:01.000 (a.log:1): over the limit."
	early := strings.Replace(overLimit, "T10", "T09", 1)
	rare := strings.Replace(overLimit, "over the limit", "bad token", 1)
	numbered := func(id string) string { return strings.Replace(overLimit, "limit", "limit for "+id, 1) }

	for _, c := range []struct{ name, log, want string }{
		{"hclog", overLimit + lostQuorum, once},
		{"slog", `time=2025-03-09T11:00:01.000+01:00 level=ERROR msg="over the limit" max=9` + "\n" + lostQuorum, once},
		{"JSON", `{"time":"2025-03-09T10:00:01.000Z","level":"ERROR","msg":"over the limit"}` + "\n" + lostQuorum, once},
		{"commonest first", rare + numbered("4fe") + numbered("a07") + lostQuorum, "problem, a logged at least 2 errors like this from 10:00:01.000 (a.log:2)"},
		{"usual last", early + early + overLimit + overLimit + rare + lostQuorum,
			"bad token. a logged at least 2 errors like this from 10:00:01.000 (a.log:3), and also at other times"},
		{"its own host", "b1 | " + follows + "b1 | " + overLimit + "b2 | " + lostQuorum, "problem, b1 logged"},
		{"after a flood", strings.Repeat(early, 3*maxStrays) + lostQuorum + rare, "bad token"},

		{"no problem", follows + overLimit, ""},
		{"another time", early + lostQuorum, ""},
		{"a warning", strings.Replace(overLimit, "ERROR", "WARN", 1) + lostQuorum, ""},
		{"either host", "b1 | " + follows + overLimit + "b2 | " + lostQuorum, ""},
		{"another host", "b1 | " + overLimit + "b2 | " + lostQuorum, ""},
		{"another program", "Mar  9 10:00:01 b1 web[1]: " + overLimit + "Mar  9 10:00:02 b1 db[2]: " + lostQuorum, ""},
	} {
		s := readWithin(t, 1<<20, strings.NewReader(c.log))
		checkStory(t, s)
		if got := meanwhile(s); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got %q, expected %q", c.name, got, c.want)
		}
	}
}

func TestStraysNeverBecomeTheHeadline(t *testing.T) {
	failures := strings.Repeat("2025-03-09T10:00:02.000Z [ERROR] raft: failed to heartbeat to: peer=10.1.0.2:7 error=EOF\n", 9)
	overview := func(log string) string {
		return readWithin(t, 1<<20, strings.NewReader(log)).Overview(TextOptions{Width: 1000})
	}

	headline, _, _ := strings.Cut(overview(failures), "\n\n")
	if got := overview(overLimit + failures); !strings.HasPrefix(got, headline+"\n\n") || strings.Contains(got, "over the limit") {
		t.Errorf("expected only %q above the table, got\n%s", headline, got)
	}
}

func TestCopiedStraysCountOnce(t *testing.T) {
	s, err := readFiles(t, Options{}, "a.log.1", overLimit+lostQuorum, "a.log", overLimit+lostQuorum)
	if err != nil {
		t.Fatal(err)
	}
	if got := meanwhile(s); !strings.Contains(got, "a logged an error at") {
		t.Errorf("got\n%s", got)
	}
}

func TestStraysNextToRaftsLinesRemain(t *testing.T) {
	flood := strings.Repeat("2025-03-09T11:00:00.000Z [ERROR] rpc: bad token\n", maxStrays)
	r := newReader()
	defer r.spill.close()
	for _, log := range []string{lostQuorum + overLimit, flood, flood} {
		if err := r.readFrom(t.Context(), &logFile{Path: "a.log"}, strings.NewReader(log)); err != nil {
			t.Fatal(err)
		}
	}

	remains := slices.ContainsFunc(r.strays, func(st *strayError) bool { return st.line.Text == "over the limit" })
	if !remains || len(r.strays) > maxStrays {
		t.Errorf("it remains: %v, among %d", remains, len(r.strays))
	}
}

// TestStraysChangeNothingElse compares a log that has errors at random places with one that has INFO lines there.
func TestStraysChangeNothingElse(t *testing.T) {
	for seed := range uint64(10) {
		read := func(level string) *Story {
			random := rand.New(rand.NewPCG(seed, 0))
			var log []logged
			for _, l := range incident([3]string{"s1", "s2", "s3"}) {
				at := l.At.Add(time.Duration(random.IntN(30)-15) * time.Second)
				log = append(log, logged{At: at, Host: fmt.Sprint("s", 1+random.IntN(4)), Level: level, Message: "over the limit"}, l)
			}
			log = log[:len(log)-6] // nobody wins again
			return readWithin(t, 1<<20, strings.NewReader(slogText(t, log, "")))
		}

		with := read("ERROR")
		without := read("INFO")
		if meanwhile(with) == "" {
			t.Errorf("seed %d: no error is quoted", seed)
		}

		with.Findings = slices.DeleteFunc(with.Findings, isMeanwhile)
		if textOf(t, with) != textOf(t, without) || !reflect.DeepEqual(with.Events, without.Events) {
			t.Errorf("seed %d: got\n%s\nexpected\n%s", seed, textOf(t, with), textOf(t, without))
		}
	}
}
