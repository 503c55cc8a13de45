package join

import (
	"cmp"
	"slices"
	"time"
)

// Rates are differences between the speeds of two clocks, as fractions.
const (
	// rateMax is the largest rate: the kernel lets NTP change the speed of each clock by 500 ppm. A faster change is a jump.
	rateMax = 1000e-6
	// rateUsual is assumed if the rate cannot be measured.
	rateUsual = 200e-6
	// wander is how much a measured rate is assumed to change, unless the samples prove more.
	wander = 20e-6
)

const (
	// spacing is the least time between two points of a segment, except for its last.
	spacing = 250 * time.Millisecond
	// agreeMin is how many samples in a row must agree to prove a jump.
	agreeMin = 3
)

func scale(d time.Duration, rate float64) time.Duration { return time.Duration(float64(d) * rate) }

// sampleSegment is the samples between two jumps of a clock, in order. There is at least one.
type sampleSegment []offsetSample

// fit returns the points of a pair in order, and those of its longest segment.
func fit(p lifePair, samples []offsetSample) (points, longest []syncPoint) {
	slices.SortFunc(samples, func(x, y offsetSample) int {
		return cmp.Or(cmp.Compare(x.at, y.at), cmp.Compare(x.lo, y.lo), cmp.Compare(x.hi, y.hi))
	})
	segments, most := split(withoutOutliers(slices.Compact(samples))), 0
	for _, s := range segments {
		if len(segments) > 1 {
			s = s.trim()
		}
		these := s.points(p)
		if len(s) > most {
			longest, most = these, len(s)
		}
		for _, next := range these {
			if n := len(points); n == 0 || next.own[0] > points[n-1].own[0] && next.own[1] > points[n-1].own[1] {
				points = append(points, next)
			}
		}
	}
	return points, longest
}

// split begins a new segment at each sample that contradicts those before it.
func split(samples []offsetSample) (segments []sampleSegment) {
	first, bounds := 0, samples[0]
	for i, s := range samples {
		if bounds = s.within(bounds, 0, rateMax); bounds.lo > bounds.hi {
			segments, first, bounds = append(segments, samples[first:i]), i, s
		}
	}
	return append(segments, samples[first:])
}

// withoutOutliers removes the samples that too few others agree with. Their ends belong to different requests.
func withoutOutliers(samples []offsetSample) (kept []offsetSample) {
	segments := split(samples)
	for _, s := range segments {
		if len(s) >= agreeMin {
			kept = append(kept, s...)
		}
	}
	if kept == nil {
		return slices.MaxFunc(segments, func(x, y sampleSegment) int { return len(x) - len(y) })
	}
	return kept
}

// within narrows s by what another sample proves, if the rate differs from trend by at most doubt.
func (s offsetSample) within(other offsetSample, trend, doubt float64) offsetSample {
	moved, spread := scale(s.at-other.at, trend), scale((s.at-other.at).Abs(), doubt)
	s.lo, s.hi = max(s.lo, other.lo+moved-spread), min(s.hi, other.hi+moved+spread)
	return s
}

// trim removes slow requests from both ends. They may have waited for a paused server, and belong to neither side of the jump.
func (s sampleSegment) trim() sampleSegment {
	slow := func(x offsetSample, near sampleSegment) bool {
		return x.width() > 4*near.best().width()+time.Millisecond
	}
	for slow(s[0], s[:min(len(s), 64)]) {
		s = s[1:]
	}
	for slow(s[len(s)-1], s[max(len(s)-64, 0):]) {
		s = s[:len(s)-1]
	}
	return s
}

// best returns the sample with the shortest round trip.
func (s sampleSegment) best() offsetSample {
	return slices.MinFunc(s, func(x, y offsetSample) int { return cmp.Compare(x.width(), y.width()) })
}

// trend returns the average rate, and how far the rate may be from it.
func (s sampleSegment) trend() (trend, doubt float64) {
	third := (len(s) + 2) / 3
	x, y := s[:third].best(), s[len(s)-third:].best()
	if twice := 2 * float64(y.at-x.at); float64(x.width()+y.width()) < twice*rateUsual {
		return float64(y.lo-x.lo+y.hi-x.hi) / twice, float64(x.width()+y.width())/twice + wander
	}
	return 0, rateUsual
}

// narrow returns the samples, each narrowed by all others, and whether they agree.
func (s sampleSegment) narrow(trend, doubt float64) (narrowed sampleSegment, agree bool) {
	narrowed, agree = slices.Clone(s), true
	for i := 1; i < len(s); i++ {
		narrowed[i] = narrowed[i].within(narrowed[i-1], trend, doubt)
	}
	for i := len(s) - 2; i >= 0; i-- {
		narrowed[i] = narrowed[i].within(narrowed[i+1], trend, doubt)
		agree = agree && narrowed[i].lo <= narrowed[i].hi
	}
	return narrowed, agree
}

// points returns points in the middle between the bounds. They follow the clocks wherever these go, and need not be on a line.
func (s sampleSegment) points(p lifePair) (points []syncPoint) {
	trend, doubt := s.trend()
	narrowed, agree := s.narrow(trend, doubt)
	for !agree && doubt < 2*rateMax {
		doubt *= 2
		if narrowed, agree = s.narrow(trend, doubt); agree {
			narrowed, _ = s.narrow(trend, 2*doubt) // the least doubt that fits would make the margins too small
		}
	}
	for i, x := range narrowed {
		if i == 0 || i == len(s)-1 || x.at-points[len(points)-1].own[0] >= spacing {
			points = append(points, syncPoint{p, [2]time.Duration{x.at, x.at + x.lo + x.width()/2}, x.width().Abs()/2 + 1, x.sent})
		}
	}
	return points
}
