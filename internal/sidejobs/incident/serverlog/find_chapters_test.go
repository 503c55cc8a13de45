package serverlog

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

const (
	tight    = 120 << 10 // a budget of about 250 lines
	generous = 1 << 30
)

// saved writes files into a new folder. Names and contents alternate.
func saved(t *testing.T, files ...string) (inputs []Input) {
	dir := t.TempDir()
	for i := 0; i < len(files); i += 2 {
		inputs = append(inputs, Input{Path: files[i], From: filepath.Join(dir, files[i])})
		if err := os.WriteFile(inputs[i/2].From, []byte(files[i+1]), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return inputs
}

func readInChapters(t *testing.T, budget int, inputs []Input) *Story {
	t.Helper()
	r := newReader()
	r.budget = budget
	s, err := r.read(t.Context(), inputs, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func claims(s *Story) (all []string) {
	for _, f := range s.Findings {
		all = append(all, fmt.Sprint(f.Severity, " ", f.At.Format(time.StampMilli), " ", f.Headline, " ", f.Detail))
	}
	return all
}

// checkThinned checks that a story in chapters says what the whole one does, and shows nothing else.
func checkThinned(t *testing.T, files ...string) *Story {
	t.Helper()
	inputs := saved(t, files...)
	s, whole := readInChapters(t, tight, inputs), readInChapters(t, generous, inputs)
	checkStory(t, s)
	if got, want := claims(s), claims(whole); !slices.Equal(got, want) {
		only := func(a, b []string) string {
			return strings.Join(slices.DeleteFunc(slices.Clone(a), func(s string) bool { return slices.Contains(b, s) }), "\n")
		}
		t.Errorf("in chapters:\n%s\nat once:\n%s", only(got, want), only(want, got))
	}
	shown, lines := map[Line]*Event{}, 0
	for _, e := range s.Events {
		shown[e.Line], lines = e, lines+e.Count
	}
	for _, e := range whole.Events {
		lines -= e.Count
		if _, ok := shown[e.Line]; !ok && !s.Server(e.Server).gapIn(e.At.Add(-1), e.At.Add(1)) {
			t.Fatalf("%+v is neither shown nor in a gap", e.Line)
		}
	}
	if lines != 0 {
		t.Errorf("the events count %d lines too many", lines)
	}
	for _, f := range s.Findings {
		for _, e := range f.Events {
			if _, ok := shown[e.Line]; !ok {
				t.Errorf("%q cites %+v, which is not shown", f.Headline, e.Line)
			}
		}
	}
	return s
}

// problems returns the sentences about what was wrong at some time, without the numbers that depend on what came before.
func problems(s *Story) (all []string) {
	for _, f := range s.Findings {
		if f.Severity == Problem || f.wasProblem {
			all = append(all, withoutDigits(f.Headline))
			if f.Topic != TopicSameTerm && f.Topic != TopicCampaigns {
				all[len(all)-1] = f.Headline
			}
		}
	}
	return all
}

func sortedKeys[T any](m map[string]T) []string { return slices.Sorted(maps.Keys(m)) }

// TestAloneAndInALongLog: an incident gives the same findings alone as at the start, in the middle or at the end of a healthy log.
func TestAloneAndInALongLog(t *testing.T) {
	tier.Slow(t)
	const rounds = 150 // each server leads equally often
	n := 0
	for i, trouble := range sortedKeys(troubles) {
		w := newWriter(0)
		w.routine("", 0)
		troubles[trouble](w, 4)
		want := problems(readInChapters(t, generous, saved(t, layouts["one file"](w)...)))
		if want == nil {
			t.Errorf("%s alone is no problem", trouble)
		}
		for j, routine := range sortedKeys(routines) {
			for k, before := range []int{0, rounds / 2, rounds} {
				if n++; !tier.Full() && (i+j)%3 != k {
					continue
				}
				layout := sortedKeys(layouts)[(n/3+i)%len(layouts)]
				t.Run(fmt.Sprint(trouble, " after ", before, " ", routine, ", ", layout), func(t *testing.T) {
					w := newWriter(0)
					w.routine(routine, before)
					troubles[trouble](w, 4)
					w.routine(routine, rounds-before)
					s := checkThinned(t, layouts[layout](w)...)
					if got := problems(s); !slices.Equal(got, want) {
						t.Errorf("got %q, expected %q", got, want)
					}
				})
			}
		}
	}
}

// TestLongTroubles: counts and durations are those of all lines, however long the incidents last, and however many there are.
func TestLongTroubles(t *testing.T) {
	tier.Slow(t)
	for seed := range tier.Size(40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := newWriter(uint64(seed))
			pick := func(names []string) string { return names[w.random.IntN(len(names))] }
			for range 25 {
				w.routine(pick(sortedKeys(routines)), w.random.IntN(20))
				troubles[pick(sortedKeys(troubles))](w, 1+w.random.IntN(1<<w.random.IntN(9)))
			}
			if s := checkThinned(t, layouts[pick(sortedKeys(layouts))](w)...); !slices.ContainsFunc(s.Events, func(e *Event) bool { return e.Thinned }) {
				t.Error("nothing is thinned")
			}
		})
	}
}

// With less detail, fewer events remain, and the longest incidents are still measured in full.
func TestCrowded(t *testing.T) {
	w := newWriter(0)
	for i, trouble := range sortedKeys(troubles) {
		w.routine("transfers", 30)
		troubles[trouble](w, 60+i)
	}
	w.routine("snapshots", 60)
	inputs := saved(t, layouts["one file"](w)...)
	r := newReader()
	r.budget, r.crowd = tight, 0
	s, err := r.read(t.Context(), inputs, Options{})
	if err != nil {
		t.Fatal(err)
	}
	checkStory(t, s)
	if whole := readInChapters(t, tight, inputs); !slices.Equal(problems(s), problems(whole)) || len(s.Events) >= len(whole.Events) {
		t.Errorf("got %d events and %q, expected fewer than %d and %q", len(s.Events), problems(s), len(whole.Events), problems(whole))
	}
}

// Every election has a winner, and the term in the middle has two.
func TestTwoWinnersAmongElections(t *testing.T) {
	tier.Slow(t)
	w := newWriter(0)
	troubles["lease"](w, 200)
	troubles["two winners"](w, 1)
	troubles["lease"](w, 200)
	s := checkThinned(t, layouts["one file"](w)...)
	checkFirst(t, s, "Both s1 and s2 won term 203.", "")
	if text := textOf(t, s); !strings.Contains(text, "lost at least 401 times") || slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Topic == TopicNoLeader }) {
		t.Errorf("got\n%s", text)
	}
}

