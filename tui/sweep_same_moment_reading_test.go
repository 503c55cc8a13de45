package tui

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/tui/internal/grid"
)

const wayWidth, wayHeight = 160, 50

// question is something that a user can read about a moment.
type question struct {
	moment int
	write  uint64 // that is open, or 0
	topic  string // a region of the screen, or a command
}

func (q question) String() string {
	return fmt.Sprintf("%s of exec@%d at moment %d", q.topic, q.write, q.moment)
}

// readings has the answers of one way.
type readings map[question]string

func (c *cockpit) closeDialogs() {
	for c.dialog() != nil {
		c.keys("esc")
	}
}

// readScreens reads views 1 to 4, the inspector and the fault menu. The cockpit must be at that moment.
func (all readings) readScreens(c *cockpit, moment int, m wayMoment) {
	for _, write := range m.writes {
		note := func(topic, text string) { all[question{moment, write, topic}] = text }

		c.command(fmt.Sprintf("view tree ; root exec@%d", write))
		c.isFine()
		for _, view := range []string{"2", "3", "4", "1"} {
			c.showAfresh(view, write)
			note("headline"+view, c.textIn(c.layout().headline))
			note("view"+view, c.textIn(c.layout().subject))
		}
		note("cluster", c.textIn(c.layout().cluster))
		note("copies", c.copiesText())
		note("words", c.textIn(c.layout().words))

		c.keys("i").frame()
		note("inspector", c.textIn(c.layout().explain))
		note("menu", c.keys("i", "x").dialogText())
		c.closeDialogs()
	}

	c.tell(resumeMsg(func() { c.m.showOverview(pageLive) }))
	if c.scene().Loaded {
		c.resizeEvenly()
		c.frame()
		all[question{moment, 0, "live nodes"}] = c.textIn(c.layout().cluster)
		all[question{moment, 0, "live view"}] = c.textIn(c.layout().headline) + c.textIn(c.layout().subject)
	}

	must(c.t, c.panicked())
	if now := time.Duration(c.at().Now()); now != m.at {
		c.t.Fatalf("the cockpit is at %v, and not at %v", now, m.at)
	}
}

func (c *cockpit) textIn(r grid.Rect) string {
	rows := strings.Split(c.screen(), "\n")[r.Y:][:r.H]
	for y, row := range rows {
		cells := []rune(row + strings.Repeat(" ", r.X+r.W))
		rows[y] = strings.TrimRight(string(cells[r.X:][:r.W]), " ")
	}
	return strings.TrimRight(strings.Join(rows, "\n"), "\n") + "\n"
}

// ProgramEnv makes the test's binary act as raftscope.
const ProgramEnv = "RAFTSCOPE_TEST_PROGRAM"

// commandReader says how the commands get to a moment.
type commandReader struct {
	file       string // has the whole run, and needs --at. If it is empty, they read the recording that ends at the moment
	lacksIndex bool   // each command finds an empty cache
}

// readCommands runs the commands that read a run. Each costs a process, so only the first write gets all of them.
func (all readings) readCommands(t *testing.T, r commandReader, moment int, m wayMoment) {
	ask := func(write uint64, topics ...string) {
		for _, topic := range topics {
			q := question{moment, write, topic}
			all[q] = r.print(t, q, m)
		}
	}

	ask(0, "nodes", "logs", "slow", "slow --json", "history")
	ask(m.writes[0], "tree --json", "draw")
	if m.isLast { // its picture costs as much as all other commands
		ask(m.writes[0], "report --force")
	}
	for _, write := range m.writes {
		ask(write, "tree")
	}
	if r.file == "" { // it has no --at
		ask(0, "check")
	}
}

func (r commandReader) print(t *testing.T, q question, m wayMoment) string {
	program, err := os.Executable()
	must(t, err)
	cmd := exec.CommandContext(t.Context(), program, slices.Insert(strings.Fields(q.topic), 1, ownFile)...)
	cmd.Dir = filepath.Dir(m.file)
	cmd.Env = append(os.Environ(), ProgramEnv+"=1")

	if q.write != 0 {
		cmd.Args = append(cmd.Args, fmt.Sprint("exec@", q.write))
	}
	if r.file != "" {
		cmd.Dir = filepath.Dir(r.file)
		cmd.Args = append(cmd.Args, "--at", m.at.String())
	}
	if r.lacksIndex {
		cmd.Env = append(cmd.Env, "XDG_CACHE_HOME="+t.TempDir())
	}

	var complaints strings.Builder
	cmd.Stderr = &complaints
	out, err := cmd.Output()
	status := cmd.ProcessState.ExitCode()
	if hasAnswered := status == 0 || status == 1; !hasAnswered {
		t.Errorf("%v: %v\n%s", cmd.Args[1:], err, &complaints)
	}
	return fmt.Sprintf("%s\nstatus %d\n", out, status)
}
