package grammar_test

import (
	"testing"
	"time"

	"raftscope/replay/grammar"
)

func TestFormatDuration(t *testing.T) {
	for d, want := range map[time.Duration]string{
		3400 * time.Millisecond: "3.4s", 5 * time.Microsecond: "5us", 10 * time.Second: "10s", time.Minute: "1m", 70 * time.Second: "1m10s",
		time.Hour: "1h", 20 * time.Minute: "20m", 65 * time.Minute: "1h5m", time.Hour + 10*time.Second: "1h0m10s",
	} {
		if got := grammar.FormatDuration(d); got != want {
			t.Errorf("%v is %q, expected %q", d, got, want)
		}
	}
}
