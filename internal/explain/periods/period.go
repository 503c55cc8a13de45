package periods

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// Period is a row of the table: what happened from its From on, and before its To. The last row also has what happened at its To.
// An answer at the very time of an event belongs to the earlier row if it came before that event.
type Period struct {
	latency.TimeSpan
	PeriodCounts
	Waits      []latency.CauseWait // of all writes together, with or without an answer; the longest first
	Open       int                 // writes that still wait at its end
	Leaderless sm.Time             // for how long no node led

	// Slow says that writes waited much longer than is usual in the run, or than any healthy cluster needs. It is a heuristic, which
	// only decides what a view points out.
	Slow bool
}

// PeriodCounts are the figures of a period that need no critical paths.
type PeriodCounts struct {
	OK, Failed int          // the final answers to writes
	LostLater  int          // those of the OK that are lost at the end of the run
	ByValue    int          // those of the Failed that their key's value has caused
	Retried    int          // errors after which the client tried again
	Never      int          // writes that raft left without an answer when it shut down
	Twice      int          // writes with a final answer that had been applied more than once by then
	Errors     []ErrorCount // of the Failed and the Retried, the most frequent first

	Reads, FailedReads int // by their final answer

	// Behind has the most entries that each follower lacked of its leader's. The furthest behind comes first.
	Behind []FollowerLag

	CallSamples
	took latency.Histogram // of the OK
}

// ErrorCount is how many attempts got an error.
type ErrorCount struct {
	Error  string `json:"error"` // as recorded; empty for all beyond the first errorsMax different ones
	Writes int    `json:"writes"`
	Final  int    `json:"-"` // those of them that were not retried

	isByValue bool // see PeriodCounts.ByValue
}

// errorsMax is how many errors a period tells apart. A store can put anything into its errors.
const errorsMax = 16

// FollowerLag is how many entries a follower lacked.
type FollowerLag struct {
	Node    string  `json:"node"`
	Entries int     `json:"entries"`
	At      sm.Time `json:"-"` // when it first lacked that many
}

// Took returns the length of the period.
func (p *Period) Took() sm.Time { return p.To - p.From }

// Waited returns for how long all writes together waited.
func (p *Period) Waited() (sum sm.Time) {
	for _, w := range p.Waits {
		sum += w.Took
	}
	return sum
}

// InFlight returns the average number of writes without a final answer.
func (p *Period) InFlight() float64 { return float64(p.Waited()) / float64(max(1, p.Took())) }

// PerWrite returns for how long a write waited in the period on average.
func (p *Period) PerWrite() sm.Time { return shapeOf(p).perWrite() }

// PerSecond returns the rate of a count.
func (p *Period) PerSecond(n int) float64 { return float64(n) * 1e9 / float64(max(1, p.Took())) }

// Median returns how long the successful writes took, cut to three digits. It is 0 without any.
func (c *PeriodCounts) Median() sm.Time { return c.took.Percentile(50) }

// P99 is Median for the 99th percentile.
func (c *PeriodCounts) P99() sm.Time { return c.took.Percentile(99) }

// Lags reports whether a follower lacked more than the entries that are usually on their way to it. Like Slow, it is a heuristic.
func (p *Period) Lags() bool { return shapeOf(p).lags() }

// IsStall reports whether clients tried for a while, and next to none succeeded. A few writes are often past the place of a fault when it begins.
func (p *Period) IsStall() bool { return shapeOf(p).isStall() }

// IsIdle reports whether no client did anything.
func (p *Period) IsIdle() bool {
	return len(p.Waits) == 0 && p.OK+p.Failed+p.Retried+p.Reads+p.FailedReads == 0
}

// add adds the counts of another time.
func (c *PeriodCounts) add(other *PeriodCounts) {
	c.OK += other.OK
	c.Failed += other.Failed
	c.LostLater += other.LostLater
	c.ByValue += other.ByValue
	c.Retried += other.Retried
	c.Never += other.Never
	c.Twice += other.Twice
	c.Reads += other.Reads
	c.FailedReads += other.FailedReads
	c.CallSamples.add(&other.CallSamples)
	for _, e := range other.Errors {
		c.addError(e)
	}
	for _, lag := range other.Behind {
		c.addLag(lag)
	}
	c.took.Merge(&other.took)
}

