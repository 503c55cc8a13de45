package human_test

import (
	"testing"
	"time"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

func TestExact(t *testing.T) {
	tests := []struct {
		d    sm.Time
		want string
	}{
		{0, "0"}, {1, "0µs"}, {999, "0µs"}, {1000, "1µs"}, {999_999, "999µs"}, {1_000_000, "1.000ms"},
		{7_841_999, "7.841ms"}, {999_999_999, "999.999ms"}, {1_318_420_000, "1.318420s"}, {61_000_000_000, "61.000000s"},
		{-1500, "-1µs"}, {-1 << 63, "-9223372036.854775s"},
	}
	for _, test := range tests {
		if got := human.Exact(test.d); got != test.want {
			t.Errorf("Exact(%d) = %s, expected %s", test.d, got, test.want)
		}
	}
}

func TestDurations(t *testing.T) {
	same(t, [][2]string{
		{human.Duration(8_269_000), "8.26 ms"}, {human.Duration(510_900_000), "510 ms"},
		{human.Roughly(31_900_000), "31 ms"}, {human.Roughly(13_240_000_000), "13.2 s"},
		{human.Lasting(57_600 * time.Microsecond), "58 ms"}, {human.Lasting(90 * time.Second), "90 s"},
		{human.Lasting(25 * time.Minute), "25 min"}, {human.Lasting(816 * time.Minute), "13.6 h"}, {human.Lasting(72 * time.Hour), "3 days"},
		{human.Span(time.Minute - 1), "59 s"}, {human.Span(2 * time.Minute), "2 min"}, {human.Span(191*time.Minute - 1), "3 h 10 min"},
	})
}

func TestTimesOfARun(t *testing.T) {
	same(t, [][2]string{
		{human.Micros(0), "0.000000"}, {human.Micros(3_000_120_999), "3.000120"}, {human.Micros(-1 << 63), "-9223372036.854775"},
		{human.Instant(3_330_120_000), "3.330120s"}, {human.Instant(-12_000), "-0.000012s"},
		{human.Seconds(3_330_120_000), "   3.330120s"}, {human.Seconds(12_345e9), "12345.000000s"}, {human.Seconds(-1_500e6), "  -1.500000s"},
		{human.Rounded(3_329_600_000, 3), "3.330 s"}, {human.NoBreak(human.Rounded(2e9, 0)), "2\u00a0s"},
	})
}
