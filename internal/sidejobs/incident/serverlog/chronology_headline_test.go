package serverlog

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident/serverlog/overview"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

// firstLines returns the first 20 lines of a report, unwrapped.
func firstLines(s *Story) string {
	lines := strings.Split(s.Overview(TextOptions{Width: 80}), "\n")
	return strings.Join(strings.Fields(strings.Join(lines[:min(len(lines), 20)], " ")), " ")
}

// checkEpisode checks that a story has only an episode of one topic, or none, and begins with it.
func checkEpisode(t *testing.T, s *Story, want Topic, says string) {
	t.Helper()
	var got Topic
	for _, f := range s.Findings {
		if f.episode != nil {
			got += f.Topic
		}
	}
	if got != want || want != "" && (s.headline().kind != headEpisode || slices.Contains(topicsOfProblems(s), TopicFlapping)) {
		t.Errorf("got the episodes %q, expected only %q, as the headline", got, want)
	}

	for part := range strings.SplitSeq(says, "|") {
		if !strings.Contains(firstLines(s), part) {
			t.Errorf("expected %q", part)
		}
	}
	if t.Failed() {
		t.Log("\n" + s.Overview(TextOptions{Width: 120}))
	}
}

// In these runs, n1 leads at first. Those without a topic are controls.
func TestEpisodesOfRuns(t *testing.T) {
	const (
		write  = "; write n1 set x 1; advance 15s"
		heal   = "; heal; advance 15s"
		twoLag = "drop append-rpc n1>n2; drop append-rpc n1>n3" + write
	)
	for name, c := range map[string]struct {
		cluster, faults string
		topic           Topic
		says            string
	}{
		"the leader is cut off": {"nodes=3", "cut n1 | n2 n3" + write + heal, TopicPartition, "separate n1 from n2 and n3.| again "},
		"a follower is cut off": {"nodes=3", "cut n3 | n1 n2" + write, TopicPartition, "separate n3 from n1 and n2.|The last of these"},
		"two against three":     {"nodes=5", "cut n1 n4 | n2 n3 n5" + write + heal, TopicPartition, "separate n1 and n4 from n2, n3 and n5.| again "},
		"without pre-votes":     {"nodes=5 PreVoteDisabled=true", "cut n1 n4 | n2 n3 n5" + write + heal, TopicPartition, "n1 and n4 from| again "},
		"two against two":       {"nodes=4", "cut n1 n2 | n3 n4" + write + heal, TopicPartition, "n1 and n2 from n3 and n4"},

		"entries are lost":      {"nodes=3", twoLag, TopicReplication, "n1 fails to replicate to n2 and n3|cannot commit"},
		"they pass again":       {"nodes=3", twoLag + "; clear 1; clear 2; advance 15s", TopicReplication, " again "},
		"half of four":          {"nodes=4", twoLag, TopicReplication, "to n2 and n3"},
		"one dead and one lags": {"nodes=3", "crash n2; advance 5s; drop append-rpc n1>n3" + write, TopicReplication, "to n2 and n3"},
		"two disks are full":    {"nodes=3", "disk n2 full; disk n3 full" + write, TopicReplication, "to n2 and n3|no space left"},

		"a backup": {"nodes=3", "write n1 set x 0 wait; snapshot n1" + write + "; restore from=n1 wait; advance 2s", TopicRestore, "n1 restored a backup"},

		"a dead follower":       {"nodes=3", "crash n2" + write, "", ""},
		"a dead leader":         {"nodes=3", "crash n1; advance 15s; restart n1; advance 15s", "", ""},
		"a dead majority":       {"nodes=3", "crash n2; crash n3" + write + "; restart n2; advance 5s", "", ""},
		"they die in turn":      {"nodes=3", "crash n2; crash n3; advance 9s; crash n1; restart n2; advance 9s; crash n2; restart n1; advance 9s", "", ""},
		"a paused leader":       {"nodes=3", "freeze n1 fully; advance 15s; thaw n1; advance 5s", "", ""},
		"a paused majority":     {"nodes=3", "freeze n2 fully; freeze n3 fully" + write + "; thaw n2; thaw n3; advance 5s", "", ""},
		"a slow follower":       {"nodes=3", "delay append n3 by=20s" + write, "", ""},
		"a slow minority":       {"nodes=5", twoLag, "", ""},
		"slow non-voters":       {"nodes=3", "demote n2 wait; demote n3 wait; " + twoLag, "", ""},
		"they lag in turn":      {"nodes=3", "drop append-rpc n1>n2" + write + "; clear 1; advance 12s; drop append-rpc n1>n3" + write, "", ""},
		"a snapshot at a start": {"nodes=3", "write n1 set x 0 wait; advance 1s; snapshot n2; advance 1s; crash n2; restart n2; advance 2s", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, name != "entries are lost")
			run := scenariotest.Lines(t, "cluster "+c.cluster+"\ncampaign n1; run until leader n1; advance 2s\n"+c.faults)
			checkEpisode(t, storyOf(t, run, scenario.LogOptions{Level: "INFO"}), c.topic, c.says)

			// Raft logs a restore and a demotion as INFO.
			switch quiet := storyOf(t, run, scenario.LogOptions{Level: "WARN"}); {
			case c.topic == TopicRestore:
				checkEpisode(t, quiet, "", "")
			case strings.Contains(c.faults, "demote"):
				checkEpisode(t, quiet, TopicReplication, "Unless it has a majority without them")
			default:
				checkEpisode(t, quiet, c.topic, "")
			}
		})
	}
}

