package latency

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// slowText prints the causes of the slow writes.
func (s *Summary) slowText(b *strings.Builder) {
	names := []string{"slower than " + Round(s.Limit)}
	for _, x := range s.Slow {
		names = append(names, x.Name())
	}
	width := widest(names)
	fmt.Fprintf(b, "\n%-*s  %7s  %8s  when\n", width, names[0], "writes", "average")
	for _, x := range s.Slow {
		fmt.Fprintf(b, "%-*s  %7d  %8s  %s, from %s UTC\n", width, x.Name(), x.Writes, Duration(x.Average()), x.When(), s.calendar.Rough(x.From))
	}
}

// When returns the time of the slow writes: "12.041–15.200 s".
func (s Slow) When() string {
	return fmt.Sprintf("%.3f–%.3f s", float64(s.From)/1e9, float64(s.To)/1e9)
}

// Round returns a Step with its unit: 20 ms.
func Round(step sm.Time) string { return UnitOf(step).Tick(step, step) }

// Limits says in sentences what the figures cannot show.
func (s *Summary) Limits() (all []string) {
	if s.Inferred > 0 {
		all = append(all, "A write is timed from when the leader stores it. To see the wait before that, write with Recorder.Apply.")
	}
	for _, w := range s.Waits {
		if w.Resource == OnPeer && 20*w.Took >= s.Took {
			all = append(all, w.Node+" did not record some requests. For these, its disk and the network cannot be told apart.")
		}
	}
	return all
}

// DiskWrites is how long the writes of entries took on one node's disk, whether a client waited for them or not.
type DiskWrites struct {
	Node    string  `json:"node"`
	Writes  int     `json:"writes"`
	Median  sm.Time `json:"median"`
	P99     sm.Time `json:"p99"`
	Longest sm.Time `json:"longest"`
}

// Disks returns the disks of a joined run, sorted by node. A write that has not finished counts with its time so far. Disks
// reads all writes, so do not call it for every frame.
func Disks(v replay.View) (all []DiskWrites) {
	if !v.Timeline().Joined() {
		return nil
	}
	took := map[string][]sm.Time{}
	for _, m := range v.ByKind(catalog.Append) {
		_, d := v.Of(m).Motion()
		took[m.Node()] = append(took[m.Node()], max(0, d))
	}
	for _, node := range v.Nodes() {
		if d := took[node]; len(d) > 0 {
			slices.Sort(d)
			all = append(all, DiskWrites{node, len(d), d[len(d)/2], d[len(d)*99/100], d[len(d)-1]})
		}
	}
	return all
}

func disksText(b *strings.Builder, disks []DiskWrites) {
	names := []string{"each disk"}
	for _, d := range disks {
		names = append(names, d.Node+"'s disk")
	}
	width := widest(names)
	fmt.Fprintf(b, "\n%-*s  %7s  %8s  %8s  %8s\n", width, names[0], "batches", "median", "p99", "longest")
	for i, d := range disks {
		fmt.Fprintf(b, "%-*s  %7d  %8s  %8s  %8s\n", width, names[i+1], d.Writes, Duration(d.Median), Duration(d.P99), Duration(d.Longest))
	}
}
