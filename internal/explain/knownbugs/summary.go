package knownbugs

import (
	"slices"
	"strings"

	"raftscope/internal/explain/history"
	"raftscope/internal/source"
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

// Diverged says which nodes have wrong data, and why, in one line for each. After an injected fault, no rule says that.
func Diverged(v replay.View) (lines []string) {
	const blameless = ". That is no bug in raft"
	running := slices.DeleteFunc(slices.Clone(v.Roster()), func(node string) bool { return !v.Node(node).Up })
	var reason string
	alike := 0
	for _, node := range running {
		if d, ok := v.Diverged(node); ok {
			if lines = append(lines, d.String()+blameless); len(lines) == 1 {
				reason = d.Reason
			}
			if v.Node(node).Hash == v.Node(running[0]).Hash {
				alike++
			}
		}
	}
	if alike > 1 && alike == len(running) {
		return []string{"all running nodes have the same wrong data. On " + running[0] + ", " + reason + blameless}
	}
	return lines
}

// Advice says what to do with a violation that no finding explains. raft is the version that has made the run.
func Advice(raft string) string {
	if raft == source.LocalCopy {
		return "Raft is a local copy, so your change may be the cause. Try this scenario on unchanged raft."
	}
	return "It may be a bug in raft, or a mistake in raftscope. Please report it to raftscope first, with the scenario. CONTRIBUTING.md says how."
}

// SuspectsCopy reports whether a local copy of raft may have caused one of the violations.
func SuspectsCopy(raft string, all []Diagnosis) bool {
	return raft == source.LocalCopy && slices.ContainsFunc(all, func(d Diagnosis) bool { return d.Class.New() && !d.Class.InApp() })
}
