package sim

import (
	"bytes"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/sidejobs/explore"
)

// outputEnv names the file to which all clusters write what the app prints.
const outputEnv = "RAFTSCOPE_OUTPUT"

// searching counts the calls of Test that are running. Parallel tests share the processors.
var searching atomic.Int64

// jobsFor returns how many clusters of an app may run at once. It returns nil if they must run one by one.
func jobsFor(a *app.RegisteredApp) func() int {
	orderMatters := keepsState(a) || os.Getenv(outputEnv) != "" // parallel clusters would mix their commands, or their lines
	jobs := explore.DefaultJobs()
	if orderMatters || jobs == 1 {
		return nil
	}
	return func() int { return max(1, jobs/max(1, int(searching.Load()))) }
}

// keepsState reports whether Command is seen to depend on more than its argument, such as a counter of requests.
func keepsState(a *app.RegisteredApp) bool {
	if a.Next != nil {
		return false // each cluster draws in its own process
	}

	const samples = 64
	for seed := range uint64(samples) {
		first, _ := a.Draw(rand.New(rand.NewPCG(seed, 0))) // the search reports a panic
		again, _ := a.Draw(rand.New(rand.NewPCG(seed, 0)))
		if !bytes.Equal(first, again) {
			return true
		}
	}
	return false
}

// serialized returns an app whose Command and Config run one call at a time. A search calls these two in the test's
// own process, for all its clusters, and they need not be safe for concurrent use.
func (a App) serialized() App {
	var mu sync.Mutex
	locked := a
	locked.Command = func(r *rand.Rand) []byte {
		mu.Lock()
		defer mu.Unlock()
		return bytes.Clone(a.Command(r)) // the next call may reuse the buffer
	}

	if a.Config != nil {
		locked.Config = func(config *raft.Config) {
			mu.Lock()
			defer mu.Unlock()
			a.Config(config)
		}
	}
	return locked
}