// TestLongLogsWithOddTimes changes the times of s3, or of all servers.
func TestLongLogsWithOddTimes(t *testing.T) {
	for name, c := range map[string]struct {
		layout string
		ahead  time.Duration
	}{
		"another zone":  {"2006-01-02T15:04:05.000", 8 * time.Hour},
		"whole seconds": {time.RFC3339, 0},
		"no year":       {time.StampMilli, 0},
		"no time":       {"", 0},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			w := newWriter(0)
			w.routine("transfers", 100)
			troubles["no leader"](w, 100)
			w.routine("transfers", 100)
			for i, l := range w.lines {
				stamp, rest, _ := strings.Cut(l.text, " ")
				at, _ := time.Parse(time.RFC3339, stamp)
				if l.server == 3 {
					at = at.Add(c.ahead)
				}
				w.lines[i].text = at.Format(c.layout) + " " + rest
			}
			if s := checkThinned(t, layouts["one file"](w)...); s.Server("s3").Clock.Offset-s.Server("s1").Clock.Offset != c.ahead {
				t.Errorf("got %+v", s.Servers)
			}
		})
	}
}

// The first winner is long forgotten when the second one comes.
func TestWinnersFarApart(t *testing.T) {
	w := newWriter(0)
	w.routine("transfers", 300)
	w.term = 151
	w.routine("transfers", 1)
	w.term = 400
	w.routine("transfers", 100)
	w.leader, w.term = w.leader%3+1, 99
	w.routine("transfers", 1)
	s := checkThinned(t, layouts["one file"](w)...)
	if f := s.Findings[0]; f.Topic != TopicSameTerm || len(f.Events) != 2 {
		t.Errorf("got %+v", f)
	}
}