// repeated returns the lines of a sketch for each second of a time.
func repeated(from, to int, lines ...string) (all string) {
	for at := from; at < to; at++ {
		for _, line := range lines {
			all += fmt.Sprintf("; %d %s", at, line)
		}
	}
	return all
}

func TestFirstLines(t *testing.T) {
	const full = ` ERROR failed to append to logs: error="no space left on device"`
	for name, c := range map[string]struct {
		lines string
		topic Topic
		says  string
	}{
		"a firewall rejects": {"; 10 c misses a" + repeated(10, 20, "c asks a connection refused", "c asks b connection refused", "a appends c connection refused"),
			"", "requests from a to c fail: connection refused|requests from c to a and b fail"},
		"a certificate":         {repeated(10, 20, "a appends b x509: certificate has expired"), "", "A request from a to b failed (a.log:13): x509"},
		"a renewed certificate": {repeated(10, 30, "a appends b x509: certificate has expired") + "; 30 a pipes b", "", "A request from a to b failed"},
		"a name at the start":   {repeated(3, 6, "a appends b no such host") + "; 6 a pipes b", "", "The logs show no outage."},
		"many deaths and a disk": {"; 9 a" + full + repeated(10, 11, "a SAYS panic: x", "b SAYS panic: y", "c SAYS panic: z", "d SAYS panic: w"),
			"", "a panicked|The storage of a failed once: no space left"},
		"a snapshot on a full disk": {`; 9 b ERROR failed to take snapshot: error="write: no space left on device"`, "", "no space left"},
	} {
		t.Run(name, func(t *testing.T) { checkEpisode(t, sketch(t, formed+c.lines), c.topic, c.says) })
	}
}

func TestPartitionWithAnyRequestTimeout(t *testing.T) {
	for _, timeout := range []int{1, 10, 25, 120} {
		failures := repeated(10+timeout, 13+timeout, "c retries", "c asks a i/o timeout", "c asks b i/o timeout", "a appends c i/o timeout")
		checkEpisode(t, sketch(t, formed+"; 10 c misses a"+failures), TopicPartition, "From 10:00:10.000, a partition may separate c")
	}
}

