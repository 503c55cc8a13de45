package main

import "time"

// loadWorkloads returns the workloads with sizes, rates and clients that wait. Their waits are long and their bytes few, so
// that the processors of the real cluster have little to do.
func loadWorkloads() []workload {
	const patient = " rpc-timeout=10s"
	return []workload{
		{
			name: "load/entries", about: "4 callers write entries of 250 KB, over links of 20 Mbit/s, to disks of 20 MB/s",
			options: "bandwidth=20Mbit disk-rate=20MB/s" + patient, node: leader, atOnce: 3,
			lines: callers("concurrency=4 size=250KB", "advance 8s"),
		},
		{
			name: "load/snapshot",
			about: "a follower restarts and needs a snapshot of 30 MB, over a link of 100 Mbit/s. " +
				"Disks take 30 to 40 ms, and have 100 MB/s. Meanwhile, 4 callers write entries of 20 KB",
			options: "bandwidth=100Mbit disk=30ms..40ms disk-rate=100MB/s snapshot-size=30MB TrailingLogs=1" + patient, node: follower, atOnce: 3,
			lines: callers("concurrency=4 size=20KB",
				"stop FOLLOWER", "advance 200ms", "snapshot LEADER wait", "restart FOLLOWER", "advance 6s"),
		},
		{
			name: "load/disks", about: "16 callers write, and all disks take 40 to 60 ms",
			options: "disk=40ms..60ms", node: leader, lines: callers("concurrency=16", "advance 8s"),
		},
		{
			name: "load/leader-disk", about: "16 callers write, and the leader's disk takes 100 ms longer",
			node: leader, lines: script("delay append LEADER by=100ms", callers("concurrency=16", "advance 8s")),
		},
		missedEntries("load/deadline", "", "a follower restarts after it has missed 8 entries of 1 MB. At 40 Mbit/s, they take longer than the RPC timeout of 500 ms"),
		missedEntries("load/small-batches", "MaxAppendEntries=1", "as above, but a request has only one entry"),
	}
}

// callers returns some lines, during which a client writes. Each of its callers waits for its answer.
func callers(options string, meanwhile ...string) []string {
	return script("client set=1 "+options, meanwhile, "client stop")
}

// missedEntries has a follower catch up on more bytes than its link carries within the RPC timeout. The rest is also more
// than the kernel's send buffer takes, or it would arrive after the leader has given up.
func missedEntries(name, options, about string) workload {
	return workload{
		name: name, about: about, options: "bandwidth=40Mbit disk-rate=25MB/s " + options, node: follower, atOnce: 3,
		lines: script("stop FOLLOWER", repeat(8, "write LEADER set x 1 size=1MB wait"), "restart FOLLOWER", "advance 6s"),
	}
}

// rate returns how many writes succeeded in a second, from the first call to the last answer.
func (o outcome) rate() float64 {
	first, last, n := time.Duration(0), time.Duration(0), 0
	for _, a := range o.Answers {
		if a.Told != ok {
			continue
		}
		if n++; n == 1 || a.Asked < first {
			first = a.Asked
		}
		last = max(last, a.Asked+a.Took)
	}
	if n == 0 {
		return 0
	}
	return float64(n) / (last - first).Seconds()
}
