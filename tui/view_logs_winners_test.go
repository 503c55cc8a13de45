package tui

import (
	"fmt"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
)

// exerciseCockpit has five forged logs on nodes that have not started.
func exerciseCockpit(t *testing.T, w, h int) *cockpit {
	return liveCockpit(t, "cluster nodes=5 start=off", w, h, "forge n1 terms=1,3,3,3,6", "forge n2 terms=1,3,3 term=6",
		"forge n3 terms=1,3,3,3 term=6", "forge n4 terms=1,5 term=6", "forge n5 terms=1 term=6")
}

func TestLogsListTheWinners(t *testing.T) {
	t.Parallel()
	c := exerciseCockpit(t, 100, 30).keys("2")
	c.shows("n1, n3 or n4 can win the next election.", "Only entry 1 is safe.", "n2 cannot win: its log is too old")
	c.hides("!t")

	c.keys("j", "j", "j")
	c.matches(`›n4 wins +removes 2–5 +removes 2–3 +removes 2–4 +★ +· +n2 n3 n4 n5`)
	c.matches(`2 +!t3 +!t3 +!t3 +t5 +t3: n1 n3 +t5: n4`)
	c.keys("k").matches(`2 +t3 +t3 +t3 +!t5`)
	c.keys("k", "k").hides("!t")

	c.command("start all ; run until leader")
	c.keys("2").hides("can win")
	c.command("why who can win")
	c.shows(c.at().NewestLeader()+" leads.", "votes, 3 needed")
}

func TestWinnersWithANodeDown(t *testing.T) {
	t.Parallel()
	c := exerciseCockpit(t, 80, 24)
	c.command("start all ; advance 20ms ; crash n1")
	c.command("why who can win")
	c.shows("n3 or n4 can win now. n1 could if it returns.", "›n3 wins")
	c.matches(`n1 wins .* if it returns`)
}

func TestQuestionsAboutWinners(t *testing.T) {
	t.Parallel()
	c := exerciseCockpit(t, 80, 24)
	for question, row := range map[string]string{
		"why who can win": "›n1 wins", "why could n4 become leader?": "›n4 wins", "why can't n5 win": "›n5 cannot win", "why is entry 2 not safe": "›n1 wins",
	} {
		c.keys("1").command(question)
		c.shows(row)
	}
}

func TestEveryCandidateCanBeSelected(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, nodes := range []int{1, 2, 7} {
		c := liveCockpit(t, fmt.Sprintf("cluster nodes=%d start=off", nodes), 80, 24)
		for i := 1; i <= nodes; i++ {
			c.command(fmt.Sprintf("forge n%d terms=1,%dx%d", i, 10-i, 20*i))
		}
		for _, size := range [][2]int{{widthMin, heightMin}, {80, 24}, {200, 60}} {
			c.tell(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
			c.command("why who can win")
			for i := 1; i <= nodes; i++ {
				c.wholeFrame()
				c.matches(fmt.Sprintf(`›n%d (wins|cannot win)`, i))
				c.keys("j")
			}
		}
	}
}

func TestRightAfterStartingForgedNodes(t *testing.T) {
	t.Parallel()
	c := exerciseCockpit(t, 80, 24)
	c.command("start all ; print n1")
	c.shows("n1 follower in term 6")

	c.keys("esc").command("truncate n1 from=3 plan")
	c.says("the log of n1 has entry 3 already")

	c.command("truncate n1 plan")
	c.shows("run until leader", "The rest is planned")
}
