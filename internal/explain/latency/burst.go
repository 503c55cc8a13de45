package latency

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// burstGap is the longest pause within a burst.
const burstGap sm.Time = 1e9

// Span is a part of a run.
type Span struct {
	From sm.Time `json:"from"`
	To   sm.Time `json:"to"`
}

// text returns "12.041–15.200 s".
func (s Span) text() string {
	if from, to := moment(s.From), moment(s.To); from != to {
		return from[:len(from)-len(" s")] + "–" + to
	}
	return moment(s.From)
}

// moment returns a time of the run: "12.041 s".
func moment(at sm.Time) string { return human.Rounded(at, 3) }

// Bursts says when some writes happened. A pause of more than a second separates two bursts.
type Bursts struct {
	Span       // from the start of the first write to the end of the last one
	Count int  `json:"bursts"`
	Worst Span `json:"worst"` // the burst with the most writes
}

// When returns the time of the worst burst, and how many others there are: "12.041–15.200 s, and 2 more bursts".
func (b Bursts) When() string { return b.Worst.text() + b.others() }

func (b Bursts) others() string {
	switch b.Count {
	case 0, 1:
		return ""
	case 2:
		return ", and 1 more burst"
	}
	return fmt.Sprintf(", and %d more bursts", b.Count-1)
}

// series is some of the writes of an Index.
type series struct {
	writes []uint32 // their numbers, ascending
	starts []int    // the positions in writes at which a burst begins
}

// extend adds the newest write to a series.
func (x *Index) extend(s *series) {
	number, n := len(x.writes)-1, len(s.writes)
	if n == 0 || x.writes[number].exec.Born()-x.writes[s.writes[n-1]].end() > burstGap {
		s.starts = append(s.starts, n)
	}
	s.writes = append(s.writes, uint32(number))
}

// count returns how many of the first n writes of the run are in s.
func (s *series) count(n int) int {
	k, _ := slices.BinarySearch(s.writes, uint32(n))
	return k
}

// burst is writes without a pause between them.
type burst struct {
	Span
	writes int
}

// addSeries adds those of the first n writes that are in a series. A burst of an earlier part can continue.
func (x *Index) addSeries(to *flock, s *series, n int) {
	k := s.count(n)
	starts, _ := slices.BinarySearch(s.starts, k)
	for i, first := range s.starts[:starts] {
		end := k
		if i+1 < starts {
			end = s.starts[i+1]
		}
		b := burst{Span{x.writes[s.writes[first]].exec.Born(), x.writes[s.writes[end-1]].end()}, end - first}
		if last := len(to.bursts) - 1; last >= 0 && b.From-to.bursts[last].To <= burstGap {
			to.bursts[last].To, to.bursts[last].writes = b.To, to.bursts[last].writes+b.writes
		} else {
			to.bursts = append(to.bursts, b)
		}
	}
	to.writes += k
}

// joinBursts joins the bursts of several series. There must be at least one.
func joinBursts(all []burst) Bursts {
	slices.SortFunc(all, func(a, b burst) int { return cmp.Compare(a.From, b.From) })
	joined := all[:1]
	for _, b := range all[1:] {
		if last := &joined[len(joined)-1]; b.From-last.To <= burstGap {
			last.To, last.writes = max(last.To, b.To), last.writes+b.writes
		} else {
			joined = append(joined, b)
		}
	}
	worst := slices.MaxFunc(joined, func(a, b burst) int {
		return cmp.Or(cmp.Compare(a.writes, b.writes), cmp.Compare(a.To-a.From, b.To-b.From))
	})
	return Bursts{Span{joined[0].From, joined[len(joined)-1].To}, len(joined), worst.Span}
}
