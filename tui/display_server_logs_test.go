package tui

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/sidejobs/incident/serverlog/derive"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// splitLogs returns the story of a run in which the leader is cut off, and a follower restarts. The clock of vault-2 is ahead.
func splitLogs(t *testing.T) *serverlog.Story {
	run := scenariotest.Lines(t, `cluster seed=7 names=vault-0,vault-1,vault-2
run until leader; advance 1s
cut vault-2 | vault-0 vault-1; write vault-2 set x 1; advance 4s
heal; advance 12s
crash vault-1; advance 3s
restart vault-1; advance 4s
transfer wait; advance 1s`)
	paths, err := scenario.SaveLogs(t.Context(), t.TempDir(), run.View(), scenario.LogOptions{
		Start: time.Date(2026, 3, 1, 16, 39, 50, 0, time.FixedZone("", 2*3600)), Ahead: map[string]time.Duration{"vault-2": 1200 * time.Millisecond},
	})
	if err != nil {
		t.Fatal(err)
	}
	return readLogs(t, paths...)
}

func readLogs(t *testing.T, paths ...string) *serverlog.Story {
	var inputs []serverlog.Input
	for _, path := range paths {
		inputs = append(inputs, serverlog.Input{Path: path})
	}
	story, err := serverlog.Read(context.Background(), inputs, serverlog.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return story
}

func derivedCockpit(t *testing.T, story *serverlog.Story) *cockpit {
	run, err := derive.Timeline(story)
	if err != nil {
		t.Fatal(err)
	}
	return newCockpit(t, savableSource(run, "incident"), 120, 36)
}

func TestDerivedScreens(t *testing.T) {
	story := splitLogs(t)
	for name, keys := range map[string][]string{"chronology": nil, "findings": {"j"}, "lines": {"t", "16:39:54.5", "enter", "e"}} {
		c := derivedCockpit(t, story).keys(keys...)
		for _, size := range [][2]int{{60, 16}, {80, 24}, {120, 36}, {200, 60}} {
			c.tell(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
			golden.Same(t, fmt.Sprintf("testdata/screens/derived-%s-%dx%d.txt", name, size[0], size[1]), c.screen())
			c.wholeFrame()
		}
	}
}

func TestChronologyUsesTheScreen(t *testing.T) {
	paths, err := scenario.SaveLogs(t.Context(), t.TempDir(), scenariotest.Run(t, "outage").View(), scenario.LogOptions{Level: "INFO"})
	if err != nil {
		t.Fatal(err)
	}
	opened := derivedCockpit(t, readLogs(t, paths...))
	path := filepath.Join(t.TempDir(), "incident")
	opened.command("save " + path)

	for _, c := range []*cockpit{opened, replayCockpit(t, path, 120, 36)} {
		c.tell(tea.WindowSizeMsg{Width: 80, Height: 24})
		c.shows("not shown", "pgup")

		c.tell(tea.WindowSizeMsg{Width: 200, Height: 70})
		c.shows("alpha, beta and gamma start", "to beta fail, most often: connection refused: beta is down")
		c.hides("not shown")
		c.hides("pgup")
	}
}

func TestChronologyScrollsBelowManyCauses(t *testing.T) {
	story := splitLogs(t)
	for range 4 {
		story.StoreProblems = append(story.StoreProblems, serverlog.StoreProblem{Text: strings.Repeat("It is damaged. ", 14), IsCause: true})
	}

	c := derivedCockpit(t, story)
	c.tell(tea.WindowSizeMsg{Width: 80, Height: 24})
	c.hides("when (")
	c.keys("pgdown").shows("when (")
	c.keys("pgdown", "pgdown", "pgdown").shows("the last line about raft")
}

func TestPrintedChronologyOfARelease(t *testing.T) {
	c := replayCockpit(t, "../testdata/released/173a02dd/recordings/server-logs.rsc", 100, 44)
	c.shows("At 00:00:04.212, gamma loses its quorum, and steps down.", "That is one of 2 outages.", "when (UTC)",
		"alpha hears from no leader", "842 ms  up       unreachable  unreachable  no leader", "3 changes are not shown")
	c.keys("j").shows("The next leader in raft's lines is gamma")
}

func TestStoredChronologyOfARelease(t *testing.T) {
	for _, release := range []string{"044ce31e", "78b971c1"} {
		c := replayCockpit(t, "../testdata/released/"+release+"/recordings/server-logs.rsc", 100, 44)
		c.shows("From 00:00:02.146, a partition may separate alpha from beta and gamma.", "when (UTC)")
	}
}

func TestDerivedKeys(t *testing.T) {
	tier.Slow(t)
	story := splitLogs(t)
	story.Server("vault-2").Clock = serverlog.Clock{Reference: "vault-0", Offset: 1200 * time.Millisecond, Error: time.Second} // its terms do not tell
	c := derivedCockpit(t, story)
	first := c.screen()
	c.shows("What happened", "when (UTC+02:00)", "vault-1 wins term 3")
	c.keys("j")
	if got := c.selected().Label(); got != story.Findings[0].Headline || c.line(0) == strings.Split(first, "\n")[0] {
		t.Errorf("the cursor is on %q, and the time has not moved:\n%s", got, c.screen())
	}
	c.keys("k", "enter").shows("backspace findings")
	c.keys("t", "16:39:50", "enter").shows("16:39:50.0", "No leader is known")
	c.keys("t", "18:00", "enter").shows("the run goes from 2026-03-01 16:39:50")
	c.keys("/", "wins the election", "enter").shows("election won: term=2")
	c.keys("esc", "tab", "j", "j").shows("The clock of vault-2 is 1.")
	c.keys("enter", "tab", "G").shows("vault-2.log:")
	c.hides("vault-0.log:")
	c.keys("esc", "end", "]").shows("the logs end here")
	for _, keys := range [][]string{{"w"}, {"x"}, {"X"}, {"u"}, {"|"}, {"m"}, {":", "run until leader", "enter"}, {":", "save a.txt", "enter"}} {
		c.keys("[").hides("It has no cluster")
		c.keys(keys...).shows("It has no cluster")
	}
	c.keys("[", "?").shows("show the findings")
	c.hides("cause a fault")
	c.keys("esc", "2").shows("do not name the entries")
	c.keys("3").shows("do not show the messages")
	c.keys("4").shows("do not show writes")
	if c.keys("backspace"); c.screen() != first {
		t.Errorf("backspace does not return to the first screen:\n%s", c.screen())
	}

	path := filepath.Join(t.TempDir(), "incident")
	c.command("save " + path)
	if saved := replayCockpit(t, path, 120, 36); saved.screen() != first {
		t.Errorf("the recording opens differently: %s", golden.Difference(saved.screen(), first))
	}
}

// Random keys at random sizes, on logs with hostile texts, long names, large terms, and weeks between their lines.
func TestDerivedHostile(t *testing.T) {
	tier.Slow(t)
	var paths []string
	for i := range 9 {
		text := ""
		for day := range 9 {
			line := func(message, values string) {
				text += fmt.Sprintf(`{"@level":"warn","@message":%q,"@module":"raft","@timestamp":"2026-0%d-1%dT00:00:00Z",%s}`+"\n", message, day+1, i, values)
			}
			line("entering candidate state", fmt.Sprint(`"term":`, 1<<62+day))
			line("entering leader state", `"leader":{}`)
			line("failed to heartbeat to", fmt.Sprintf(`"error":"\u001b]0;x\u0007%s","peer":"日本\u001b[2J%d"`, strings.Repeat("日", 300), day))
		}
		paths = append(paths, filepath.Join(t.TempDir(), fmt.Sprintf("a-server-with-a-name-of-36-letters-%d.log", i)))
		if err := os.WriteFile(paths[i], []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c, rnd := derivedCockpit(t, readLogs(t, paths...)), rand.New(rand.NewPCG(1, 2))
	if n := len(c.scene().Last.ByKind(catalog.LoggedLine)); n < 200 {
		t.Fatalf("only %d lines", n)
	}
	keys := strings.Fields("j j k g G [ ] e E s S f < z i y 1 1 5 2 tab enter backspace esc home end pgdown pgup")
	for i := range tier.Size(400) {
		if i%10 == 0 {
			c.tell(tea.WindowSizeMsg{Width: 60 + rnd.IntN(150), Height: 16 + rnd.IntN(50)})
		}
		c.keys(keys[rnd.IntN(len(keys))])
		c.screen()
		at := tea.Mouse{X: rnd.IntN(c.size.W), Y: 1 + rnd.IntN(c.size.H-2), Button: tea.MouseLeft}
		c.tell([]tea.Msg{tea.MouseClickMsg(at), tea.MouseWheelMsg{X: at.X, Y: at.Y, Button: tea.MouseWheelDown}}[i%2])
		c.wholeFrame()
	}
}
