//go:build slow

package latency

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

func TestPercentilesStayWithinTheirRoughness(t *testing.T) {
	tier.OneShard(t)
	const step = 77
	for _, n := range []int{1, exactMax, exactMax + 1, 3 * exactMax} {
		var d exactHistogram
		for i := range n {
			d.add(sm.Time(n-i) * step)
		}
		if d.isRough() != (n > exactMax) {
			t.Errorf("%d durations are rough: %t", n, d.isRough())
		}

		spread := d.spread()
		for percent, got := range map[int]sm.Time{50: spread.Median, 99: spread.P99} {
			exact := sm.Time(n*percent/100+1) * step
			most := exact
			if n > exactMax {
				most += exact / 100
			}
			if got < exact || got > most {
				t.Errorf("p%d of %d durations is %d, expected %d to %d", percent, n, got, exact, most)
			}
		}
	}
}

func TestRoughPercentilesSaySo(t *testing.T) {
	tier.OneShard(t)
	for _, n := range []int{exactMax, exactMax + 1} {
		var writes writeTally
		calls := callTimes{took: map[nodeMethod]*exactHistogram{}}
		for i := range n {
			writes.ok.add(sm.Time(i))
			calls.count(callTime{node: "n1", To: sm.Time(i)}, "")
		}
		ofDisks := Summary{joined: true}
		ofDisks.measure(&calls, []string{"n1"})

		for _, s := range []Summary{writes.summary(replay.NewTimeline().View()), ofDisks} {
			inText := strings.Contains(strings.Join(s.Limits(), " "), "up to 1% too high")
			inJSON := ToJSON(s, nil).PercentileError == 0.01
			if want := n > exactMax; inText != want || inJSON != want {
				t.Errorf("%d durations: the text says so: %t, and JSON: %t", n, inText, inJSON)
			}
		}
	}
}

func TestHistogramEqualsANaiveSort(t *testing.T) {
	tier.OneShard(t)
	for _, n := range []int{1, 2, 99, 100, 101, 5000} {
		r := rand.New(rand.NewPCG(1, uint64(n)))
		var all []sm.Time
		var whole exactHistogram
		var parts [3]Histogram
		for range n {
			took := sm.Time(math.Pow(10, 11*r.Float64())) - 1
			all = append(all, took)
			whole.add(took)
			parts[r.IntN(len(parts))].Add(took)
		}
		slices.Sort(all)

		var merged Histogram
		for i := range parts {
			merged.Merge(&parts[i])
		}
		if !reflect.DeepEqual(merged, whole.histogram) {
			t.Errorf("%d durations: the merged parts differ from the whole", n)
		}

		for percent := range 100 {
			digits := fmt.Sprint(int64(all[n*percent/100]))
			kept := min(3, len(digits))
			want := digits[:kept] + strings.Repeat("0", len(digits)-kept)
			if got := fmt.Sprint(int64(merged.Percentile(percent))); got != want {
				t.Errorf("p%d of %d durations is %s, want %s", percent, n, got, want)
			}
		}

		want := Spread{all[n/2], all[n*99/100], all[n-1]}
		if got := whole.spread(); got != want {
			t.Errorf("%d durations: got %v, want %v", n, got, want)
		}
		for _, bar := range merged.bars(want.Median, want.P99) {
			first, _ := slices.BinarySearch(all, bar.From)
			end, _ := slices.BinarySearch(all, cmp.Or(bar.To, forever))
			if bar.Writes != end-first {
				t.Errorf("%d durations: got %+v, want %d writes", n, bar, end-first)
			}
		}
	}
}
