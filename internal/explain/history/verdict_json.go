package history

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/omission"
	"raftscope/sm"
)

// HistoryJSON is a history and its verdict as JSON. Times are virtual, in ns since the start of the
// run. Fields never change their name or meaning, but there may be new ones.
type HistoryJSON struct {
	Verdict string `json:"verdict"`          // linearizable, not linearizable, not decided, not checked
	Reason  string `json:"reason,omitempty"` // why nothing was checked, or why it is not decided
	Stale   int    `json:"stale"`            // how many stale reads the check left out

	Omissions omission.List `json:"omissions,omitempty"`

	Keys  []KeyJSON  `json:"keys"`
	Calls []CallJSON `json:"calls"`
}

// KeyJSON is the verdict on one key.
type KeyJSON struct {
	Key       string   `json:"key"`
	Calls     int      `json:"calls"`
	Verdict   string   `json:"verdict"`
	Reason    string   `json:"reason,omitempty"`
	Offending string   `json:"offending,omitempty"` // kind#id of the first call whose answer no order explains
	Against   []string `json:"against,omitempty"`   // the answers that contradict it
	Beside    []string `json:"beside,omitempty"`    // other calls that were in flight at the same time

	AgainstUnknown bool `json:"against_unknown,omitempty"` // finding them would have taken too long
}

// CallJSON is one call.
type CallJSON struct {
	Machine string   `json:"machine"` // kind#id
	Call    int      `json:"call,omitempty"`
	Node    string   `json:"node,omitempty"`
	Client  string   `json:"client,omitempty"`
	Command string   `json:"command"`
	Key     string   `json:"key,omitempty"`
	Start   sm.Time  `json:"start"`
	End     *sm.Time `json:"end,omitempty"`
	Told    string   `json:"told,omitempty"`
	Result  string   `json:"result,omitempty"`
	Stored  string   `json:"stored,omitempty"`
	Effect  string   `json:"effect"` // took effect, may take effect, no effect, stale read
}

// JSON returns the verdict, with an empty list of calls.
func (v CheckVerdict) JSON() HistoryJSON {
	j := HistoryJSON{Verdict: v.Result.String(), Reason: cmp.Or(v.Undecided(), v.Reason), Stale: v.Stale, Keys: []KeyJSON{}, Calls: []CallJSON{}}
	j.Omissions = v.Omissions()
	for _, k := range v.Keys {
		kj := KeyJSON{Key: k.Key, Calls: k.Calls, Verdict: k.Result.String(), Reason: k.Reason, Against: names(k.Against), Beside: names(k.Concurrent), AgainstUnknown: k.AgainstUnknown}
		if k.Offending != nil {
			kj.Offending = k.Offending.Name
		}
		j.Keys = append(j.Keys, kj)
	}
	if len(v.Keys) > 0 && !slices.ContainsFunc(v.Keys, func(k KeyVerdict) bool { return k.Result != NotChecked }) {
		j.Reason = cmp.Or(j.Reason, v.Keys[0].Reason)
	}
	return j
}

// JSON returns the call as JSON.
func (c *Call) JSON() CallJSON {
	j := CallJSON{Machine: c.Name, Call: c.Ordinal, Node: c.Node, Client: c.Client, Command: c.Command, Key: c.Key,
		Start: c.Start, Told: c.Told, Result: c.Result, Stored: c.Stored, Effect: c.Effect.String()}
	if c.Answered {
		j.End = &c.End
	}
	return j
}

func names(calls []*Call) (out []string) {
	for _, c := range calls {
		out = append(out, c.Name)
	}
	return out
}
