package main

import (
	"fmt"
	"io"
	"math"
	"slices"
	"time"
)

const tableHead = `| store, clients | variant | writes/s | compared with bare | CPU µs/write | allocations/write | p50 ms | p99 ms | bytes/write |
|---|---|---:|---:|---:|---:|---:|---:|---:|
`

func printRows(out io.Writer, w workload, results *[variants][]slice) {
	for v, all := range results {
		var sum slice
		for _, s := range all {
			sum.add(s)
		}
		slices.Sort(sum.latencies)
		name, compared, writes := w.String(), "", float64(len(sum.latencies))
		if variant(v) != bare {
			ratio, margin := compareRates(all, results[bare])
			name, compared = "", fmt.Sprintf("%+.1f %% ± %.1f", 100*(ratio-1), 100*margin)
		}
		percentile := func(p int) float64 { return sum.latencies[len(sum.latencies)*p/100].Seconds() * 1000 }
		fmt.Fprintf(out, "| %s | %v | %.0f | %s | %.1f | %.1f | %.2f | %.2f | %.1f |\n", name, variant(v), sum.rate(), compared,
			float64(sum.cpu)/float64(time.Microsecond)/writes, float64(sum.allocations)/writes, percentile(50), percentile(99), float64(sum.bytes)/writes)
	}
}

// rate returns writes per second.
func (s slice) rate() float64 { return float64(len(s.latencies)) / s.took.Seconds() }

// compareRates compares the slices of each generation, so slow changes of the machine cancel out. It returns the geometric mean of the
// ratios, and half the width of its 95 % confidence interval.
func compareRates(all, base []slice) (ratio, margin float64) {
	n := float64(len(all))
	var sum, squares float64
	for i, s := range all {
		x := math.Log(s.rate() / base[i].rate())
		sum, squares = sum+x, squares+x*x
	}
	mean := sum / n
	standardError := math.Sqrt(max(squares-n*mean*mean, 0) / (n - 1) / n)
	student := 1.96 + 2.4/(n-1) + 4/((n-1)*(n-1)) // within 1 % of Student's t from 4 slices on
	return math.Exp(mean), math.Exp(mean) * math.Sinh(student*standardError)
}
