//go:build unix

package cli_test

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"github.com/hashicorp/raft"

	"raftscope/sim"
	"raftscope/sim/cli"
)

// counterMain is the function main of your program.
func counterMain() {
	sim.Use(sim.App{
		Name:    "counter",
		New:     func(node, dir string) (raft.FSM, error) { return &counter{}, nil },
		Command: func(r *rand.Rand) []byte { return fmt.Append(nil, r.IntN(1000)) },
	})
	cli.Main()
}

// Run a scenario on your own state machine. Main exits, so the example starts the program in another process.
func Example() {
	program := exec.Command(os.Args[0], "run", "-")
	program.Env = append(os.Environ(), "STORY_PROGRAM=counter") // makes this test binary call counterMain
	program.Stdin = strings.NewReader(`
run until leader
write leader apply "hello" wait
advance 1s
print data
`)
	out, err := program.CombinedOutput()
	if err != nil {
		log.Fatalf("%v\n%s", err, out)
	}
	fmt.Printf("%s\n", regexp.MustCompile(`Bytes .*`).Find(out)) // on each of the three nodes
	// Output: Bytes        5   5   5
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
