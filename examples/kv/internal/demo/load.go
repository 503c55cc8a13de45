package demo

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	clients = 4
	pause   = 20 * time.Millisecond // of a client, after each request
)

// load is the clients of a cluster.
type load struct {
	cluster *cluster
	acks    io.Writer // gets a line for each acknowledged write: its index, the server that answered, and how long it took

	mu   sync.Mutex
	took []time.Duration // one for each acknowledged write
}

// write returns when n more writes are acknowledged. Clients retry at the next server after an error. If halfway is not nil, it
// is called after half of the writes, while the other clients continue.
func (l *load) write(ctx context.Context, n int, halfway func()) (median time.Duration, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, patience, fmt.Errorf("%d writes take more than %v, see the logs in %s", n, patience, l.cluster.dir))
	defer cancel()
	before := len(l.took)
	var begun atomic.Int64
	var running sync.WaitGroup
	for range clients {
		running.Go(func() {
			at := 0
			for i := int(begun.Add(1)); i <= n; i = int(begun.Add(1)) {
				if i == n/2 && halfway != nil {
					halfway()
				}
				for ok := false; !ok; {
					at, ok = l.put(ctx, at, before+i)
					if sleep(ctx, pause) != nil {
						return
					}
				}
			}
		})
	}
	running.Wait()
	if ctx.Err() != nil {
		return 0, context.Cause(ctx)
	}
	return slices.Sorted(slices.Values(l.took[before:]))[n/2], nil
}

// put sends a write to the server at that position in the cluster. It returns where to send the next one.
func (l *load) put(ctx context.Context, at, value int) (next int, ok bool) {
	servers := l.cluster.servers
	begin := time.Now()
	index, from, err := servers[at].call(ctx, http.MethodPut, fmt.Sprint("/kv/k", value%100), fmt.Sprint(value))
	leader := slices.IndexFunc(servers, func(s *server) bool { return s.address == from })
	if err != nil || leader < 0 {
		return (at + 1) % len(servers), false
	}
	took := time.Since(begin)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.took = append(l.took, took)
	fmt.Fprintln(l.acks, index, servers[leader].id, took)
	return leader, true
}