func TestEventsDoNotGrow(t *testing.T) {
	tier.Slow(t)
	events := func(rounds int) int {
		w := newWriter(0)
		for range rounds {
			for _, routine := range sortedKeys(routines) {
				w.routine(routine, 1)
			}
			troubles["lease"](w, 1)
			w.failVote(1, 2, fmt.Sprintf("request %x failed", w.random.Uint64()))
			w.say(2, "ERROR lost %x: error=EOF", w.random.Uint64())
		}
		s := readInChapters(t, tight, saved(t, layouts["one file"](w)...))
		return len(s.Events) + len(s.Server("s1").Gaps)
	}
	if short, long := events(200), events(800); long > 2*short {
		t.Errorf("%d events and gaps remain of a log, and %d of one that is four times as long", short, long)
	}
}

// Lines whose errors differ are counted together, and none of these errors is claimed for all of them.
func TestDifferentErrors(t *testing.T) {
	w := newWriter(0)
	for i := range 1500 {
		w.say(2, "ERROR failed to accept connection: error=\"bad key %x\"", w.random.Uint64())
		if i == 700 {
			w.say(3, `ERROR failed to append to logs: error="no space left on device"`)
		}
	}
	s := readInChapters(t, tight, saved(t, layouts["one file"](w)...))
	checkFirst(t, s, "The storage of s3 failed once: no space left on device.", "")
	for _, e := range s.Events {
		if e.Thinned && (e.Err != "" || e.Line.Text != "failed to accept connection: "+differing) {
			t.Errorf("got %+v", e)
		}
	}
}

// A count of failures does not claim one error for all of them, and another error is not called the full one.
func TestCountsOfMixedErrors(t *testing.T) {
	const (
		disk    = `ERROR failed to append to logs: error=`
		request = `ERROR failed to appendEntries to: peer="{Voter b h2:1}" error=`
		refused = request + `"dial tcp h2:1: connect: connection refused"`
	)
	checkFirst(t, storyIn(t, paste(disk+`"disk full"`, disk+`"disk full"`, disk+`"bad sector"`)),
		"The storage of a failed 3 times, most often with this error: disk full.", "An example of the error is “bad sector”.")
	checkFirst(t, storyIn(t, paste(disk+`"bad sector 7"`, disk+`"bad sector 7"`, disk+`"bad sector 8"`)), "The storage of a failed 3 times: bad sector 7.", "")
	checkFirst(t, storyIn(t, paste(request+"EOF", refused, refused, refused, refused)),
		"Requests from a to b failed 5 times in 4 s, most often with this error: connection refused.",
		"Some lines have the errors “dial tcp h2:1: connect: connection refused” and “EOF”.")
}

