package join

import (
	"fmt"

	"raftscope/replay"
	"raftscope/replay/frames"
)

// warningsMax is the largest number of warnings.
const warningsMax = 20

// warn updates what Warnings returns.
func (r *Run) warn() {
	var all []string
	for _, f := range r.files {
		path, rest := frames.Clean(f.path), f.info.Size()-f.scanned
		switch {
		case f.damaged > 0:
			all = append(all, fmt.Sprintf("%s is damaged in %s, first at byte %d.", path, replay.Plural(f.damaged, "place"), f.first))
		case r.options.Follow:
		case rest > 0:
			all = append(all, fmt.Sprintf("%s is incomplete or damaged after byte %d of %d.", path, f.scanned, f.info.Size()))
		case f.batches == 0:
			all = append(all, path+" has no calls.")
		}
	}
	if more := len(all) - warningsMax; more > 1 {
		all = append(all[:warningsMax], fmt.Sprintf("There are %d more warnings.", more))
	}
	r.warnings.Store(&all)
}