func (c *PeriodCounts) addError(e ErrorCount) {
	isSame := func(other ErrorCount) bool { return other.Error == e.Error }
	if len(c.Errors) >= errorsMax && !slices.ContainsFunc(c.Errors, isSame) {
		e.Error = ""
	}
	if i := slices.IndexFunc(c.Errors, isSame); i >= 0 {
		c.Errors[i].Writes += e.Writes
		c.Errors[i].Final += e.Final
	} else {
		e.Error = cloneText(e.Error)
		c.Errors = append(c.Errors, e)
	}
}

func (c *PeriodCounts) addLag(lag FollowerLag) {
	i := slices.IndexFunc(c.Behind, func(other FollowerLag) bool { return other.Node == lag.Node })
	if i < 0 {
		lag.Node = cloneText(lag.Node)
		c.Behind = append(c.Behind, lag)
		return
	}

	peak := &c.Behind[i]
	if lag.Entries > peak.Entries || lag.Entries == peak.Entries && lag.At < peak.At {
		peak.Entries = lag.Entries
		peak.At = lag.At
	}
}

// addWait adds to the time of a cause.
func addWait(all []latency.CauseWait, w latency.CauseWait) []latency.CauseWait {
	if i := slices.IndexFunc(all, func(other latency.CauseWait) bool { return other.Cause == w.Cause }); i >= 0 {
		all[i].Took += w.Took
		return all
	}
	return append(all, w)
}

// Join returns the sum of some periods, which must follow each other. It is not Slow.
func Join(all ...Period) Period {
	if len(all) == 0 {
		return Period{}
	}
	last := &all[len(all)-1]
	sum := Period{From: all[0].From, To: last.To, Open: last.Open}
	for i := range all {
		sum.add(&all[i].PeriodCounts)
		sum.Leaderless += all[i].Leaderless
		for _, w := range all[i].Waits {
			sum.Waits = addWait(sum.Waits, w)
		}
	}

	slices.SortFunc(sum.Waits, func(a, b latency.CauseWait) int { return cmp.Or(cmp.Compare(b.Took, a.Took), a.Compare(b.Cause)) })
	slices.SortFunc(sum.Errors, func(a, b ErrorCount) int { return cmp.Or(b.Writes-a.Writes, cmp.Compare(a.Error, b.Error)) })
	slices.SortFunc(sum.Behind, func(a, b FollowerLag) int { return cmp.Or(b.Entries-a.Entries, cmp.Compare(a.Node, b.Node)) })
	return sum
}

// CallSample is the answer to one call. The zero value is none.
type CallSample struct {
	ID       sm.ID // of the attempt
	Position int   // of the event
	At, Took sm.Time
}

// Exists reports whether there was such a call.
func (s CallSample) Exists() bool { return s.ID != 0 }

// Began returns when its first attempt began.
func (s CallSample) Began() sm.Time { return s.At - s.Took }

// CallSamples are single calls of a period. They give exact times where a slice only has sums, and a view can open them.
type CallSamples struct {
	FirstOK, LastOK         CallSample
	FirstFailed, LastFailed CallSample
	Slowest                 CallSample // of the writes with a final answer
	SlowestFailed           CallSample
	Oldest                  CallSample // of all attempts of writes: the one that Began first
	FirstTwice              CallSample
	SlowestTwice            CallSample
	FirstFailedRead         CallSample
}

func (s *CallSamples) add(other *CallSamples) {
	s.FirstOK.keepFirst(other.FirstOK)
	s.LastOK.keepLast(other.LastOK)
	s.FirstFailed.keepFirst(other.FirstFailed)
	s.LastFailed.keepLast(other.LastFailed)
	s.Slowest.keepSlowest(other.Slowest)
	s.SlowestFailed.keepSlowest(other.SlowestFailed)
	s.Oldest.keepOldest(other.Oldest)
	s.FirstTwice.keepFirst(other.FirstTwice)
	s.SlowestTwice.keepSlowest(other.SlowestTwice)
	s.FirstFailedRead.keepFirst(other.FirstFailedRead)
}

func (s *CallSample) keepFirst(other CallSample) {
	if !s.Exists() || other.Exists() && other.Position < s.Position {
		*s = other
	}
}

func (s *CallSample) keepLast(other CallSample) {
	if other.Exists() && other.Position >= s.Position {
		*s = other
	}
}

func (s *CallSample) keepOldest(other CallSample) {
	if !s.Exists() || other.Exists() && other.Began() < s.Began() {
		*s = other
	}
}

func (s *CallSample) keepSlowest(other CallSample) {
	if other.Took == s.Took {
		s.keepFirst(other)
	} else if other.Took > s.Took {
		*s = other
	}
}
