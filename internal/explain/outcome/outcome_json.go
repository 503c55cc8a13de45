package outcome

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/testfail"
)

// OutcomeJSON is an outcome as JSON. Fields never change their meaning, but there can be new ones.
type OutcomeJSON struct {
	Text   string       `json:"text"` // what a summary begins with
	Writes AnswerCounts `json:"writes"`
	Items  []ItemJSON   `json:"items"`

	Incomplete  bool              `json:"incomplete,omitempty"` // the run has too many incidents, so items or their causes can be missing
	TestFailure *testfail.Failure `json:"test_failure,omitempty"`
}

// ItemJSON is an Item.
type ItemJSON struct {
	Kind ItemKind `json:"kind"`
	latency.TimeSpan
	Open      bool                `json:"open,omitempty"`
	Count     int                 `json:"count,omitempty"`
	Operation string              `json:"operation,omitempty"`
	Node      string              `json:"node,omitempty"`
	Write     int                 `json:"write,omitempty"`
	Entry     uint64              `json:"entry,omitempty"`
	After     []periods.EventJSON `json:"after,omitempty"`
	During    []periods.EventJSON `json:"during,omitempty"`
	Text      string              `json:"text"`
}

// JSON returns all items.
func (o *Outcome) JSON() OutcomeJSON {
	j := OutcomeJSON{Text: o.Lines(1)[0], Writes: o.Counts, Items: []ItemJSON{}, Incomplete: o.isIncomplete}
	if o.Failure != nil {
		j.TestFailure = &o.Failure.Failure
	}
	items := slices.Concat(o.Items, o.inStalls)
	slices.SortStableFunc(items, worseFirst)
	for _, x := range items {
		item := ItemJSON{Kind: x.Kind, TimeSpan: x.TimeSpan, Open: x.Open, Count: x.Count, Text: x.Text()}
		item.Node = x.Subject.Node
		item.Write = x.Subject.Write
		item.Entry = x.Subject.First
		item.After = periods.EventsJSON(x.After)
		item.During = periods.EventsJSON(x.During)
		if x.Operation.ID != 0 {
			item.Operation = x.Operation.String()
		}
		j.Items = append(j.Items, item)
	}
	return j
}

// WorstKind returns the kind of the first item, or "".
func (j OutcomeJSON) WorstKind() ItemKind {
	if len(j.Items) == 0 {
		return ""
	}
	return j.Items[0].Kind
}

// Has reports whether there is an item of a kind.
func (j OutcomeJSON) Has(kind ItemKind) bool {
	return slices.ContainsFunc(j.Items, func(x ItemJSON) bool { return x.Kind == kind })
}
