package replay

import (
	"encoding/json"
	"io"

	"raftscope/sm"
)

// jsonBranch is a branch as JSON. Times are in nanoseconds.
type jsonBranch struct {
	Machine  string         `json:"machine"`
	Role     string         `json:"role,omitempty"`
	Above    bool           `json:"above,omitempty"` // it was shown further up, and has no other fields
	Subject  string         `json:"subject,omitempty"`
	Label    string         `json:"label,omitempty"`
	Node     string         `json:"node,omitempty"`
	Life     uint32         `json:"life,omitempty"`
	State    string         `json:"state,omitempty"`
	Outdated bool           `json:"may_be_outdated,omitempty"`
	Born     *sm.Time       `json:"born,omitempty"`  // since the start of the run
	Start    *sm.Time       `json:"start,omitempty"` // since the birth of the root
	Motion   string         `json:"motion,omitempty"`
	Took     *sm.Time       `json:"took,omitempty"`
	Cached   bool           `json:"cached,omitempty"`
	Lost     *sm.Time       `json:"lost,omitempty"` // see CopyLoss; since its birth
	Reason   string         `json:"reason,omitempty"`
	Code     int64          `json:"code,omitempty"`
	Attrs    map[string]any `json:"attributes,omitempty"`
	Moves    []jsonMove     `json:"moves,omitempty"`
	More     int            `json:"more,omitempty"`   // effects that were left out because of the depth
	Others   int            `json:"others,omitempty"` // entries of other writes that were left out
	Waits    []jsonWait     `json:"waits,omitempty"`  // only of the root
	Children []*jsonBranch  `json:"children,omitempty"`
	Derived  []*jsonBranch  `json:"derived,omitempty"` // children whose link no event states
}

type jsonWait struct {
	Cause   string  `json:"cause"`
	Machine string  `json:"machine,omitempty"` // that blocked the root
	Start   sm.Time `json:"start"`
	Took    sm.Time `json:"took"`
	Text    string  `json:"text"`
}

type jsonMove struct {
	State string  `json:"state"`
	At    sm.Time `json:"at"` // since the machine's birth
}

var motionNames = [...]string{NeverMoved: "", Running: "running", Finished: "rested", Ended: "ended"}

// JSON prints the tree as an indented JSON object, or null if the machine was not born yet. The
// same run gives the same output unless s.Real is set. It returns w's error.
func (tr *Tree) JSON(w io.Writer, s TreeStyle) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if tr.root == nil {
		return enc.Encode(nil)
	}
	born := tr.root.Born()
	root := tr.root.json(s, born)
	for _, w := range tr.waits {
		j := jsonWait{Cause: w.Cause, Start: w.From - born, Took: w.Took, Text: w.Text}
		if w.On != nil {
			j.Machine = w.On.Name()
		}
		root.Waits = append(root.Waits, j)
	}
	return enc.Encode(root)
}

func (b *treeBranch) json(s TreeStyle, root sm.Time) *jsonBranch {
	m := b.MachineView
	j := &jsonBranch{Machine: m.Name(), Role: b.role, Above: b.above, Others: b.Outside}
	if b.above {
		return j
	}
	j.Subject, j.Label, j.Node, j.Life, j.State = m.subject, m.label, m.Node(), m.Life(), m.StateName()
	j.Outdated = m.MayBeOutdated()
	born := m.Born()
	j.Born, j.Start = &born, new(born-root)
	if b.motion != NeverMoved {
		j.Motion, j.Took = motionNames[b.motion], &b.took
	}
	j.Cached = m.cachedCopy().State == InCache
	if loss, isLost := m.copyLoss(); isLost {
		j.Lost = new(loss.At - born)
	}
	j.Reason, j.Code, _ = m.Failure()
	j.Attrs, j.More = map[string]any{}, b.Omitted
	for _, a := range m.Attrs() {
		if s.Real || !sm.IsReal(a.Key) {
			j.Attrs[a.Key] = jsonValue(a.Value)
		}
	}
	if s.Moves {
		for _, mv := range m.Moves() {
			j.Moves = append(j.Moves, jsonMove{m.group.kind.StateName(mv.State), mv.At - born})
		}
	}
	for _, c := range b.children {
		if c.derived {
			j.Derived = append(j.Derived, c.json(s, root))
		} else {
			j.Children = append(j.Children, c.json(s, root))
		}
	}
	return j
}
