// Command reality compares raftscope's embedded cluster with real hashicorp/raft. It
// runs the same workloads in both and prints results.md. From the directory bench:
//
//	go run ./reality > reality/results.md
//
// The real cluster runs on the wall clock, so this takes about ten minutes.
// README.md says how the two clusters are built.
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"time"

	"raftscope/engine"
	"raftscope/replay/grammar"
)

func main() {
	engine.MaybeDebuggee()
	var opt options
	flag.IntVar(&opt.runs, "runs", 10, "how often each workload runs in each cluster")
	flag.StringVar(&opt.only, "run", "", "only workloads whose names match this `REGEXP`")
	flag.StringVar(&opt.kept, "real", "", "keep what the real clusters did in this `FILE`, and take from there what it has already")
	flag.StringVar(&opt.into, "into", "", "instead of printing the tables, replace them in this `FILE`, and keep its others")
	flag.Parse()
	if err := compare(os.Stdout, os.Stderr, opt); err != nil {
		fmt.Fprintln(os.Stderr, "reality:", err)
		os.Exit(1)
	}
}

type options struct {
	runs int
	only string
	kept string
	into string
}

// compare runs the workloads and writes the page.
func compare(w, progress io.Writer, opt options) error {
	wanted, err := regexp.Compile(opt.only)
	if err != nil {
		return err
	}
	chosen, err := choose(wanted, opt.into != "")
	if err != nil {
		return err
	}
	var old []byte
	if opt.into != "" {
		if old, err = os.ReadFile(opt.into); err != nil {
			return err
		}
	}
	page := string(old)
	for _, p := range chosen {
		all, err := measure(progress, p.workloads, opt)
		if err != nil {
			return err
		}
		var text strings.Builder
		p.write(&text, all)
		page = p.replace(page, text.String())
	}
	if opt.into != "" {
		return os.WriteFile(opt.into, []byte(page), 0o644)
	}
	_, err = io.WriteString(w, page)
	return err
}

// measure runs workloads in both clusters. The embedded runs come first: they
// keep all processors busy, which would slow the real ones down.
func measure(progress io.Writer, works []workload, opt options) (all []comparison, err error) {
	before, err := load(opt.kept)
	if err != nil {
		return nil, err
	}
	for _, work := range works {
		fmt.Fprintln(progress, "embedded:", work.name)
		outcomes, err := runAll(work, opt.runs, runtime.NumCPU(), startEmbedded)
		if err != nil {
			return nil, fmt.Errorf("%s in the embedded cluster: %w", work.name, err)
		}
		all = append(all, comparison{workload: work, embedded: outcomes})
	}
	for i := range all {
		c := &all[i]
		if c.real = before[c.name]; c.real != nil && longestStall(c.real) <= stallMax {
			continue
		}
		fmt.Fprintln(progress, "real:", c.name)
		if c.real, err = runAll(c.workload, opt.runs, cmp.Or(c.atOnce, opt.runs), startReal); err != nil {
			return nil, fmt.Errorf("%s in the real cluster: %w", c.name, err)
		}
		before[c.name] = c.real
		if err := save(opt.kept, before); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// starter starts a cluster.
type starter func(grammar.Cluster) (cluster, error)

// runAll runs a workload several times, some of them at once, each time with another
// seed.
func runAll(work workload, runs, atOnce int, start starter) ([]outcome, error) {
	outcomes, failed := make([]outcome, runs), make([]error, runs)
	places := make(chan struct{}, atOnce)
	var all sync.WaitGroup
	for i := range runs {
		places <- struct{}{}
		all.Go(func() {
			outcomes[i], failed[i] = runSmoothly(work, i+1, start)
			<-places
		})
	}
	all.Wait()
	return outcomes, errors.Join(failed...)
}

const (
	// stallMax is how long the machine may stall a real cluster. After a longer stall,
	// the figures say more about the machine than about raft.
	stallMax = 100 * time.Millisecond
	// attemptsMax is how often a workload is tried on a busy machine.
	attemptsMax = 3
)

// runSmoothly repeats a run that the machine stalled, and returns the smoothest one.
func runSmoothly(work workload, seed int, start starter) (best outcome, err error) {
	for i := range attemptsMax {
		o, err := runOnce(work, seed, start)
		if err != nil {
			return o, err
		}
		if i == 0 || o.Stall < best.Stall {
			best = o
		}
		if best.Stall <= stallMax {
			break
		}
	}
	return best, nil
}

func runOnce(work workload, seed int, start starter) (outcome, error) {
	opt, err := work.cluster(seed)
	if err != nil {
		return outcome{}, err
	}
	c, err := start(opt)
	if err != nil {
		return outcome{}, err
	}
	defer c.close()
	return work.run(c, opt.NodeNames())
}
