package latency

import (
	"slices"

	"raftscope/sm"
)

// SummaryJSON is a summary with the slowest writes as JSON. Fields never change their meaning, but there
// can be new ones.
type SummaryJSON struct {
	OK        int            `json:"ok"`
	Failed    int            `json:"failed"`
	Unknown   int            `json:"unknown"`
	Average   sm.Time        `json:"average"`
	Parts     []PartJSON     `json:"parts"`
	Median    sm.Time        `json:"median"`
	P99       sm.Time        `json:"p99"`
	Histogram []HistogramBar `json:"histogram"`
	Slowest   []WriteJSON    `json:"slowest"`

	Path     []StretchJSON `json:"path,omitempty"`
	Unseen   int           `json:"not_recorded,omitempty"`
	Never    int           `json:"never_answered,omitempty"` // they count as unknown too
	Inferred int           `json:"inferred,omitempty"`
	Waits    []WaitJSON    `json:"waits,omitempty"`
	Limit    sm.Time       `json:"slow_limit,omitempty"`
	Slow     []SlowJSON    `json:"slow,omitempty"`
	Disks    []DiskWrites  `json:"disks,omitempty"`

	StateMachines []FSMCalls   `json:"state_machines,omitempty"`
	Failures      []ErrorGroup `json:"errors,omitempty"`

	Pending        int         `json:"pending,omitempty"`
	SlowestPending []WriteJSON `json:"slowest_pending,omitempty"`

	PercentileError float64 `json:"percentile_error,omitempty"` // the share by which each median and p99 can be too high
	MayBePauses     bool    `json:"may_be_pauses,omitempty"`    // the recordings would not show if the slow writes waited for a paused process
}

// WaitJSON is how long a write waited for a cause.
type WaitJSON struct {
	For  string  `json:"for"`
	Node string  `json:"node,omitempty"`
	Took sm.Time `json:"took"`
}

// SlowJSON is the slow writes with the same cause. Took is their average.
type SlowJSON struct {
	WaitJSON
	Writes int `json:"writes"`
	Bursts
}

// PartJSON is a part of a write's time.
type PartJSON struct {
	Part string  `json:"part"`
	Node string  `json:"node,omitempty"`
	Took sm.Time `json:"took"`
}

// WriteJSON is one write.
type WriteJSON struct {
	Machine string        `json:"machine"`
	Label   string        `json:"label"`
	Answer  string        `json:"answer"`
	Took    sm.Time       `json:"took"`
	Parts   []PartJSON    `json:"parts"`
	Waits   []WaitJSON    `json:"waits,omitempty"`
	Path    []StretchJSON `json:"path,omitempty"`
	Retries int           `json:"retries,omitempty"`
}

// StretchJSON is a stretch of a critical path. Averages have no reason and no machine.
type StretchJSON struct {
	Part string `json:"part"`
	WaitJSON
	Own     bool   `json:"own,omitempty"`
	Reason  string `json:"reason,omitempty"`
	Machine string `json:"machine,omitempty"`
	Rule    int    `json:"rule,omitempty"`
}

// ToJSON returns a summary and the slowest writes.
func ToJSON(s Summary, slowest []ListedWrite) SummaryJSON {
	j := SummaryJSON{OK: s.OK, Failed: s.Failed, Unknown: s.Unknown, Average: s.Took, Parts: partsJSON(s.Parts, s.joined), Median: s.Median, P99: s.P99,
		Histogram: append([]HistogramBar{}, s.Histogram...), Slowest: []WriteJSON{},
		Path: pathJSON(s.Path, s.Waits), Unseen: s.Unseen, Never: s.Never, Inferred: s.Inferred, Waits: WaitsJSON(s.Waits), Limit: s.Limit, Disks: s.Disks,
		StateMachines: s.StateMachines, Failures: s.Failures, Pending: s.Pending, MayBePauses: s.mayHavePauses()}
	if s.Rough {
		j.PercentileError = roughness
	}
	for _, x := range s.Slow {
		j.Slow = append(j.Slow, SlowJSON{WaitJSON{x.Resource.String(), x.Node, x.Average()}, x.Writes, x.Bursts})
	}
	for _, w := range slowest {
		w.json.Path = w.stretches
		j.Slowest = append(j.Slowest, w.json)
	}
	for _, w := range s.longestPending {
		w.json.Path = w.stretches
		j.SlowestPending = append(j.SlowestPending, w.json)
	}
	return j
}

// partsJSON keeps the meaning that programs rely on: queue includes the key queue and, except on real servers, applying includes
// the FSM queue. The path tells them apart.
func partsJSON(parts []WritePart, joined bool) []PartJSON {
	all := []PartJSON{}
	for _, p := range parts {
		switch {
		case p.Stage == KeyQueue:
			p.Stage = Queue
		case p.Stage == FSMQueue && !joined:
			p.Stage = Applying
		}
		i := slices.IndexFunc(all, func(j PartJSON) bool { return j.Part == p.Stage.String() })
		if i < 0 {
			all = append(all, PartJSON{p.Stage.String(), p.Node, p.Took})
			continue
		}
		if all[i].Took += p.Took; all[i].Node != p.Node {
			all[i].Node = ""
		}
	}
	return all
}

// pathJSON returns nil if there are no waits: a trace of dqlite only has parts.
func pathJSON(path []PathStretch, waits []CauseWait) (all []StretchJSON) {
	if len(waits) == 0 {
		return nil
	}
	for _, s := range path {
		j := StretchJSON{Part: s.Stage.String(), WaitJSON: WaitJSON{s.Cause.Resource.String(), s.Cause.Node, s.Took}, Own: s.Own}
		if s.HasReason() {
			j.Reason = s.Reason()
		}
		if op := s.Operation(); op != nil {
			j.Machine = op.Name()
		}
		if f, ok := s.Root().(InjectedFault); ok {
			j.Rule = f.By.Rule
		}
		all = append(all, j)
	}
	return all
}

// WaitsJSON returns waits as JSON, the longest first. There, a cause has only one node.
func WaitsJSON(sums []CauseWait) (all []WaitJSON) {
	var byNode causeWaits
	for _, w := range sums {
		byNode.add(w.Resource.at(w.Node), w.Took)
	}
	byNode.sort()

	for _, w := range byNode {
		all = append(all, WaitJSON{w.Resource.String(), w.Node, w.Took})
	}
	return all
}
