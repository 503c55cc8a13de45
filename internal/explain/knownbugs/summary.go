package knownbugs

import (
	"slices"
	"strings"

	"raftscope/internal/explain/history"
	"raftscope/replay"
)

// Summary says which known bugs explain some violations, in one line for each bug. It also names the violations that none explains.
func Summary(all []Diagnosis) (lines []string) {
	broken := map[string][]string{} // rules by finding
	for _, d := range all {
		if d.Class.InApp() {
			lines = append(lines, d.Class.Rule+": "+strings.TrimSuffix(d.Class.Blame(), "."))
		} else if d.Class.New() {
			lines = append(lines, "no known bug explains "+d.Class.String())
		} else if d.Class.NearMiss {
			lines = append(lines, "a disk error explains "+d.Class.Rule)
		}
		for _, name := range d.Class.Findings {
			broken[name] = append(broken[name], d.Class.Rule)
		}
	}
	for _, name := range Names(all) {
		lines = append(lines, "a known bug explains "+strings.Join(broken[name], ", ")+": see raftscope bug "+name)
	}
	return lines
}

// Names returns the findings of some diagnoses, each once.
func Names(all []Diagnosis) (names []string) {
	for _, d := range all {
		for _, name := range d.Class.Findings {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// ExplainRecording is Explain for a run that may lack events: see Explainer.Diagnoses.
func ExplainRecording(v replay.View, verdict history.CheckVerdict) []Diagnosis {
	var e Explainer
	e.TakeLast(v, verdict)
	return e.Diagnoses()
}
