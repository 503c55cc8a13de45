package serverlog

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

var (
	statedCount   = regexp.MustCompile(`\b(?:once|twice|[\d,]+ times)`)
	leftoverCount = regexp.MustCompile(`(\S+) has |([\d,]+) (?:like|other)`)
)

func countIn(text string) int {
	n, _ := strconv.Atoi(strings.NewReplacer("once", "1", "twice", "2", " times", "", ",", "").Replace(text))
	return n
}

// covered adds up the warnings and errors of all findings, by server. A finding may only cover what it counts in a sentence, or shows.
func covered(t testing.TB, s *Story) map[string]int {
	t.Helper()
	all := map[string]int{}
	for _, f := range s.Findings {
		hidden := 0
		for server, n := range f.Covers {
			all[server], hidden = all[server]+n, hidden+n
		}
		if f.Topic == TopicLeftovers {
			said, server := map[string]int{}, ""
			for _, m := range leftoverCount.FindAllStringSubmatch(quotation.ReplaceAllString(f.Detail, ""), -1) {
				if m[1] != "" {
					server = m[1]
				}
				said[server] += countIn(m[2])
			}
			if !maps.Equal(said, f.Covers) {
				t.Errorf("%q covers %v", f.Detail, f.Covers)
			}
			continue
		}
		for _, e := range f.Events {
			hidden -= e.Count
		}
		for _, text := range statedCount.FindAllString(f.Headline+" "+f.Detail, -1) {
			hidden -= countIn(text)
		}
		if hidden > 0 {
			t.Errorf("%q covers %d lines that it neither counts nor shows", f.Headline, hidden)
		}
	}
	return all
}

var failedRequestsHeadline = regexp.MustCompile(`^Requests from .* to (\S+) failed (once|twice|[\d,]+ times)`)

// checkFailuresAgree checks that each finding of failed requests has the count of a row of the table.
func checkFailuresAgree(t testing.TB, s *Story) {
	t.Helper()
	hasPartition := slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Topic == TopicPartition })
	if s.Chronology == nil || s.Chronology.Omitted > 0 || hasPartition { // that finding counts its callers itself
		return
	}

	for _, f := range s.Findings {
		said := failedRequestsHeadline.FindStringSubmatch(f.Headline)
		if said == nil || f.Events[0].marks&leftOver != 0 { // the table leaves out such requests
			continue
		}

		hasCount := func(c Change) bool {
			return c.Server == said[1] && c.Failures != nil && c.Failures.Requests == countIn(said[2])
		}
		if !slices.ContainsFunc(s.Chronology.Events, hasCount) {
			t.Errorf("no row of the table has the count of %q", f.Headline)
		}
	}
}

// TestEveryWarningCountsOnce mixes incidents with all of raft's warnings, and reads the logs at once, in chapters, and with little room.
func TestEveryWarningCountsOnce(t *testing.T) {
	tier.Slow(t)
	warnings := warningsOfRaft(t)
	for seed := range tier.Size(32) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := newWriter(uint64(seed))
			pick := func(names []string) string { return names[w.random.IntN(len(names))] }
			for range 1 + 6*(seed%4) {
				w.routine(pick(sortedKeys(routines)), w.random.IntN(5))
				troubles[pick(sortedKeys(troubles))](w, 1+w.random.IntN(60))
				for range w.random.IntN(40) {
					one := warnings[w.random.IntN(len(warnings))]
					w.say(1+w.random.IntN(3), "%s %s", one.level, strings.TrimSuffix(one.message+":"+one.values, ":"))
				}
				w.say(w.leader, "WARN failed to contact: server-id=b time=2s")
				w.say(w.leader, "DEBUG failed to contact: server-id=b time=3s")
			}
			w.lines = slices.DeleteFunc(w.lines, func(written) bool { return w.random.IntN(10) < seed%3 })
			want := map[string]int{}
			for _, l := range w.lines {
				if hasAny(l.text, []string{"[WARN]", "[ERROR]", " panic: "}) {
					want[fmt.Sprint("s", l.server)]++
				}
			}
			inputs := saved(t, layouts[pick([]string{"one file", "newest first", "rotated"})](w)...)
			for _, room := range [][2]int{{generous, generous}, {tight, generous}, {tight / 2, 0}} {
				r := newReader()
				r.budget, r.crowd = room[0], room[1]
				s, err := r.read(t.Context(), inputs, Options{})
				if err != nil {
					t.Fatal(err)
				}
				if got := covered(t, s); !maps.Equal(got, want) {
					t.Errorf("with room for %v, the findings cover %v, expected %v", room, got, want)
				}
				checkFailuresAgree(t, s)
			}
		})
	}
}

// Two servers fail to reach the same peer with the same error. The lines of one do not stand for those of the other.
func TestSameErrorOfTwoServers(t *testing.T) {
	w := newWriter(0)
	for range 300 {
		w.say(w.leader, `ERROR failed to heartbeat to: peer=s%d:8300 error="connection refused"`, 1+1/w.leader)
		troubles["lease"](w, 1)
	}
	text := textOf(t, checkThinned(t, layouts["one file"](w)...))
	for _, server := range []string{"s1", "s2", "s3"} {
		if !strings.Contains(text, server+" failed 100 times to send heartbeats") {
			t.Errorf("the heartbeats of %s are not counted:\n%s", server, text)
		}
	}
}

// Random timeouts match by chance at some offset. That says nothing about the clocks.
func TestNoOffsetFromCoincidence(t *testing.T) {
	for seed := range uint64(20) {
		random, at := rand.New(rand.NewPCG(seed, 0)), 0.0
		var lines []string
		for term := range 6 {
			at += 1 + random.Float64()
			lines = append(lines, fmt.Sprintf("%f a campaigns %d", at, 5+term), fmt.Sprintf("%f b refuses a c", at+90.002))
		}
		for _, v := range sketch(t, strings.Join(lines, "; ")).Servers {
			if v.Clock != (Clock{}) {
				t.Errorf("%s has the clock %+v", v.Name, v.Clock)
			}
		}
	}
}
