package locksim

import (
	"testing"
	"time"

	"raftscope/sim"
)

// TestLocks fails until you fix both bugs.
func TestLocks(t *testing.T) { sim.Test(t, App, 2*time.Minute) }
