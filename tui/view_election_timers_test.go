package tui

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// row returns the row of a node in the cluster region.
func (c *cockpit) row(node string) string {
	return regexp.MustCompile(`(?m)^.` + node + ` .*$`).FindString(c.screen())
}

// timerFigure matches the end of a bar and its figure, unless that is only the time of a check.
var timerFigure = regexp.MustCompile(`[▉▏▎▍▌▋▊░] +(\d\.\d\d)(?:–(\d\.\d\d))? s`)

// nextCampaign returns when a node's next election begins. It is zero if there is none, or if something else happens to its timer first.
func nextCampaign(v replay.View, node string) sm.Time {
	run := v.Timeline()
	for _, e := range run.View().ByKindOn(catalog.Election, node) {
		if e.Born() <= v.Now() {
			continue
		}
		before := run.AtTime(e.Born() - 1).Later(e.Born() - 1)
		for _, kind := range []*sm.Kind{catalog.Node, catalog.Meta, catalog.AppendFollower} {
			if m := before.Newest(kind, node); m.Known() && m.Since() > v.Now() {
				return 0
			}
		}
		return e.Born()
	}
	return 0
}

func TestElectionsBeginWhereTheyWereDrawn(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	faults := []string{
		"crash n1", "cut n1 | n2 n3 n4 n5", "crash n1 ; crash n2 ; crash n3", "stop n1", "freeze n1", "drop message n1>n2", "cut n2>n1 ; advance 3s ; crash n1",
		"timeouts n2 x1.5 ; crash n1", "crash n1 ; crash n2 ; restart n2", "cut n1 | n2 ; advance 300ms ; heal ; advance 500ms ; crash n1",
		"crash n2 ; advance 3s ; restart n2 ; advance 600ms ; crash n1",
		"crash n1 ; crash n2 ; crash n3 ; advance 3s ; reload ElectionTimeout=1500ms", "crash n1 ; advance 100ms ; reload HeartbeatTimeout=500ms",
	}
	options := []string{"", "quiet=off", "HeartbeatTimeout=600ms ElectionTimeout=800ms net=1ms..30ms"}
	for i := range len(faults) * len(options) {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			if i > 0 { // each case looks into five nodes at 15 moments
				tier.FullOnly(t)
			}
			src := liveSource(t, fmt.Sprintf("cluster nodes=5 leader=n1 seed=%d %s", i+1, options[i%len(options)]), "run until leader ; advance 13s", faults[i%len(faults)])
			c := newCockpit(t, src, 160, 24)
			from := c.scene().Last.Now()
			c.command("advance 5s")
			if c.checkTimers(from) == 0 {
				t.Error("no range was drawn")
			}
			if c.lookIntoRaft(); c.checkTimers(from) == 0 || len(c.scene().Readings) == 0 {
				t.Error("no timer was read")
			}
		})
	}
}

// checkTimers compares the timers at some moments with what happened next, and returns how many there were.
func (c *cockpit) checkTimers(from sm.Time) (n int) {
	const rounding = 1e7
	s := c.scene()
	clear(s.Readings)
	for now := from + 50e6; now < from+4e9; now += 270e6 {
		c.act(pane.GoToTime{At: now})
		c.settle()
		for _, node := range s.View.Roster() {
			timer, shown := s.Timer(s.View.Node(node))
			began := nextCampaign(s.View, node)
			if !shown || began == 0 {
				continue
			}
			n++
			drawn := timer.Campaigns
			if m := timerFigure.FindStringSubmatch(c.row(node)); m != nil {
				lo, _ := time.ParseDuration(m[1] + "s")
				hi, _ := time.ParseDuration(m[2] + "s")
				drawn = facts.TimeBounds{Lo: now + sm.Time(lo), Hi: now + sm.Time(max(lo+rounding, hi))}
			}
			if began < max(drawn.Lo, timer.Campaigns.Lo) || began > min(drawn.Hi, timer.Campaigns.Hi) {
				c.t.Errorf("at %d, %s has %+v, but campaigns at %d:\n%s", now, node, timer, began, c.row(node))
			}
		}
	}
	return n
}

func TestTimersRunDownBetweenEvents(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=5 seed=1", 80, 24, "run until leader n2 ; advance 200ms ; crash n2").lookIntoRaft().keys("3")
	crash := c.run().Events()
	for _, where := range []string{"at the present", "in the past"} {
		bars := map[string]bool{}
		for c.keys("space"); !strings.Contains(c.screen(), "pre-votes"); c.one() {
			bars[regexp.MustCompile(`[▉▏▎▍▌▋▊]+`).FindString(c.row("n1"))] = true
		}
		if c.keys("space"); len(bars) < 20 {
			t.Errorf("%s, the bar only had %d lengths", where, len(bars))
		}
		if v := c.at(); v.Newest(catalog.Election, "").Born() != v.Now() {
			t.Errorf("%s, the run has skipped the start of the election:\n%s", where, c.screen())
		}
		c.keys("s").jump(crash)
	}
}

func TestElectionOfFiveFits(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=5 seed=1", 80, 24, "run until leader n2 ; advance 200ms").lookIntoRaft().keys("3")
	c.hides("timer", "more")
	if c.keys("P"); strings.Count(c.screen(), "♥ 0.") != 4 {
		t.Errorf("not all followers show their last heartbeat:\n%s", c.screen())
	}
	c.keys("P", ":", "crash n2", "enter", "e").shows("n2 ✗ crashed", "leads")
	if row := c.row(c.at().NewestLeader()); strings.Count(row, "✓") != 3 {
		t.Errorf("the winner does not show three votes: %s", row)
	}
}
