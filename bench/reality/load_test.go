package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestEmbeddedLoad runs each workload with sizes or callers in the embedded cluster.
func TestEmbeddedLoad(t *testing.T) {
	// No follower can catch up before its link has carried the bytes.
	catchUp := map[string]time.Duration{"load/snapshot": 2400 * time.Millisecond, "load/small-batches": 1600 * time.Millisecond, "load/deadline": never}
	for _, work := range loadWorkloads() {
		o, err := runOnce(work, 1, startEmbedded)
		if err != nil {
			t.Fatal(err)
		}
		if n := len(o.times(ok)); n < 8 || n != len(o.Answers) {
			t.Errorf("%s: %d of %d clients were told ok", work.name, n, len(o.Answers))
		}
		if least := catchUp[work.name]; o.CatchUp < least || o.CatchUp/3 > least {
			t.Errorf("%s: caught up after %s, want 1 to 3 times %s", work.name, o.CatchUp, least)
		}
	}
}

func TestRate(t *testing.T) {
	o := outcome{Answers: []answer{
		{Told: ok, Asked: 2 * time.Second, Took: 3 * time.Second},
		{Told: ok, Asked: time.Second, Took: time.Second},
		{Told: noAnswer, Took: answerTime},
	}}
	if got := o.rate(); got != 0.5 {
		t.Errorf("2 writes in 4 s are %v a second", got)
	}
}

func TestLoadVerdict(t *testing.T) {
	const differs = "**differs**: time to catch up"
	for _, tt := range []struct {
		real, embedded time.Duration
		want           string
	}{
		{100, 119, theSame}, {100, 121, differs}, {100, 79, differs},
		{never, never, theSame}, {never, 100, differs}, {100, never, differs},
	} {
		c := comparison{real: []outcome{{CatchUp: tt.real}}, embedded: []outcome{{CatchUp: tt.embedded}}}
		if got := c.loadVerdict(); got != tt.want {
			t.Errorf("%v and %v: %s, want %s", tt.real, tt.embedded, got, tt.want)
		}
	}
}

func TestReplaceKeepsOtherParts(t *testing.T) {
	all := parts()
	page := func(texts ...string) (page string) {
		for i, text := range texts {
			page += all[i].heading + text
		}
		return page
	}
	got := []string{all[0].replace(page("a\n", "b\n"), "c\n"), all[1].replace(page("a\n", "b\n"), "c\n"), all[1].replace(page("a\n"), "c\n")}
	if want := []string{page("c\n", "b\n"), page("a\n", "c\n"), page("a\n", "c\n")}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if _, err := choose(regexp.MustCompile("load/disks"), true); err == nil || !strings.Contains(err.Error(), "1 of its") {
		t.Errorf("replacing a table with one of its rows: %v", err)
	}
}
