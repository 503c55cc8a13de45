package random

import (
	"fmt"
	"io"
	"strings"
	"time"

	"raftscope/engine/grammar"
	"raftscope/engine/scenario"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// command is a command in an epoch's journal.
type command struct {
	text   string
	from   sm.Time // when it began
	to     sm.Time // when the next one began
	failed bool    // it was refused or timed out
}

// journal returns the epoch's commands so far, beginning with the cluster.
func (e *epoch) journal() (all []command) {
	t := e.session.Timeline()
	for i := range t.Events() {
		ev := t.Event(i)
		if ev.Type != sm.Command {
			continue
		}
		if n := len(all); n > 0 {
			all[n-1].to = ev.At
		}
		all = append(all, command{text: ev.Text, from: ev.At, failed: e.unfit[i]})
	}
	if n := len(all); n > 0 {
		all[n-1].to = max(t.Now(), all[n-1].from)
	}
	return all
}

// margin is how long a scenario runs beyond the violation, so that its instant is complete.
const margin = time.Millisecond

// writeScenario writes a scenario that reproduces the violation: the journal up to it. A scenario
// ends at its first error, so failed commands are replaced by the time that they took. Apart from
// that, the scenario gives the same events.
func (e *epoch) writeScenario(w io.Writer, run string) error {
	v := e.found
	var b strings.Builder
	fmt.Fprintf(&b, "# Found by %s\n# %s is broken at %s: %s\n", run, v.Rule, seconds(v.At), frames.Clean(v.Text))
	if len(v.Events) > 0 {
		fmt.Fprintf(&b, "# events %s\n", replay.JoinNumbers(v.Events))
	}
	if len(v.Nodes) > 0 {
		fmt.Fprintf(&b, "# nodes %s\n", strings.Join(v.Nodes, " "))
	}
	for _, c := range e.journal() {
		if c.from > v.At {
			break
		}
		for _, line := range c.lines(v.At) {
			b.WriteString(line + "\n")
		}
	}
	if v.Expect != "" {
		fmt.Fprintf(&b, "expect %s\n", v.Expect)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// lines returns the command as the scenario needs it. Most commands stay as they are. If a command
// timed out or lasted beyond end, only its effect and the time that passed remain.
func (c command) lines(end sm.Time) (all []string) {
	spent := time.Duration(min(c.to, end) - c.from)
	if c.to > end {
		spent += margin
	}
	if c.failed && spent < grammar.DurationMin {
		return nil // it was refused
	}
	if !c.failed && c.to <= end {
		return []string{c.text}
	}
	cmd := grammar.Recorded(c.text)
	if cmd == nil {
		return []string{c.text} // cannot happen, because the command comes from the journal
	}
	instead := scenario.Unfinished(cmd, spent)
	if grammar.Waits(instead[0]) && !grammar.Waits(cmd) && !c.failed {
		all = append(all, c.text) // like start, which may have started some nodes before it waited
	}
	for _, cmd := range instead {
		all = append(all, cmd.String())
	}
	return all
}

func seconds(t sm.Time) string { return fmt.Sprintf("%.6fs", time.Duration(t).Seconds()) }
