package main

import (
	"errors"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/kv"
	"raftscope/internal/base/quantity"
	"raftscope/replay/grammar"
)

// write has a client send a write, without waiting for the answer.
func (c *realCluster) write(r *raft.Raft, w grammar.Write) {
	data := padded(kv.WriteSet{Op: kv.OpSet, Key: w.Key, Value: w.Args[0]}, w.Size)
	c.asked.Add(1)
	c.clients.Go(func() { c.apply(r, data) })
}

// startCallers starts a client whose callers wait for their answers. They write to the present leader, and give up at an error.
func (c *realCluster) startCallers(client grammar.Client) error {
	if client.Concurrency == 0 || client.Mix.Set != client.Mix.Sum() {
		return errors.New("the real cluster only has clients that set keys and wait")
	}
	name, err := c.leader()
	if err != nil {
		return err
	}
	r, data := c.nodes[name].raft, padded(kv.WriteSet{Op: kv.OpSet, Key: "x", Value: "1"}, client.Size)
	for range client.Concurrency {
		c.clients.Go(func() {
			for told := ok; told == ok && !c.callersStop.Load(); {
				c.asked.Add(1)
				told = c.apply(r, data)
			}
		})
	}
	return nil
}

// apply makes one call, and keeps its answer.
func (c *realCluster) apply(r *raft.Raft, data []byte) (told string) {
	start := time.Now()
	err := r.Apply(data, 0).Error()
	a := answer{Told: ok, Asked: start.Sub(c.watched.start), Took: time.Since(start)}
	if err != nil {
		a.Told = err.Error()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.answers = append(c.answers, a)
	return a.Told
}

// padded returns a command of at least some size. Zeros fill it up, which no encoded write set contains.
func padded(w kv.WriteSet, size quantity.Size) []byte {
	data := w.Encode()
	return append(data, make([]byte, max(0, int(size)-len(data)))...)
}
