package debugger

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/rundiff"
	"raftscope/replay/save"
)

// ErrOneBranch means that there is nothing to compare.
var ErrOneBranch = errors.New("there is only one branch")

// Comparison is two runs to compare, the older one first. It can be used on any goroutine.
type Comparison struct {
	Old, New rundiff.NamedRun
	Fork     rundiff.ForkPoint
	Unfair   []string // paragraphs that say why the runs are different experiments. A client shows them in place of any figures
}

// Compared returns the branch that Compare pairs the current one with, or nil if that fails.
func (d *Debugger) Compared(number int) *Branch {
	other, _ := d.Branch(cmp.Or(number, d.current.number))
	if other == d.current {
		return d.NearestRelative()
	}
	return other
}

// Compare pairs the current branch with another one. For its own number or zero, that is its nearest relative.
func (d *Debugger) Compare(number int) (Comparison, error) {
	if _, err := d.Branch(cmp.Or(number, d.current.number)); err != nil {
		return Comparison{}, err
	}

	a, b := d.Compared(number), d.current
	if a == nil {
		return Comparison{}, ErrOneBranch
	}
	if a.Unread() {
		return Comparison{}, ErrUnread
	}
	if a.number > b.number {
		a, b = b, a
	}

	var fork rundiff.ForkPoint
	fork.Events, fork.At = a.partingWith(b)
	return Comparison{Old: a.comparedRun(), New: b.comparedRun(), Fork: fork, Unfair: whyUnfair(a, b)}, nil
}

// whyUnfair explains why the metrics of two branches cannot be compared, or returns nil if they can. The result is Comparison.Unfair.
//
// A misfit is a command that did something else when a branch was repeated with other options, such as crashing a follower
// instead of the leader. The comparison is unfair if only one of the branches has it. A misfit that both have inherited affects
// both in the same way.
func whyUnfair(a, b *Branch) []string {
	if a.sharedWith(b) > 0 { // they share a past, so only the user's own commands set them apart
		return nil
	}
	for _, pair := range [][2]*Branch{{b, a}, {a, b}} {
		for _, m := range pair[0].misfits {
			if !slices.ContainsFunc(pair[1].misfits, func(other save.Misfit) bool { return other.Text == m.Text }) {
				return pair[0].explainMisfit(m)
			}
		}
	}
	return nil
}

func (b *Branch) explainMisfit(m save.Misfit) []string {
	why := fmt.Sprintf("There are no metrics, because branch %d is a different experiment. %s", b.number, human.Clean(m.Text))
	for up := b.parent; up != nil && m.Fair != ""; up = up.parent {
		if up.number == m.Of {
			return []string{why, fmt.Sprintf("For a fair comparison, type :branch %d ; with %s", m.Of, human.Clean(m.Fair))}
		}
	}
	return []string{why, `A fair comparison needs commands that fit both clusters. Name roles, as in "kill leader", ` +
		`and wait for what a command needs, as in "run until leader".`}
}
