package servertest

import (
	"flag"
	"os"
	"path/filepath"
	"testing"
	"time"

	"raftscope/internal/testing/repo"
)

var again = flag.Bool("again", false, "record the kept servers again; then update the golden files that show them")

// TestRecordKeptServers writes the recordings that golden files show. They are kept, because no two runs are equal.
func TestRecordKeptServers(t *testing.T) {
	if !*again {
		t.Skip("only with -again")
	}
	o := Options{IDs: []string{"consul-server-1", "consul-server-2", "consul-server-3"}, Index: 700_000_000, Term: 4000}
	paths := Record(t, o, func(c *Cluster) {
		leader, killed, paused := c.Servers[0], c.Servers[1], c.Servers[2]
		c.Write(8, 10)
		leader.SlowDisk(30 * time.Millisecond)
		c.Write(8, 2)
		leader.SlowDisk(time.Millisecond)
		c.Sleep(500 * time.Millisecond)

		killed.Kill()
		c.Write(16, 10)
		killed.Start()
		c.Sleep(time.Second)

		paused.Recorder().Off()
		c.Write(2, 3)
		paused.Recorder().On()
		c.Write(2, 3)
		wait := leader.Write(2, 1)
		c.Sleep(500 * time.Microsecond)
		if err := leader.Recorder().Close(); err != nil { // before the answers
			t.Error(err)
		}
		wait()
	})
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err == nil {
			err = os.WriteFile(filepath.Join(repo.Root+"/testdata/recordings/servers", filepath.Base(path)), data, 0o666)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}
