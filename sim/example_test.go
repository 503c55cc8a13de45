package sim_test

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/sim"
)

func TestCounter(t *testing.T) {
	app := sim.App{
		Name:    "counter",
		New:     func(node, dir string) (raft.FSM, error) { return &counter{}, nil },
		Command: func(r *rand.Rand) []byte { return fmt.Append(nil, r.IntN(1000)) },
	}
	sim.Test(t, app, 5*time.Second) // of virtual time; give your own app some minutes
}

// Test a state machine. All that you write is a test like TestCounter in example_test.go, which calls [sim.Test].
// An example has no *testing.T, so this one runs that test as go test does.
func Example() {
	out, err := exec.Command(os.Args[0], "-test.run=^TestCounter$", "-test.v").CombinedOutput()
	if err != nil {
		log.Fatalf("%v\n%s", err, out)
	}
	fmt.Printf("%s\n", regexp.MustCompile(`--- \w+: \w+`).Find(out))
	// Output: --- PASS: TestCounter
}

// counter is a state machine that counts the bytes of its commands. A copy of it is its snapshot.
type counter struct{ Bytes int }

func (c *counter) Apply(entry *raft.Log) any {
	c.Bytes += len(entry.Data)
	return c.Bytes
}

func (c *counter) Snapshot() (raft.FSMSnapshot, error) { return new(*c), nil }
func (c *counter) Restore(r io.ReadCloser) error       { return json.NewDecoder(r).Decode(c) }
func (c *counter) Release()                            {}

func (c *counter) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(c); err != nil {
		return err
	}
	return sink.Close()
}
