package derive_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/stuck"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var (
	excerptSeed = flag.Uint64("excerpt-seed", 1, "the seed of the first run")
	excerptRuns = flag.Int("excerpt-runs", 16, "how many runs to cut excerpts from")
)

const stampLayout = "2006-01-02T15:04:05.000Z"

// truth is a run with its complete logs.
type truth struct {
	timeouts
	run     replay.View
	logs    map[string][]logLine
	moments []replay.View // before and after each line, and at least every heartbeat timeout
}

type logLine struct {
	at          time.Duration
	level, text string // the text has no time
}

func randomTruth(t *testing.T, seed uint64, tm timeouts) *truth {
	return truthOf(t, randomRun(t, seed, tm), tm)
}

func truthOf(t *testing.T, run replay.View, tm timeouts) *truth {
	all := &truth{timeouts: tm, run: run, logs: map[string][]logLine{}}
	for _, node := range run.Roster() {
		var b strings.Builder
		if err := scenario.WriteLog(t.Context(), &b, run, node, scenario.LogOptions{Level: "DEBUG", Start: began}); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(b.String()) {
			stamp, text, _ := strings.Cut(line, " ")
			at, err := time.Parse(stampLayout, stamp)
			if err != nil {
				t.Fatal(err)
			}
			all.logs[node] = append(all.logs[node], logLine{at.Sub(began), text[1:strings.Index(text, "]")], text})
		}
	}
	for at := sm.Time(0); at < run.Now(); at += sm.Time(tm.heartbeat) { // a healthy cluster has no events
		all.moments = append(all.moments, run.Timeline().AtTime(at).Later(at))
	}

	var last sm.Time
	for i := range run.Events() {
		if e := run.Timeline().Event(i); e.Type == sm.Log || e.At-last > sm.Time(min(tm.heartbeat, time.Second)/20) {
			all.moments, last = append(all.moments, run.Timeline().AtTime(e.At-1).Later(e.At-1), run.Timeline().AtTime(e.At)), e.At
		}
	}
	slices.SortStableFunc(all.moments, func(a, b replay.View) int { return cmp.Compare(a.Now(), b.Now()) })
	return all
}

// ever reports whether a test holds at some moment in a time. Logs round their times down to milliseconds.
func (all *truth) ever(from, to time.Duration, test func(replay.View) bool) bool {
	index := func(at time.Duration) int {
		i, _ := slices.BinarySearchFunc(all.moments, sm.Time(at), func(v replay.View, at sm.Time) int { return cmp.Compare(v.Now(), at) })
		return i
	}
	first := index(from - time.Millisecond)
	return slices.ContainsFunc(all.moments[first:max(first, index(to+time.Millisecond+1))], test)
}

// count returns how many lines of some servers in a time have a text.
func (all *truth) count(servers string, from, to time.Duration, text string) (n int) {
	for _, server := range nodeName.FindAllString(servers, -1) {
		for _, l := range all.logs[server] {
			if l.at >= from && l.at <= to && strings.Contains(l.text, text) {
				n++
			}
		}
	}
	return n
}

// mentions reports whether a server logs a failure to reach a peer in a time.
func (all *truth) mentions(server string, from, to time.Duration, peer string) bool {
	return slices.ContainsFunc(all.logs[server], func(l logLine) bool {
		return l.at >= from && l.at <= to && strings.Contains(l.text, "failed to") && strings.Contains(l.text, peer)
	})
}

var nodeName = regexp.MustCompile(`n\d`)

func leads(name string) func(replay.View) bool {
	return func(v replay.View) bool { return v.Node(name).Up && v.Node(name).Role == catalog.Leader }
}

// excerpt is what somebody pastes of the logs of a run.
type excerpt struct {
	*truth
	pasted  map[string][]logLine
	ahead   map[string]time.Duration
	untimed bool
	end     time.Duration // of the last line
}

