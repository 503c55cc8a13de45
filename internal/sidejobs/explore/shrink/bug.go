package shrink

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/replay/grammar"
)

// classOfBug runs a file, and returns the last class that a known bug explains. Earlier ones only lead up to the damage.
// If the process dies without showing one, the death may be the bug. The zero class then leaves the choice to the first run.
func classOfBug(ctx context.Context, file *grammar.File, bug string) (knownbugs.ViolationClass, error) {
	v, err := scenario.Judge(ctx, file, scenario.Options{Whole: true})
	if ctx.Err() != nil {
		return knownbugs.ViolationClass{}, ctx.Err()
	}
	if v.Kept == nil || errors.Is(err, engine.ErrHost) {
		return knownbugs.ViolationClass{}, err
	}

	for _, d := range slices.Backward(knownbugs.Diagnose(v.Kept.View())) {
		if slices.Contains(d.Class.Findings, bug) {
			return d.Class, nil
		}
	}
	if endsCluster(err) {
		return knownbugs.ViolationClass{}, nil
	}
	return knownbugs.ViolationClass{}, fmt.Errorf("%w: %s does not show the known bug %s", ErrNotBroken, file.Name, bug)
}
