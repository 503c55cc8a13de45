package tui

import (
	"context"
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/diff"
)

const seeAll = "To list all differences, type :save run.rsc all, and compare the files with raftscope diff --json."

// compare shows what differs between the two runs that pair returns. The misfits come first, because they say how far the figures compare.
func (m *Model) compare(pair func() (debugger.Comparison, error), then func() tea.Cmd) tea.Cmd {
	var title, text string
	return m.perform(job{label: "diff"}, func() (debugger.Task, error) {
		c, err := pair()
		width := m.display.size.W - 4
		title = fmt.Sprintf("diff of %s and %s", c.Old.Name, c.New.Name)
		for _, line := range c.Misfits {
			text += human.Indent("", line, max(width, 40))
		}
		return reading(func(ctx context.Context) error {
			d, err := diff.Of(ctx, c.Old, c.New)
			if err == nil {
				text = strings.Trim(text+"\n"+d.Text(width, human.Advice(seeAll)), "\n")
			}
			return err
		}), err
	}, func() tea.Cmd {
		m.display.dialogs.showText(title, text)
		return then()
	})
}

// with repeats the current branch with other options of the cluster, as a new branch. Then it compares the two.
func (m *Model) with(options string, then func() tea.Cmd) tea.Cmd {
	var pair debugger.Comparison
	begin := func() (debugger.Task, error) { return m.dbg.With(options, &pair) }
	return m.perform(job{label: "repeating the run", forks: true}, begin, func() tea.Cmd {
		if m.subjects.opened = m.Run.Events(); m.Report.Dead != nil || m.Report.Full {
			m.clusterEnded()
			return nil
		}
		m.message.fail(m.Report.Err) // its recording has failed
		return m.compare(func() (debugger.Comparison, error) { return pair, nil }, then)
	})
}
