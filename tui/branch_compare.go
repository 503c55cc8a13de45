package tui

import (
	"context"
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/rundiff"
)

const seeAll = "raftscope diff --json lists all differences between two files. To write them, type: save run.rsc all"

// compare shows what differs between the two runs that pair returns.
func (m *Model) compare(pair func() (debugger.Comparison, error), then restOfLine) {
	var title, text string
	m.runTaskWhenIdle(queuedJob{label: "diff"}, func() (debugger.Task, error) {
		c, err := pair()
		width := m.display.size.W - 4
		title = fmt.Sprintf("diff of %s and %s", c.Old.Name, c.New.Name)
		return readOnlyTask(func(ctx context.Context) error {
			if c.Unfair != nil {
				for _, paragraph := range c.Unfair {
					text += human.Indent("", paragraph, max(width, 40)) + "\n"
				}
				return nil
			}
			d, err := rundiff.OfBranches(ctx, c.Old, c.New, c.Fork)
			if err == nil {
				text = d.Text(width, human.Advice(seeAll))
			}
			return err
		}), err
	}, func() {
		m.display.dialogs.showText(title, strings.Trim(text, "\n"))
		then()
	})
}

// repeatWith repeats the current branch with other options of the cluster, as a new branch. Then it compares the two.
func (m *Model) repeatWith(options string, then restOfLine) {
	var pair debugger.Comparison
	begin := func() (debugger.Task, error) { return m.dbg.With(options, &pair) }
	m.runTaskWhenIdle(queuedJob{label: "re-executing the run", forks: true}, begin, func() {
		report := m.currentBranch().Report()
		m.subjects().openCluster(m.currentBranch().Run().Events())
		if report.Dead != nil || report.Full {
			m.clusterEnded()
			return
		}
		m.message.fail(report.Err) // its recording has failed
		m.compare(func() (debugger.Comparison, error) { return pair, nil }, then)
	})
}
