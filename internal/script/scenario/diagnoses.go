package scenario

import (
	"slices"
	"strings"

	"raftscope/internal/explain/finding"
)

// diagnoses prints which known bugs explain the violations, one line for each bug. It also names the
// violations that none explains.
func (t *transcript) diagnoses(all []finding.Diagnosis) {
	var names []string
	broken := map[string][]string{} // rules by finding
	for _, d := range all {
		if d.Class.New() {
			t.summary("no known bug explains " + d.Class.String())
		} else if d.Class.NearMiss {
			t.summary("a disk error explains " + d.Class.Rule)
		}
		for _, name := range d.Class.Findings {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
			broken[name] = append(broken[name], d.Class.Rule)
		}
	}
	for _, name := range names {
		t.summary("a known bug explains " + strings.Join(broken[name], ", ") + ": see raftscope bug " + name)
	}
}