// A leader that is paused does not answer either.
func TestPartitionNeedsTheLastLeadersFailures(t *testing.T) {
	for caller, want := range map[string]bool{"a": true, "b": false} {
		s := sketch(t, formed+"; 10 c misses a"+repeated(11, 15, "c asks a i/o timeout", "c asks b i/o timeout", caller+" appends c i/o timeout"))
		if slices.Contains(topicsOfProblems(s), TopicPartition) != want {
			t.Errorf("if %s misses c, got\n%s", caller, textOf(t, s))
		}
	}
}

// The lines of these episodes are thinned out long before the logs end.
func TestEpisodesInALongLog(t *testing.T) {
	tier.Slow(t)
	const timeout = `ERROR failed to appendEntries to: peer=%s error="i/o timeout"`
	for topic, round := range map[Topic]func(w *writer){
		TopicRestore: func(w *writer) { w.say(1, "INFO restored user snapshot: index=9") },
		TopicReplication: func(w *writer) {
			w.say(1, timeout, voter(2))
			w.say(1, timeout, voter(3))
		},
		TopicPartition: func(w *writer) {
			w.say(1, timeout, voter(3))
			w.campaign(3)
			w.term--
			w.failVote(3, 1, "i/o timeout")
			w.failVote(3, 2, "i/o timeout")
		},
	} {
		w := newWriter(0)
		w.routine("snapshots", 100)
		for range 200 {
			round(w)
			w.wait(5 * time.Second)
		}
		w.say(1, "INFO pipelining replication: peer=%s", voter(3))
		w.routine("snapshots", 100)
		checkEpisode(t, checkThinned(t, layouts["one file"](w)...), topic, "")
	}
}

func pageOfTroubles(t *testing.T) *overview.Page {
	w := newWriter(0)
	troubles["lease"](w, 12)
	troubles["disk"](w, 1)
	return readInChapters(t, generous, saved(t, layouts["one file"](w)...)).Page()
}

func TestTableFitsItsScreen(t *testing.T) {
	page := pageOfTroubles(t)
	whole := len(page.Table(200, 1000))
	for _, size := range [][2]int{{58, 45}, {78, 35}, {120, 50}, {200, whole}} {
		lines := page.Table(size[0], size[1])
		isTooWide := func(l overview.Line) bool { return utf8.RuneCountInString(l.Text) > size[0] }
		if len(lines) > size[1] || len(lines) < size[1]-10 || slices.ContainsFunc(lines[:len(lines)-1], isTooWide) {
			t.Errorf("%v has %d lines: %v", size, len(lines), lines)
		}
		if isShort := strings.HasSuffix(lines[len(lines)-1].Text, "not shown"); isShort != (size[1] < whole) {
			t.Errorf("%v ends with %q", size, lines[len(lines)-1].Text)
		}
	}
}

func TestWideRowsKeepTheirWords(t *testing.T) {
	for servers, width := range map[int]int{3: 58, 5: 80, 9: 58} {
		row := overview.Row{To: time.Time{}.Add(time.Minute), States: slices.Repeat([]string{"unreachable"}, servers), Leadership: overview.UnknownLeader}
		page := overview.Page{Servers: slices.Repeat([]string{"server"}, servers), Rows: []overview.Row{row}}

		screen := ""
		for _, line := range page.Table(width, 40) {
			screen += line.Text + "\n"
		}
		for _, text := range []string{screen, page.TableText(width, true)} {
			overflows := slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool { return len(line) > width })
			if overflows || strings.Count(text, "unreachable") != servers || !strings.Contains(text, "leader unknown") {
				t.Errorf("%d servers in %d columns:\n%s", servers, width, text)
			}
		}
	}
}

func TestStoredPage(t *testing.T) {
	page := pageOfTroubles(t)
	if got := overview.Load(page.Attrs()); !reflect.DeepEqual(got, page) {
		t.Errorf("got %+v, expected %+v", got, page)
	}

	for name, row := range map[string]string{"stripped": `{"from":…`, "too short": `{"states":["up"]}`} {
		if overview.Load(append(page.Attrs(), overview.Attr{Key: "row", Text: row})) != nil {
			t.Errorf("a row is %s, and the page still loads", name)
		}
	}
}
