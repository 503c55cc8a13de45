package demo

import (
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// SlowDisk imitates a slow disk: it sleeps before each append to a log store. The recorder wraps it like any store, and knows
// nothing about the delay.
type SlowDisk struct {
	raft.LogStore
	delay atomic.Int64 // in nanoseconds
}

// StoreLogs implements raft.LogStore. Raft makes all its appends through this method.
func (d *SlowDisk) StoreLogs(entries []*raft.Log) error {
	time.Sleep(time.Duration(d.delay.Load()))
	return d.LogStore.StoreLogs(entries)
}

// ServeHTTP sets the delay to the duration in the request's body.
func (d *SlowDisk) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	body, _ := io.ReadAll(io.LimitReader(req.Body, 64))
	delay, err := time.ParseDuration(strings.TrimSpace(string(body)))
	if err != nil || delay < 0 || delay > 10*time.Second {
		http.Error(w, "expected a delay from 0s to 10s, like 50ms", http.StatusBadRequest)
		return
	}
	d.delay.Store(int64(delay))
}
