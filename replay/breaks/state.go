package breaks

// Stop says why a command stopped: the first event of the last instant that matched a breakpoint or
// the condition of `run until`.
type Stop struct {
	Break int    `json:"break,omitempty"` // the breakpoint's number; 0 is the condition of `run until`
	Cond  string `json:"cond"`
	Seq   uint64 `json:"seq"`            // the event's number
	Why   string `json:"why"`            // the event, or what has become true
	Also  []int  `json:"also,omitempty"` // other breakpoints that matched later in this instant
}

// State is a Break with its condition as text, so that it can go from one process to another.
type State struct {
	N        int    `json:"n"`
	Cond     string `json:"cond"`
	Once     bool   `json:"once,omitempty"`
	Ignore   int    `json:"ignore,omitempty"` // how many more matches it ignores
	Disabled bool   `json:"disabled,omitempty"`
	Hits     int    `json:"hits"` // including ignored ones
	Stops    int    `json:"stops,omitempty"`
	Typed    string `json:"typed,omitempty"`
}

// States returns the states of all breakpoints.
func (s *Set) States() []State {
	var out []State
	for _, b := range s.all {
		out = append(out, State{N: b.N, Cond: b.Cond.String(), Once: b.Once, Ignore: b.Ignore, Disabled: b.Disabled, Hits: b.Hits, Stops: b.Stops, Typed: b.Typed})
	}
	return out
}