func (all *truth) randomExcerpt(rnd *rand.Rand) *excerpt {
	x := &excerpt{truth: all, pasted: map[string][]logLine{}, ahead: map[string]time.Duration{}, untimed: rnd.IntN(8) == 0}
	levels := []string{"DEBUG INFO WARN ERROR", "INFO WARN ERROR", "INFO WARN ERROR", "WARN ERROR", "ERROR", "INFO"}[rnd.IntN(6)]
	span := func() (from, to time.Duration) {
		from = time.Duration(rnd.Int64N(int64(all.run.Now()))) - 3*time.Second
		return from, from + time.Duration(rnd.Int64N(int64(4*time.Second<<rnd.IntN(5))))
	}
	from, to := span()
	ownSpans, few, skewed := rnd.IntN(4) == 0, rnd.IntN(4) == 0, rnd.IntN(8) == 0
	nodes := all.run.Roster()
	for _, i := range rnd.Perm(len(nodes))[:1+rnd.IntN(len(nodes))] {
		if ownSpans {
			from, to = span()
		}
		lines := slices.DeleteFunc(slices.Clone(all.logs[nodes[i]]), func(l logLine) bool {
			return l.at < from || l.at > to || !strings.Contains(levels, l.level)
		})
		if len(lines) == 0 {
			continue
		}
		if few {
			lines = lines[rnd.IntN(len(lines)):]
			lines = lines[:min(len(lines), 1+rnd.IntN(12))]
		}
		if skewed {
			x.ahead[nodes[i]] = time.Duration(rnd.IntN(1<<rnd.IntN(22))) * time.Millisecond
		}
		x.pasted[nodes[i]], x.end = lines, max(x.end, lines[len(lines)-1].at)
	}
	return x
}

