package finding

import (
	"context"
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/replay"
)

// Claims returns all findings whose mechanism leads to any violation of a run. Diagnose stops at the
// first one.
func Claims(v replay.View) (names []string) {
	for _, broken := range violations(v, history.CheckRun(context.Background(), v)) {
		for _, f := range All() {
			if f.explains != nil && !slices.Contains(names, f.Name) && f.explains(sceneOf(v, broken)) {
				names = append(names, f.Name)
			}
		}
	}
	return names
}
