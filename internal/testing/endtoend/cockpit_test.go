//go:build unix && slow

package endtoend

import (
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
	"raftscope/sm/catalog"
)

func (d *demo) testCockpit(t *testing.T, r run) {
	home := t.TempDir()
	pty, err := tuitest.StartPty(tuitest.Command{
		Path: d.raftscope, Args: []string{"replay", d.dir}, Cols: 120, Rows: 50,
		Env: []string{"TERM=xterm-256color", "LANG=C.UTF-8", "HOME=" + home, "XDG_STATE_HOME=" + home, "XDG_CONFIG_HOME=" + home},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer pty.Close()
	c := cockpit{t, pty}
	c.await(`(?m)^.{0,20} 0 s .* [\d.]+ s *$`, `clocks ±`)

	// A write is on the disks of three processes.
	write, copies := acrossThree(t, r)
	c.do("goto end")
	c.await(`n1 ✗ shut down`, `n2 ✗ shut down`, `n3 ✗ shut down`)
	c.do("view tree")
	c.do("root " + write.name)
	c.await(`client +ok`, `›`+write.node+` +(write|set) `)
	for _, follower := range copies[1:] {
		c.await(`AppendEntries to `+follower.node, fmt.Sprintf(`(?m)^ %s [ │└]+stores entry %d `, follower.node, follower.index()))
	}

	// The restarted server is behind, gets the entries that it has missed, and then has all.
	catchUp := d.restart(t, r)
	missed := only(catchUp.effects, catalog.Entry)
	c.do("root " + catchUp.name)
	c.await(fmt.Sprintf(`%s +stores entr\w+ \d*–?%d`, d.killed, missed[len(missed)-1].index()), d.killed+` ✗ shut down .* 1–\d+`)
	c.do(fmt.Sprint("goto ", catchUp.born))
	c.await(d.killed + ` +(follower|candidate) .* (up to \d+|differs)`) // a killed leader can have entries that nobody else got

	pty.Key("q")
	c.until("the cockpit to end", func() bool { _, ended := pty.Ended(); return ended })
	if end, _ := pty.Ended(); end != (tuitest.End{}) {
		t.Errorf("the cockpit ended with %v", end)
	}
}

// acrossThree returns a write that has traveled alone to both followers, and its three entries, the leader's first.
func acrossThree(t *testing.T, r run) (exec *machine, copies []*machine) {
	for _, exec := range slices.Backward(only(r, catalog.Exec)) {
		if copies := exec.entries(); exec.told == "ok" && len(copies) == 3 &&
			copies[1].node != copies[2].node && copies[1].subject == copies[0].subject && copies[2].subject == copies[0].subject {
			return exec, copies
		}
	}
	t.Fatal("no write has reached three servers alone")
	return nil, nil
}

type cockpit struct {
	t   *testing.T
	pty *tuitest.Pty
}

// do types a command at the prompt.
func (c cockpit) do(command string) {
	c.t.Helper()
	if err := c.pty.Text(":" + command); err != nil {
		c.t.Fatal(err)
	}
	c.pty.Key("enter")
}

// await waits until the screen matches each pattern.
func (c cockpit) await(patterns ...string) {
	c.t.Helper()
	for _, pattern := range patterns {
		re := regexp.MustCompile(pattern)
		c.until(pattern, func() bool { return re.MatchString(c.screen()) })
	}
}

func (c cockpit) until(what string, done func() bool) {
	c.t.Helper()
	for end := time.Now().Add(tier.Patience()); !done(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			c.t.Fatalf("timed out waiting for %s\n%s", what, c.screen())
		}
	}
}

func (c cockpit) screen() string {
	s, _ := c.pty.Screen()
	return s.String()
}