func (x *excerpt) read(t *testing.T, dir string) *serverlog.Story {
	var inputs []serverlog.Input
	for _, node := range slices.Sorted(maps.Keys(x.pasted)) {
		var b strings.Builder
		for _, l := range x.pasted[node] {
			if !x.untimed && l.text != panicLine {
				b.WriteString(began.Add(l.at+x.ahead[node]).Format(stampLayout) + " ")
			}
			b.WriteString(l.text)
		}
		in := serverlog.Input{Path: node, From: filepath.Join(dir, node)}
		if err := os.WriteFile(in.From, []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
		inputs = append(inputs, in)
	}
	story, err := serverlog.Read(t.Context(), inputs, serverlog.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return story
}

// claim is a sentence of a finding.
type claim struct {
	*excerpt
	words        []string      // the groups of its pattern, from 1
	at, from, to time.Duration // the true times of the finding, and of its first and its last line
}

func (c claim) number(i int) int {
	n, _ := strconv.Atoi(strings.NewReplacer("once", "1", "twice", "2", " times", "").Replace(c.words[i]))
	return n
}

func (c claim) duration(i int) time.Duration {
	d, _ := time.ParseDuration(strings.NewReplacer(" min", "m", " ", "").Replace(c.words[i]))
	return d
}

// precision returns how far a duration can be rounded.
func (c claim) precision(i int) time.Duration {
	if strings.HasSuffix(c.words[i], "min") {
		return time.Minute / 2
	}
	return rounding
}

func (c claim) time(i int) time.Duration {
	t, _ := time.Parse("15:04:05.000", c.words[i])
	return (t.Sub(t.Truncate(time.Hour)) + time.Hour - began.Sub(began.Truncate(time.Hour))) % time.Hour
}

// each reports whether all servers in a group pass a test.
func (c claim) each(i int, test func(name string) bool) bool {
	return !slices.ContainsFunc(nodeName.FindAllString(c.words[i], -1), func(name string) bool { return !test(name) })
}

const rounding = 60 * time.Millisecond // of durations in sentences

// check says how to compare a sort of claim with the run.
type check struct {
	pattern  *regexp.Regexp
	oneClock bool // it only holds if the clocks agree, which the story does not claim
	holds    func(c claim) bool
}

func says(pattern string) *regexp.Regexp {
	return regexp.MustCompile(strings.NewReplacer("NAMES", `(n\d(?:(?:,| and) n\d)*)`, "NAME", `(n\d)`, "OFTEN", `(once|twice|\d+ times)`,
		"LONG", `([\d.]+ (?:ms|s|min))\b`, "TIME", `(?:\w+ \d+ )?(\d\d:\d\d:[\d.]{6})`).Replace(pattern))
}

var checks = map[string]check{
	"term": {says(`NAME \(term (\d+)\)`), false, func(c claim) bool {
		return c.ever(0, c.end, func(v replay.View) bool {
			return leads(c.words[1])(v) && v.Node(c.words[1]).Term == uint64(c.number(2))
		})
	}},
	"led": {says(`(?:only leader .* is|leaders .* are|show that|the leader) NAMES`), false, func(c claim) bool {
		return c.each(1, func(name string) bool { return c.ever(0, c.end, leads(name)) })
	}},
	"logs as the leader": {says(`At TIME, NAME logs as the leader\.`), true, func(c claim) bool {
		return c.ever(c.time(1)-c.lingering(), c.time(1), leads(c.words[2]))
	}},
	"led meanwhile": {says(`of that time show NAMES as the leader`), true, func(c claim) bool {
		return c.each(1, func(name string) bool { return c.ever(c.at-c.lingering(), c.to, leads(name)) })
	}},
	"belief": {says(`NAME (?:still named|names) NAME`), false, func(c claim) bool { return c.count(c.words[1], 0, c.end, "leader-id="+c.words[2]) > 0 }},
	"next leader": {says(`(?:next leader in raft's lines is|led before) NAME|NAME(?: \(term \d+\))? leads later`), true, func(c claim) bool {
		return c.ever(c.at, c.end, leads(c.words[1]+c.words[2]))
	}},
	"time to the next leader": {says(`is NAME \(term \d+\), LONG later`), true, func(c claim) bool {
		return c.count(c.words[1], c.at+c.duration(2)-2*c.precision(2), c.at+c.duration(2)+2*c.precision(2), "election won") > 0
	}},
	"stepped down": {says(`^NAME (?:lost its quorum and stepped down|stepped down because)`), false, func(c claim) bool {
		return c.ever(c.at-rounding, c.at, leads(c.words[1])) &&
			c.ever(c.at, c.at+c.lingering(), func(v replay.View) bool { return !leads(c.words[1])(v) })
	}},
	"stopped as the leader": {says(`^NAME stopped or crashed while`), false, func(c claim) bool {
		led := false
		return c.ever(c.from, c.to, func(v replay.View) bool {
			was := led
			led = leads(c.words[1])(v)
			return was && (!v.Node(c.words[1]).Up || v.Node(c.words[1]).Stopping)
		})
	}},
	"two leaders": {says(`had won LONG earlier`), true, func(c claim) bool {
		return c.ever(c.from, c.to, func(v replay.View) bool { return v.Count(catalog.Node, catalog.Leader) > 1 })
	}},
	"transfer": {says(`^NAME may have transferred`), true, func(c claim) bool {
		return c.count(c.words[1], c.at-time.Second, c.at, "starting leadership transfer") > 0
	}},
	"flapping": {says(`lost at least OFTEN`), false, func(c claim) bool {
		return c.count("n1 n2 n3 n4 n5", 0, c.to, "election won") >= c.number(1)
	}},
	"campaigns": {says(`^NAMES campaigned (?:at least )?OFTEN`), true, func(c claim) bool {
		said := func(text string) int { return c.count(c.words[1], c.from-c.lingering(), c.to+rounding, text) }
		return max(said("entering candidate state"), said("reached, ")) >= c.number(2)
	}},
	"restarts": {says(`^NAME restarted (?:raft )?OFTEN`), false, func(c claim) bool {
		return c.count(c.words[1], max(c.from, c.heartbeat), c.to+rounding, "initial configuration") == c.number(2)
	}},
	"late step-down": {says(`^NAME only stepped down after NAME`), true, func(c claim) bool {
		return c.ever(c.from, c.to, func(v replay.View) bool { return leads(c.words[1])(v) && leads(c.words[2])(v) })
	}},
	"silent peers": {says(`^NAME lost its quorum and stepped down: NAMES had not answered`), false, func(c claim) bool {
		return c.each(2, func(peer string) bool {
			return c.mentions(c.words[1], c.at-30*max(c.heartbeat, time.Second), c.at, peer)
		})
	}},
	"nothing listened": {says(`listened at the address of NAMES`), false, func(c claim) bool {
		return c.each(1, func(name string) bool {
			return c.ever(c.from-c.lingering(), c.end, func(v replay.View) bool { return !v.Node(name).Up || v.Node(name).Stopping })
		})
	}},
	"runs": {says(`NAME (?:still logs|starts) at TIME`), true, func(c claim) bool { return c.count(c.words[1], c.time(2), c.time(2), "") > 0 }},
	"cut": {says(`^NAMES may have been cut off from NAMES`), true, func(c claim) bool {
		return c.each(1, func(name string) bool {
			return c.each(2, func(peer string) bool {
				return c.ever(c.from-c.lingering(), c.to, func(v replay.View) bool { return v.IsCut(name, peer) || v.IsCut(peer, name) })
			})
		})
	}},
	"answer": {says(`NAME gets an answer from NAME at TIME`), true, func(c claim) bool {
		return c.ever(c.time(3)-rounding, c.time(3), func(v replay.View) bool { return v.Node(c.words[2]).Up && !v.IsCut(c.words[2], c.words[1]) })
	}},
	"duration": {says(`(?:times|twice) in LONG`), true, func(c claim) bool {
		return !c.untimed && c.duration(1) > 0 && c.duration(1) <= c.end-c.from+c.precision(1)
	}},
	"time": {says(`TIME|LONG (?:later|earlier)`), false, func(c claim) bool { return !c.untimed }},
}

// rareChecks need more excerpts than the quick tests have.
var rareChecks = []string{"transfer", "two leaders", "late step-down"}

// impossible are the topics of what no random run does.
var impossible = []serverlog.Topic{
	serverlog.TopicUnread, serverlog.TopicClusters, serverlog.TopicSameTerm, serverlog.TopicLoopback, serverlog.TopicSameAddress,
	serverlog.TopicPanic, serverlog.TopicDeath, serverlog.TopicLostData, serverlog.TopicRecovery,
	serverlog.TopicSameID, serverlog.TopicMoved, serverlog.TopicSealed, serverlog.TopicStopped, serverlog.TopicRestore,
}

// hasInstallLoop is the only way in which replication fails for long in a random run, while heartbeats pass. It is a bug of raft.
func hasInstallLoop(v replay.View) bool {
	return slices.ContainsFunc(stuck.At(v), func(x stuck.Item) bool { return x.Kind == stuck.Install })
}

// judge calls verdict for each claim of a story.
func (x *excerpt) judge(story *serverlog.Story, verdict verdictFunc) {
	for _, f := range story.Findings {
		c, text := claim{excerpt: x, from: x.end}, f.Headline+" "+f.Detail
		for _, e := range f.Events {
			at := x.pasted[e.Line.File][e.Line.Number-1].at
			if c.from, c.to = min(c.from, at), max(c.to, at+e.Until.Sub(e.At)); e.At.Equal(f.At) {
				c.at = at
			}
		}
		for sort, check := range checks {
			if check.oneClock && len(x.ahead) > 0 {
				continue
			}
			for _, c.words = range check.pattern.FindAllStringSubmatch(text, -1) {
				verdict(sort, check.holds(c), text)
			}
		}
		verdict("topic", !slices.Contains(impossible, f.Topic), text)
		if f.Topic == serverlog.TopicReplication {
			verdict("replication", x.ever(c.from, c.to+x.twoLeases(), hasInstallLoop), text)
		}
		if f.Topic == serverlog.TopicHealthy && len(x.ahead) == 0 {
			verdict("all-clear", x.ever(x.end, x.end, func(v replay.View) bool { return v.NewestLeader() != "" }), text)
		}
	}
	for _, s := range story.Servers {
		if s.HasLog() {
			verdict("identity", len(s.Files) == 1 && (s.ID == "" || s.ID == s.Files[0]), fmt.Sprint(s.Files, " is ", s.ID))
			verdict("clock", x.allows(s.Files[0], s.Clock), fmt.Sprintf("%s has %+v, and the truth is %v", s.Name, s.Clock, x.ahead))
		}
	}
}

// allows reports whether a clock is within its margin. An undecided one is at least that far from some other clock.
func (x *excerpt) allows(name string, c serverlog.Clock) bool {
	if c.Decided() {
		return (x.ahead[name] - x.ahead[c.Reference] - c.Offset).Abs() <= c.Error
	}
	slack := time.Duration(0)
	if c.Offset%(15*time.Minute) == 0 { // it is rounded to a time zone
		slack = time.Minute
	}
	for _, other := range x.ahead {
		if (x.ahead[name]-other).Abs()+slack >= c.Offset.Abs() {
			return true
		}
	}
	return c.Offset == 0
}

// judgeCounts compares the warnings and errors that the findings cover with those of the excerpt.
func (x *excerpt) judgeCounts(story *serverlog.Story, verdict verdictFunc) {
	for _, s := range story.Servers {
		left := 0
		for _, path := range s.Files {
			for _, l := range x.pasted[path] {
				if l.level == "WARN" || l.level == "ERROR" {
					left++
				}
			}
		}
		for _, f := range story.Findings {
			left -= f.Covers[s.Name]
		}
		verdict("counts", left == 0, fmt.Sprintf("%d lines of %s are in no finding", left, s.Name))
	}
}

// TestExcerptsTellTheTruth cuts random spans, servers and levels out of the logs of runs. No finding may contradict its run.
func TestExcerptsTellTheTruth(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	dir, judged := t.TempDir(), map[string]int{}
	read, wrong := 0, map[string]bool{}
	for i := range uint64(tier.Size(*excerptRuns)) {
		seed := *excerptSeed + i
		all := randomTruth(t, seed, defaultTimeouts)
		for n := range uint64(tier.Size(120)) {
			x := all.randomExcerpt(rand.New(rand.NewPCG(seed, n)))
			if len(x.pasted) == 0 {
				continue
			}
			story := x.read(t, dir)
			read++
			verdict := func(sort string, holds bool, text string) {
				if judged[sort]++; !holds {
					wrong[fmt.Sprint(seed, n)] = true
					t.Errorf("run %d, excerpt %d: wrong %s: %s", seed, n, sort, text)
				}
			}
			x.judge(story, verdict)
			x.judgeCounts(story, verdict)
			x.judgeChanges(story, verdict)
			timeline(t, story)
			if wrong[fmt.Sprint(seed, n)] {
				story.WriteText(t.Output(), serverlog.TextOptions{Width: 200, All: true})
			}
		}
	}
	t.Logf("%d of %d excerpts have a wrong claim. Claims: %v", len(wrong), read, judged)

	// A sentence that is reworded must not turn its check off.
	for sort := range checks {
		if isRare := slices.Contains(rareChecks, sort); judged[sort] == 0 && (tier.Full() || !isRare) {
			t.Errorf("the check %q matches no sentence", sort)
		}
	}
}
