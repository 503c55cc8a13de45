package debugger

import (
	"cmp"
	"errors"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/diff"
)

// ErrOneBranch means that there is nothing to compare.
var ErrOneBranch = errors.New("there is only one branch")

// Comparison is two runs to compare, the older one first. It can be used on any goroutine.
type Comparison struct {
	Old, New diff.Run
	Shared   int      // events that they are known to have in common
	Misfits  []string // lines that say which commands did something else in a repeated run
}

// Compare pairs the current branch with another one. For its own number or zero, that is its nearest relative.
func (d *Debugger) Compare(number int) (Comparison, error) {
	b := d.Current
	a, err := d.Branch(cmp.Or(number, b.Number))
	switch {
	case err != nil:
		return Comparison{}, err
	case len(d.Branches) == 1:
		return Comparison{}, ErrOneBranch
	case a == b:
		a = d.relative()
	}
	if a.Number > b.Number {
		a, b = b, a
	}
	return Comparison{Old: a.named(), New: b.named(), Shared: a.sharedWith(b), Misfits: misfitsOf(a, b)}, nil
}

// misfitsMax is how many commands that no longer fit a comparison names.
const misfitsMax = 4

// misfitsOf returns a line for each command that did something else when these branches repeated it.
func misfitsOf(all ...*Branch) (lines []string) {
	for _, b := range all {
		n := len(b.misfits)
		if n == 0 {
			continue
		}
		lines = append(lines, fmt.Sprintf("In branch %d, %s no longer %s:", b.Number, human.Count(n, "command"), human.Pick(n, "fits", "fit")))
		lines = append(lines, b.misfits[:min(n, misfitsMax)]...)
		if n > misfitsMax {
			lines = append(lines, fmt.Sprintf("… and %d more.", n-misfitsMax))
		}
	}
	return lines
}
