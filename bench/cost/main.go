// Command cost measures what recording costs a cluster, and prints a Markdown table. From the directory bench:
//
//	go run ./cost
//
// It takes three and a half minutes, and needs a quiet machine. README.md says how it measures.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"regexp"
	"runtime"
	"runtime/pprof"
	"time"
)

func main() {
	var o options
	flag.DurationVar(&o.total, "time", 210*time.Second, "how long all workloads run together")
	flag.DurationVar(&o.slice, "slice", 50*time.Millisecond, "how long one cluster runs before the next")
	flag.StringVar(&o.only, "run", "", "only workloads whose names match this `REGEXP`, like 'NoSync, 64'")
	flag.StringVar(&o.dir, "dir", "", "the `DIR` for stores and recordings; it must be on a real disk (default: the temporary directory)")
	profile := flag.String("cpuprofile", "", "write a CPU profile to this `FILE`")
	flag.Parse()
	if err := profiled(*profile, func() error { return compare(os.Stdout, o) }); err != nil {
		fmt.Fprintln(os.Stderr, "cost:", err)
		os.Exit(1)
	}
}

type options struct {
	total, slice time.Duration
	only, dir    string
}

func profiled(path string, run func() error) error {
	if path == "" {
		return run()
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := pprof.StartCPUProfile(f); err != nil {
		return err
	}
	defer pprof.StopCPUProfile()
	return run()
}

// workload is what all variants are compared under.
type workload struct {
	disk    disk
	clients int
}

func (w workload) String() string { return fmt.Sprintf("%s, %d", w.disk, w.clients) }

// compare runs the workloads, and prints the rows of each when it is done.
func compare(out io.Writer, o options) error {
	wanted, err := regexp.Compile(o.only)
	if err != nil {
		return err
	}
	var workloads []workload
	for _, d := range []disk{memory, boltNoSync, boltSync} {
		for _, clients := range []int{1, 64} {
			if w := (workload{d, clients}); wanted.MatchString(w.String()) {
				workloads = append(workloads, w)
			}
		}
	}
	fmt.Fprintf(out, "%s on %s/%s with %d cores, slices of %v.\n\n%s", runtime.Version(), runtime.GOOS, runtime.GOARCH, runtime.GOMAXPROCS(0), o.slice, tableHead)
	end := time.Now().Add(o.total)
	for i, w := range workloads {
		var results [variants][]slice
		for g := range generations {
			left := time.Duration((len(workloads)-i)*generations - g)
			if err := alternate(w, o, time.Now().Add(time.Until(end)/left), &results); err != nil {
				return fmt.Errorf("%v: %w", w, err)
			}
		}
		printRows(out, w, &results)
	}
	return nil
}

// generations is how often a workload gets new clusters. A cluster can be slow for its whole life, for example because of where its
// files are. So its turns are not independent, and count as one measurement.
const generations = 20

// alternate starts a cluster of each variant, and lets them take turns until about end. It adds one slice to each result: the sum of its turns.
func alternate(w workload, o options, end time.Time, results *[variants][]slice) (err error) {
	dir, err := os.MkdirTemp(o.dir, "cost")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	var clusters [variants]*cluster
	for _, v := range rand.Perm(len(clusters)) {
		c := &cluster{}
		defer func() { err = errors.Join(err, c.close()) }()
		if err := c.start(dir, w.disk, variant(v)); err != nil {
			return err
		}
		if _, err := c.measure(w.clients, o.slice/2); err != nil { // warms it up
			return err
		}
		clusters[v] = c
	}
	var sums [variants]slice
	for more := true; more; more = time.Until(end) > time.Duration(len(clusters))*o.slice/2 {
		for _, v := range rand.Perm(len(clusters)) {
			s, err := clusters[v].measure(w.clients, o.slice)
			if err != nil {
				return fmt.Errorf("%v: %w", variant(v), err)
			}
			sums[v].add(s)
		}
	}
	for v, sum := range sums {
		results[v] = append(results[v], sum)
	}
	return nil
}