// If even a crowded story keeps too much, fewer errors are counted apart. The counts stay right.
func TestManyErrorsOfManyPeers(t *testing.T) {
	tier.Slow(t)
	w := newWriter(0)
	for i := range 6000 {
		w.failVote(1+i%3, 1+(i+1)%3, "error "+string(rune('a'+w.random.IntN(20))))
		w.say(1+i%3, "INFO entering follower state: leader=") // it keeps repeats apart
	}
	inputs := saved(t, layouts["one file"](w)...)
	var remain []int
	for _, crowd := range []int{tight / 8, tight / 64} {
		r := newReader()
		r.budget, r.crowd = tight/4, crowd
		s, err := r.read(t.Context(), inputs, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if failed := eventList(s.Events).ofKind(RequestFailed).lines(); failed != 6000 {
			t.Errorf("%d requests failed, expected 6000", failed)
		}
		remain = append(remain, len(s.Events))
	}
	if t.Log(remain); remain[1] > remain[0]*2/3 {
		t.Errorf("%d events remain with little room, and %d with more", remain[1], remain[0])
	}
}

func TestLongCopies(t *testing.T) {
	w := newWriter(0)
	w.routine("snapshots", 100)
	troubles["disk"](w, 300)
	w.routine("transfers", 200)
	lines := w.textOf(2)
	s := checkThinned(t, "s2.log.1", strings.Join(lines[:700], ""), "s2.log", strings.Join(lines[300:], ""))
	if want := "s2.log repeats 400 lines of s2.log.1. Each line counts once."; !slices.Contains(s.Notes, want) {
		t.Errorf("got %q, expected %q", s.Notes, want)
	}
}

func TestProgressAndCancel(t *testing.T) {
	w := newWriter(0)
	w.routine("transfers", 500)
	inputs, tmp := saved(t, layouts["rotated"](w)...), t.TempDir()
	for _, name := range []string{"TMPDIR", "TMP"} {
		t.Setenv(name, tmp)
	}
	for _, stopAt := range []int64{30, 70, 101} { // while it reads, while it looks for findings, and never
		ctx, cancel := context.WithCancel(t.Context())
		r, percent := newReader(), int64(0)
		r.budget = tight
		_, err := r.read(ctx, inputs, Options{Progress: func(done, total int64) {
			if 100*done/total < percent || done > total {
				t.Errorf("got %d of %d after %d %%", done, total, percent)
			}
			if percent = 100 * done / total; percent >= stopAt {
				cancel()
			}
		}})
		cancel()
		left, _ := os.ReadDir(tmp)
		if errors.Is(err, context.Canceled) != (stopAt <= 100) || percent < min(stopAt, 80) || percent > stopAt+20 || len(left) > 0 || r.spill.flushed == 0 {
			t.Errorf("told to stop at %d %%, got %v at %d %%, and the files %v", stopAt, err, percent, left)
		}
	}
}

func TestNoTemporaryFile(t *testing.T) {
	inputs := saved(t, "a.log", string(logOf(6000, endlessElections)))
	for _, name := range []string{"TMPDIR", "TMP"} {
		t.Setenv(name, inputs[0].From)
	}
	readInChapters(t, generous, inputs)
	r := newReader()
	r.budget = tight
	if _, err := r.read(t.Context(), inputs, Options{}); err == nil || !strings.Contains(err.Error(), "Set TMPDIR") {
		t.Errorf("got %v", err)
	}
}

// TestSpillKeepsEntries: the spill and the sample make the same record of an entry.
func TestSpillKeepsEntries(t *testing.T) {
	random := newWriter(0).random
	alarms := []*alarmDetails{nil, nil, nil, {kind: AppError}, {Died, Fatal, "why", &Crash{"a", "b", "c", "d", true, false}, true}, {crash: &Crash{unnamed: true}}}
	entries := []*compactRecord{{}}
	for i := range 3000 {
		_, text, _ := strings.Cut(sevenServers(i), "raft: ")
		at := time.Unix(random.Int64N(4e9), random.Int64N(1e9)).UTC()
		entries = append(entries, &compactRecord{
			at: at, until: at.Add(time.Duration(random.Int64N(1e15))), silence: time.Duration(random.Int64()),
			text: text + strings.Repeat(" x=y", random.IntN(1<<random.IntN(12))), level: levels[i%len(levels)],
			alarm: alarms[random.IntN(len(alarms))], number: random.Int(), count: random.Int(), place: i,
		})
	}
	r := newReader()
	in := r.spill.open(r.spill.add(entries), &r.words)
	for _, e := range entries {
		var got, want lineRecord
		want.Line.Text = e.text
		r.words.parse(e.text, &want)
		wordsOf(&want.Event)
		e.fill(&want)
		if err := in.read(&got); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("got %+v and %v, expected %+v", got, err, want)
		}
	}
	if err := in.read(&lineRecord{}); err != io.EOF {
		t.Errorf("got %v after the last entry", err)
	}
}
