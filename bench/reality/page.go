package main

import (
	"fmt"
	"io"
	"maps"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"
)

// comparison is a workload with the outcomes of its runs.
type comparison struct {
	workload
	real, embedded []outcome
}

// page is the text above the first table.
const page = `
raftscope runs raft in virtual time, with a simulated network and simulated disks. Does raft still behave as in real time?
**%[7]d of %[8]d workloads give the same results, apart from tail latency, which is not compared.**

Each workload ran %[1]d times in real hashicorp/raft %[2]s, on the wall clock, and %[3]d times in raftscope's embedded cluster.
Both had the same delays. [README.md](README.md) says how the two clusters are built and what is not compared.

- A range goes from the lowest to the highest value of all runs.
- The last index, the commit index and the disk writes are those of the node in the second column, at the end of the workload.
  Clients had 30 s more to get their answers.
- "Differs" means that the values of the two clusters do not overlap and are well apart. The most entries in one write and the
  slowest answer do not count, because a single stall of the machine decides them.

` + "`%[4]s`" + ` writes this part, in the directory bench.
The machine (%[5]s) stalled the real clusters for up to %[6]s.

`

// writeDelays writes the first part of results.md.
func writeDelays(w io.Writer, all []comparison) {
	same, stall := tally(all, comparison.verdict)
	fmt.Fprintf(w, page, len(all[0].real), raftVersion(), len(all[0].embedded),
		commandLine(), machine(), seconds(stall.Seconds()), same, len(all))
	io.WriteString(w, "| workload | node |")
	for _, f := range figures {
		io.WriteString(w, " "+f.name+" |")
	}
	io.WriteString(w, " other answers | what happened to the node |\n|---|---|"+strings.Repeat("---:|", len(figures))+"---|---|\n")
	for _, c := range all {
		role := strings.ToLower(c.node)
		writeRow(w, c.about, "real "+role, c.real)
		writeRow(w, c.verdict(), "embedded "+role, c.embedded)
	}
}

// tally returns how many workloads give the same results, and the longest stall of all.
func tally(all []comparison, verdict func(comparison) string) (same int, stall time.Duration) {
	for _, c := range all {
		stall = max(stall, longestStall(c.real))
		if verdict(c) == theSame {
			same++
		}
	}
	return same, stall
}

// commandLine returns how this program was started, for a shell.
func commandLine() string {
	line := "go run ./reality"
	for _, arg := range os.Args[1:] {
		if strings.ContainsAny(arg, ` |^$*?()[]\`) {
			arg = "'" + arg + "'"
		}
		line += " " + arg
	}
	return line
}

func writeRow(w io.Writer, first, node string, runs []outcome) {
	fmt.Fprintf(w, "| %s | %s |", first, node)
	for _, f := range figures {
		fmt.Fprintf(w, " %s |", spread(values(runs, f.of), f.show))
	}
	fmt.Fprintf(w, " %s | %s |\n", otherAnswers(runs), changes(runs))
}

const theSame = "*the same*"

// verdict says in which figures the clusters differ.
func (c comparison) verdict() string {
	var all []string
	for _, f := range figures {
		if f.differs(c.real, c.embedded) {
			all = append(all, f.name)
		}
	}
	return c.verdictOf(all)
}

// verdictOf words the names of the figures that differ.
func (c comparison) verdictOf(all []string) string {
	if stall := longestStall(c.real); stall > stallMax {
		return "*not compared*: the machine stalled the real cluster for " + seconds(stall.Seconds())
	}
	if all == nil {
		return theSame
	}
	return "**differs**: " + strings.Join(all, ", ")
}

func longestStall(runs []outcome) (longest time.Duration) {
	for _, o := range runs {
		longest = max(longest, o.Stall)
	}
	return longest
}

// otherAnswers lists the errors that clients were told: how many, the median and the
// slowest.
func otherAnswers(runs []outcome) string {
	texts := map[string]bool{}
	for _, o := range runs {
		for _, a := range o.Answers {
			texts[a.Told] = true
		}
	}
	delete(texts, ok)
	delete(texts, noAnswer)
	var all []string
	for _, told := range slices.Sorted(maps.Keys(texts)) {
		count := values(runs, func(o outcome) float64 { return float64(len(o.times(told))) })
		median := values(runs, func(o outcome) float64 { return at(o.times(told), 0.5) })
		slowest := values(runs, func(o outcome) float64 { return at(o.times(told), 1) })
		all = append(all, fmt.Sprintf("%s: %s, after %s, slowest %s",
			told, spread(count, whole), spread(median, seconds), spread(slowest, seconds)))
	}
	return strings.Join(all, "<br>")
}

// changes lists what happened to the node, and when it first did.
func changes(runs []outcome) string {
	var all []string
	for _, what := range []string{stepsDown, falls} {
		var at, from, to []float64
		for _, o := range runs {
			i := slices.IndexFunc(o.Changes, func(c change) bool { return c.What == what })
			if i >= 0 {
				c := o.Changes[i]
				at, from, to = append(at, c.At.Seconds()), append(from, float64(c.From)), append(to, float64(c.To))
			}
		}
		if at == nil {
			continue
		}
		text := what
		if what == falls {
			text += fmt.Sprintf(" from %s to %s", spread(from, whole), spread(to, whole))
		}
		text += " after " + spread(at, seconds)
		if len(at) < len(runs) {
			text += fmt.Sprintf(" (%d of %d runs)", len(at), len(runs))
		}
		all = append(all, text)
	}
	return strings.Join(all, "<br>")
}

// raftVersion is that of the real cluster and of the embedded one, which share it.
func raftVersion() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range info.Deps {
			if m.Path == "github.com/hashicorp/raft" {
				return m.Version
			}
		}
	}
	return "of an unknown version"
}

// machine describes this machine in a few words.
func machine() string {
	text := fmt.Sprintf("%d processors, %s/%s, %s", runtime.NumCPU(), runtime.GOOS, runtime.GOARCH, runtime.Version())
	info, _ := os.ReadFile("/proc/cpuinfo") // Linux only
	if _, after, ok := strings.Cut(string(info), "model name"); ok {
		name, _, _ := strings.Cut(after, "\n")
		text = strings.Trim(name, "\t: ") + ", " + text
	}
	return text
}
