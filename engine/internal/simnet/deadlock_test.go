package simnet_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// Raft stops reading answers after a refusal. If it sends before it notices that, its
// sender and the pipeline wait for each other. A slow peer alone is no deadlock.
func TestDeadlock(t *testing.T) {
	// Raft has taken one response. This many more fit into the pipeline's two channels, its reader
	// and the sender.
	fit := uint64(2*fixed.InFlight - 2)
	for _, c := range []struct {
		name string
		last uint64 // the last entry that is sent, one per request
		want bool
	}{{"one request more than fits", fit + 1, true}, {"all fit", fit, false}} {
		t.Run(c.name, func(t *testing.T) {
			s := twoProbes(t, func(a, b *host) {
				b.serve(grant)
				log := a.probe.Logger(hclog.Info)
				log.Info("added peer, starting replication", "peer", raft.ServerID("b"))
				log.Info("pipelining replication", "peer", raft.Server{ID: "b", Address: "b"})
				p := open(t, a)
				send(p, 1, c.last)
				<-p.Consumer()
				time.Sleep(200 * ms)
				p.Close()
			})
			stuck := slices.ContainsFunc(s.lines, func(line string) bool { return strings.HasPrefix(line, "replication stuck") })
			if stuck != c.want {
				t.Errorf("stuck is %v, want %v: %q", stuck, c.want, s.lines)
			}
		})
	}
}
