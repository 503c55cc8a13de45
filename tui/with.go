package tui

import (
	"context"
	"errors"
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/tui/internal/command"
)

// with repeats the current branch with other options of the cluster, as a new branch. Then it compares the two.
func (m *Model) with(c command.With, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		options, err := optionsWith(m, c)
		if m.message.fail(err) {
			return nil
		}
		from, old, number, brancher := m.branch, m.named(), m.branches.next(m.branch), m.branches.brancher
		if from.empty() { // it gives its number to the new one
			old.Name = from.parent.named().Name
		}
		return m.do(job{cmd: c, forks: true, task: func(ctx context.Context) finish {
			r, err := brancher.Repeat(ctx, old.View, options, number)
			return func(stopped bool) (func() tea.Cmd, error) {
				switch {
				case err != nil:
				case stopped:
					brancher.Drop(r.Controller)
				default:
					m.switchTo(m.branches.add(repeatedBranch(from, number, r)))
				}
				return func() tea.Cmd {
					if m.last.Dead != nil || m.last.Full {
						m.clusterEnded()
						return nil
					}
					m.message.fail(m.last.Err) // its recording has failed
					return m.showDiff(command.Diff{}, old, m.named(), misfitsOf(m.branch), then)
				}, err
			}
		}})
	})
}

// optionsWith returns the options for the new branch, or says why there cannot be one.
func optionsWith(m *Model, c command.With) (grammar.Cluster, error) {
	if !m.loading.Done && !m.src.Follow && m.controller == nil {
		return grammar.Cluster{}, errors.New("with: the recording is still loading. Try again when it is complete")
	}
	if err := m.branches.canFork(m.branch, m.end()); err != nil {
		return grammar.Cluster{}, fmt.Errorf("with: %w", err)
	}
	old, _ := recorded.Cluster(m.run)
	options, err := old.With(c.Options)
	switch {
	case err != nil:
		return options, fmt.Errorf("with: %w", err)
	case options.Wall:
		return options, errors.New("with: a run on the wall clock cannot be a branch. To start one, type: raftscope --clock=wall")
	case options.String() == old.String():
		return options, fmt.Errorf("with: this run already has %s. To see its options, type: print settings", c.Options)
	}
	return options, nil
}

// repeatedBranch returns a child that has run the commands of its parent with other options. They have no event in common.
func repeatedBranch(parent *branch, number int, r Repeated) *branch {
	return &branch{
		number: number, run: r.Run, controller: r.Controller, last: r.Controller.State(), parent: parent,
		misfits: r.Misfits, refusals: r.Refused, moment: moment{end: true}, subjects: subjects{opened: r.Run.Events()},
	}
}

// misfitsMax is how many commands that no longer fit a comparison names.
const misfitsMax = 4

// misfitsOf returns a line for each command that did something else when these branches repeated it.
func misfitsOf(all ...*branch) (lines []string) {
	for _, b := range all {
		n := len(b.misfits)
		if n == 0 {
			continue
		}
		lines = append(lines, fmt.Sprintf("In branch %d, %s no longer %s:", b.number, human.Count(n, "command"), human.Pick(n, "fits", "fit")))
		lines = append(lines, b.misfits[:min(n, misfitsMax)]...)
		if n > misfitsMax {
			lines = append(lines, fmt.Sprintf("… and %d more.", n-misfitsMax))
		}
	}
	return lines
}
