package main

import (
	"errors"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// commandBytes is the size of each write.
const commandBytes = 64

// slice is one turn of a cluster, or the sum of several.
type slice struct {
	took      time.Duration
	latencies []time.Duration // one for each write
	usage
}

func (s *slice) add(o slice) {
	s.took, s.latencies = s.took+o.took, append(s.latencies, o.latencies...)
	s.usage = usage{s.cpu + o.cpu, s.allocations + o.allocations, s.bytes + o.bytes}
}

// usage is what the process has used, with all three servers and their clients.
type usage struct {
	cpu         time.Duration
	allocations uint64
	bytes       int64 // that the instruments have written
}

// measure lets clients write for d, each one write at a time.
func (c *cluster) measure(clients int, d time.Duration) (slice, error) {
	runtime.GC() // nobody pays for the garbage of the cluster before
	before, err := c.usage()
	if err != nil {
		return slice{}, err
	}
	latencies, errs := make([][]time.Duration, clients), make([]error, clients)
	start := time.Now()
	var all sync.WaitGroup
	for i := range clients {
		all.Go(func() { latencies[i], errs[i] = write(c.nodes[0], start.Add(d)) })
	}
	all.Wait()
	s := slice{took: time.Since(start)}

	c.catchUp()
	after, err := c.usage()
	s.usage = usage{after.cpu - before.cpu, after.allocations - before.allocations, after.bytes - before.bytes}
	s.latencies = slices.Concat(latencies...)
	return s, errors.Join(errors.Join(errs...), err, c.compact())
}

func write(leader *raft.Raft, end time.Time) (latencies []time.Duration, err error) {
	for start := time.Now(); len(latencies) == 0 || start.Before(end); {
		if err := leader.Apply(make([]byte, commandBytes), 0).Error(); err != nil {
			return nil, err
		}
		now := time.Now()
		latencies, start = append(latencies, now.Sub(start)), now
	}
	return latencies, nil
}

// catchUp waits until the slower follower has all entries, so that it does not work during the next slice.
func (c *cluster) catchUp() {
	for _, node := range c.nodes[1:] {
		for node.LastIndex() < c.nodes[0].LastIndex() && c.nodes[0].State() == raft.Leader {
			time.Sleep(200 * time.Microsecond)
		}
	}
}

func (c *cluster) usage() (u usage, err error) {
	for _, in := range c.instruments {
		n, err := in.flush()
		if err != nil {
			return u, err
		}
		u.bytes += n
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	u.cpu, u.allocations = processorTime(), m.Mallocs
	return u, nil
}

// compact keeps the logs short. A heap that grows would make each slice different.
func (c *cluster) compact() error {
	for _, node := range c.nodes {
		if node.AppliedIndex() > 2*node.ReloadableConfig().TrailingLogs {
			if err := node.Snapshot().Error(); err != nil {
				return err
			}
		}
	}
	return nil
}
