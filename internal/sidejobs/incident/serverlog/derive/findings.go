package derive

import (
	"cmp"

	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/sm/catalog"
)

// findingMachine is a finding of the story. Its machine lasts from its first line to its last one.
type findingMachine struct {
	*serverlog.Finding
	rank    int
	lines   int // that are not written yet
	machine machineRef
}

// addFindings writes the findings without lines, and prepares the others.
func (b *runBuilder) addFindings(all []serverlog.Finding, steps []storyStep) {
	for i := range all {
		b.findings = append(b.findings, findingMachine{Finding: &all[i], rank: i + 1})
	}
	for _, st := range steps {
		for _, i := range st.findings {
			if b.servers[st.Server] != nil {
				b.findings[i].lines++
			}
		}
	}
	for i := range b.findings {
		if f := &b.findings[i]; f.lines == 0 {
			b.beginFinding(f)
			b.endFinding(f)
		}
	}
}

// show says that a line shows a finding.
func (b *runBuilder) show(f *findingMachine, line machineRef) {
	if f.machine.id == 0 {
		b.beginFinding(f)
	}
	b.link(f.machine, line)
	if f.lines--; f.lines == 0 {
		b.endFinding(f)
	}
}

func (b *runBuilder) beginFinding(f *findingMachine) {
	f.machine = b.create(catalog.LoggedFinding, "", catalog.FindingShown, string(f.Topic), f.Headline)
	b.number(f.machine, catalog.AttrRank, int64(f.rank))
	b.number(f.machine, catalog.AttrMoment, int64(cmp.Or(b.since(f.At), b.now)))
	b.text(f.machine, catalog.AttrDetail, f.Detail)
}

func (b *runBuilder) endFinding(f *findingMachine) {
	if f.Severity == serverlog.Problem {
		b.move(&f.machine, catalog.FindingProblem)
	} else {
		b.move(&f.machine, catalog.FindingNotice)
	}
}
