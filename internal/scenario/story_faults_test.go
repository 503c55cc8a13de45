package scenario

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// lastingFault returns a command that takes for=.
func (c *commander) lastingFault() string {
	links := c.one("n1 | n2 n3", "n1 > n2", "n3 > n1 n2", "n2 | n3")
	return c.one(
		"cut "+links,
		"bandwidth "+links+c.one(" 100Kbit", " 1Mbit"),
		c.one("crash ", "stop ")+c.node(),
		"stop "+c.node()+" abruptly",
		"freeze "+c.node()+c.one("", " fully"),
		"disk "+c.node()+c.one(" full", " unreadable 2"),
		"hold "+c.one(c.shown(), c.disk()),
		"hold "+c.one("fsm ", "append ")+c.node(),
		c.one("drop ", "fail ", "duplicate ", "reorder ")+c.shown(),
		c.one("fail append n2", "corrupt fsm n3", "crash append n1 after"),
		"delay "+c.one(c.way(), c.disk(), "fsm all")+" by=1ms..90ms",
		"client rate=10 calls=10",
	)
}

// wait returns a command that a fault can keep from ending.
func (c *commander) wait() string {
	return c.one(
		"write leader set x 2 wait",
		"write "+c.node()+" incr y retry wait",
		"read leader get x wait",
		c.one("snapshot ", "transfer ", "demote ", "add voter ")+c.node()+" wait",
		fmt.Sprintf("stop %s ; restart %[1]s", c.node()),
		"stop n3 ; recover n3 peers=n1,n2,n3 ; start n3",
		"write leader set z 3 ; finish exec@last",
		"run until "+c.one("idle", "logs equal", "last n1 = 99")+" timeout=700ms",
		c.one("step 20", "advance 400ms"),
	)
}

// overlaps returns lines for byHand in which faults overlap each other, and commands that wait.
func (c *commander) overlaps() []string {
	lines := []string{"run until leader ; write leader set x 1 wait"}
	for range 4 {
		lines = append(lines,
			fmt.Sprintf("%s for=%dms", c.lastingFault(), c.upTo(1500)),
			c.one(c.lastingFault(), c.lastingFault(), c.fault(), "heal"),
			fmt.Sprintf("%dms! %s", c.upTo(1500), c.wait()))
	}
	return lines
}

// The commands on a report's page are those of Story.
func TestStoryRepeatsOverlappingFaults(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(tier.Size(12 * *stories)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := &commander{rnd: rand.New(rand.NewPCG(seed, 3)), nodes: 3}
			lines := c.overlaps()
			t.Log(strings.Join(lines, "\n"))
			end := byHand(t, fmt.Sprintf("cluster leader=n1 seed=%d", seed), lines, engine.SessionOptions{}).Past()
			at := end.Now() - sm.Time(c.rnd.Int64N(int64(end.Now()/2)))
			for name, moment := range map[string]replay.View{
				"end":   end,
				"event": end.Timeline().At(c.upTo(end.Events())),
				"time":  end.Timeline().AtTime(at).Later(at),
			} {
				t.Run(name, func(t *testing.T) { saved(t, journalAt(t, moment), nil, engine.SessionOptions{}) })
			}
		})
	}
}
