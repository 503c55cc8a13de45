package main

import (
	"math"
	"strings"
	"testing"
	"time"
)

// Only the variants that watch the cluster write anything.
func TestEachVariantRuns(t *testing.T) {
	var out strings.Builder
	if err := compare(&out, options{slice: 10 * time.Millisecond, only: "NoSync, 64", dir: t.TempDir()}); err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(out.String(), tableHead)
	rows := strings.Split(strings.TrimSpace(table), "\n")
	if len(rows) != int(variants) {
		t.Fatalf("want a row for each variant:\n%s", &out)
	}
	for v, row := range rows {
		if wrote := !strings.HasSuffix(row, "| 0.0 |"); wrote != (variant(v) >= recording) || strings.Contains(row, "NaN") {
			t.Errorf("wrong row: %s", row)
		}
	}
}

func TestCompareRates(t *testing.T) {
	rounds := func(writes ...int) (all []slice) {
		for _, n := range writes {
			all = append(all, slice{took: time.Second, latencies: make([]time.Duration, n)})
		}
		return all
	}
	base := rounds(100, 1000, 100, 1000)
	if ratio, margin := compareRates(rounds(90, 900, 90, 900), base); math.Abs(ratio-0.9) > 1e-6 || margin > 1e-6 {
		t.Errorf("always 10 %% slower: %v ± %v", ratio, margin)
	}
	// The logarithms are ±0.0953, their standard error is 0.0550, and t is 3.18.
	if ratio, margin := compareRates(rounds(110, 1100, 91, 909), base); math.Abs(ratio-1) > 0.001 || math.Abs(margin-0.176) > 0.003 {
		t.Errorf("10 %% faster or slower: %v ± %v", ratio, margin)
	}
}
