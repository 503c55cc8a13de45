package random

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"math/bits"
	"sync"
	"time"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// aftermath is how long a fault counts after it has hit. By default, an election begins within it.
const aftermath = sm.Time(2 * time.Second)

// rows are the states and moves that a run can reach.
var rows = sync.OnceValue(scenario.Reachable)

// rowOf has the position of each spot in rows.
var rowOf = sync.OnceValue(func() map[scenario.CoveragePoint]int {
	m := map[scenario.CoveragePoint]int{}
	for i, s := range rows() {
		m[s] = i
	}
	return m
})

// faultSet has one bit for each fault.
type faultSet uint32

func (s faultSet) has(f faultKind) bool { return s&(1<<f) != 0 }

// Coverage is a set of cells. A cell is a state or move of the catalogue, together with a kind of
// fault. It is covered if a machine entered the state or made the move within two seconds after
// such a fault hit, or was in the state at that moment. The zero value is empty.
type Coverage struct {
	faults []faultSet // for each of rows; nil if empty
}

// Add adds the cells of another coverage, and returns how many of them are new.
func (c *Coverage) Add(o Coverage) (added int) {
	merged := make([]faultSet, len(rows())) // copies of c keep their cells
	for row := range merged {
		merged[row] = c.at(row) | o.at(row)
		added += bits.OnesCount32(uint32(o.at(row) &^ c.at(row)))
	}
	c.faults = merged
	return added
}

func (c Coverage) at(row int) faultSet {
	if c.faults == nil {
		return 0
	}
	return c.faults[row]
}

// Covered returns the number of covered cells.
func (c Coverage) Covered() int { return new(Coverage).Add(c) }

// Total returns the number of all cells. Some can never be covered.
func (Coverage) Total() int { return len(rows()) * int(faultCount) }

// Cells sums the cells up by kind of machine and by fault. The kinds are in the order of the catalogue,
// and each has all faults.
func (c Coverage) Cells() (all []searchstate.Cell) {
	for row, s := range rows() {
		if row == 0 || rows()[row-1].Kind != s.Kind {
			for f := range faultCount {
				all = append(all, searchstate.Cell{Kind: s.Kind.Name(), Fault: f.String()})
			}
		}
		for f := range faultCount {
			b := &all[len(all)-int(faultCount-f)]
			b.Coverable++
			if c.at(row).has(f) {
				b.Covered++
			}
		}
	}
	return all
}

// MarshalText returns the cells as a bitmap in base64, with four bytes for each state or move.
func (c Coverage) MarshalText() ([]byte, error) {
	var bitmap []byte
	for row := range rows() {
		bitmap = binary.LittleEndian.AppendUint32(bitmap, uint32(c.at(row)))
	}
	return base64.StdEncoding.AppendEncode(nil, bitmap), nil
}

var errCoverage = errors.New("the coverage is damaged, or from a version of raftscope with other states or faults")

// UnmarshalText reads the result of MarshalText.
func (c *Coverage) UnmarshalText(text []byte) error {
	bitmap, err := base64.StdEncoding.AppendDecode(nil, text)
	if err != nil || len(bitmap) != 4*len(rows()) {
		return errCoverage
	}
	faults := make([]faultSet, len(rows()))
	for row := range faults {
		faults[row] = faultSet(binary.LittleEndian.Uint32(bitmap[4*row:]))
		if faults[row]>>faultCount != 0 {
			return errCoverage
		}
	}
	c.faults = faults
	return nil
}

// coverageOf returns the cells that a run covers.
func coverageOf(v replay.View) Coverage {
	c := Coverage{make([]faultSet, len(rows()))}
	var ends [faultCount]sm.Time // of each fault's aftermath
	waiting := map[sm.ID]int{}   // the row of each machine that has not finished
	t := v.Timeline()
	for i := range v.Events() {
		e := t.Event(i)
		if f, ok := faultOfEvent(t, e); ok {
			ends[f] = e.At + aftermath
			for _, row := range waiting {
				c.faults[row] |= 1 << f
			}
		}
		if e.Type == sm.Closed || e.Type == sm.Abandoned {
			delete(waiting, e.Machine)
		}
		for s := range scenario.CoveragePoints(t, e) {
			row, ok := rowOf()[s]
			for f, end := range ends {
				if ok && e.At < end {
					c.faults[row] |= 1 << f
				}
			}
			switch {
			case s.Move:
			case ok && !s.Kind.Is(s.To, sm.Final):
				waiting[e.Machine] = row
			default:
				delete(waiting, e.Machine)
			}
		}
	}
	return c
}

func faultOfEvent(t *replay.Timeline, e sm.Event) (f faultKind, ok bool) {
	switch {
	case e.Type == sm.Command:
		return faultOfCommand(t.ParseCommand(e.Text).Typed)
	case e.Type == sm.Attributed && e.Key == catalog.AttrFault:
		return faultOfOperation(catalog.ByName(t.Machine(e.Machine).Kind().Name()), e.Text)
	}
	return 0, false
}
