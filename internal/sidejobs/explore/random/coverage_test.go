package random

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func stateOf(kind *sm.Kind, name string) scenario.CoveragePoint {
	s, _ := kind.State(name)
	return scenario.CoveragePoint{Kind: kind, To: s}
}

// faultsAt returns the faults that a state has met.
func faultsAt(c Coverage, s scenario.CoveragePoint) (all []faultKind) {
	for f := range faultCount {
		if c.at(rowOf()[s]).has(f) {
			all = append(all, f)
		}
	}
	return all
}

func TestCoverageOfRun(t *testing.T) {
	c := coverageOf(replayed(t, `
		elect n1 ; run until leader n1 ; advance 3s
		fail truncate all          # never hits
		delay append n2 by=10ms count=1
		write n1 set x 1 wait ; advance 3s
		snapshot n1 ; run until snapshot@n1 writing
		crash n3 ; advance 3s
		read n1 get x wait`))
	for _, want := range []struct {
		kind   *sm.Kind
		state  string
		faults []faultKind
	}{
		{catalog.Exec, "DONE", []faultKind{faultSlow}},                        // soon after the fault
		{catalog.Snapshot, "writing", []faultKind{faultCrash, faultSnapshot}}, // before the crash, and until it
		{catalog.Read, "DONE", nil},                                           // too late
	} {
		if got := faultsAt(c, stateOf(want.kind, want.state)); !slices.Equal(got, want.faults) {
			t.Errorf("%s %s met %v, expected %v", want.kind.Name(), want.state, got, want.faults)
		}
	}
	covered, total := 0, 0
	for _, cell := range c.Cells() {
		covered, total = covered+cell.Covered, total+cell.Coverable
	}
	if covered != c.Covered() || total != c.Total() {
		t.Errorf("the cells have %d of %d, the coverage %d of %d", covered, total, c.Covered(), c.Total())
	}
}

// cell returns a coverage with one cell.
func cell(s scenario.CoveragePoint, f faultKind) Coverage {
	c := Coverage{make([]faultSet, len(rows()))}
	c.faults[rowOf()[s]] = 1 << f
	return c
}

func TestCoverageAdds(t *testing.T) {
	writing := stateOf(catalog.Append, "writing")
	c := cell(writing, faultCut)
	before := c
	if first, again := c.Add(cell(writing, faultForge)), c.Add(cell(writing, faultCut)); first != 1 || again != 0 || c.Covered() != 2 || before.Covered() != 1 {
		t.Errorf("added %d and %d, which gives %d; the copy has %d", first, again, c.Covered(), before.Covered())
	}
	text, _ := json.Marshal(c)
	var read Coverage
	if err := json.Unmarshal(text, &read); err != nil || !reflect.DeepEqual(read, c) {
		t.Errorf("%s does not read back: %v", text, err)
	}
}

func FuzzCoverage(f *testing.F) {
	text, _ := cell(stateOf(catalog.Append, "writing"), faultCut).MarshalText()
	f.Add(text)
	f.Add(text[4:])
	f.Add(append([]byte("////////"), text[8:]...))
	f.Fuzz(func(t *testing.T, text []byte) {
		var c Coverage
		if c.UnmarshalText(text) != nil {
			return
		}
		covered := 0
		for _, cell := range c.Cells() {
			covered += cell.Covered
		}
		if covered != c.Covered() {
			t.Errorf("%d cells are covered, but only %d exist", c.Covered(), covered)
		}
	})
}
