package rundiff

import (
	"cmp"
	"strings"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/sm"
)

// DiffJSON is a diff for programs. Later versions may add fields, but never change one.
type DiffJSON struct {
	Verdict   Verdict   `json:"verdict"`
	Same      bool      `json:"same"`
	Sentence  string    `json:"sentence"`
	Caveats   []string  `json:"caveats,omitempty"`
	SameUntil *sm.Time  `json:"same_until,omitempty"` // if the runs differ, but begin the same
	A         RunJSON   `json:"a"`
	B         RunJSON   `json:"b"`
	Calls     ListJSON  `json:"calls"`
	Entries   *ListJSON `json:"entries,omitempty"`
	Leaders   *ListJSON `json:"leaders,omitempty"`

	Table *health.TableJSON `json:"table,omitempty"` // if a run has writes
	Grew  *SlowerPart       `json:"grew,omitempty"`  // if the writes of one run are clearly slower
}

// RunJSON is one of the two runs.
type RunJSON struct {
	Name    string              `json:"name"`
	Events  int                 `json:"events"`
	Last    sm.Time             `json:"last"`
	Outcome outcome.OutcomeJSON `json:"outcome"`
	Options []string            `json:"options,omitempty"` // of its cluster, if the other run has other values
	Command *replay.EventJSON   `json:"command,omitempty"` // the first that acts after the runs part
	Event   *replay.EventJSON   `json:"event,omitempty"`   // the first that differs and is no command

	Omissions omission.List `json:"omissions,omitempty"`
}

// ListJSON compares the calls, the entries or the leaders.
type ListJSON struct {
	Equal       int        `json:"equal"`
	Alike       int        `json:"alike"` // the same outcome, but at another time, node or index
	Differences []PairJSON `json:"differences"`
}

// PairJSON is an item that differs, or that only one run has.
type PairJSON struct {
	A *ComparedItem `json:"a,omitempty"`
	B *ComparedItem `json:"b,omitempty"`
}

// JSON returns the diff with all of its differences, except for what the caveats say.
func (d *Diff) JSON() DiffJSON {
	j := DiffJSON{Verdict: d.Verdict(), Caveats: d.caveats(), A: d.runJSON(0), B: d.runJSON(1), Calls: listJSON(d.calls)}
	j.Sentence = narrate.JoinSentences(d.doubtSentence(), d.partingSentence())
	j.Same = j.Verdict == Same
	if !d.Same() && d.parting.shared {
		j.SameUntil = new(d.parting.at())
	}
	if d.haveRoles() {
		j.Entries, j.Leaders = new(listJSON(d.entries)), new(listJSON(d.leaders))
	}
	if d.hasWrites() {
		j.Table, j.Grew = new(d.table().JSON()), d.growth()
		for s, own := range optionsOf(d.runs) {
			j.Table.Rows[s].Name = cmp.Or(strings.Join(own, " "), d.runs[s].Name)
		}
	}
	return j
}

func (d *Diff) runJSON(s int) RunJSON {
	r := d.runs[s]
	return RunJSON{
		Name: r.Name, Events: r.View.Events(), Last: r.View.Now(), Options: optionsOf(d.runs)[s], Command: d.sides[s].command, Event: d.sides[s].event,
		Outcome: d.summaries[s].outcome, Omissions: d.omissions[s],
	}
}

func listJSON(all listingComparison) ListJSON {
	j := ListJSON{Equal: all.earlier.total(), Differences: []PairJSON{}}
	for _, p := range all.pairs {
		switch p.likeness() {
		case equal:
			j.Equal++
		case alike:
			j.Alike++
		case different:
			j.Differences = append(j.Differences, PairJSON{p[0], p[1]})
		}
	}
	return j
}
