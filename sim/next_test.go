package sim

import (
	"bytes"
	"crypto/sha512"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// grant has a token that neither JSON nor a display text would keep: it is long, binary and unexported.
type grant struct{ token []byte }

// lease grants a new token for any command. If the command is the last token, a flawed one reads the clock.
type lease struct {
	Token   []byte
	Renewed int64
	flawed  bool
}

func (l *lease) Apply(log *raft.Log) any {
	if bytes.Equal(log.Data, l.Token) && l.flawed {
		l.Renewed = time.Now().UnixNano()
	}
	sum := sha512.Sum512(log.Data)
	l.Token = bytes.Repeat(sum[:], 10)
	return grant{l.Token}
}

func (l *lease) Snapshot() (raft.FSMSnapshot, error) { return *l, nil }
func (l *lease) Restore(r io.ReadCloser) error       { l.Token = nil; return json.NewDecoder(r).Decode(l) }
func (l lease) Persist(sink raft.SnapshotSink) error { return json.NewEncoder(sink).Encode(l) }
func (lease) Release()                               {}

func leases(flawed bool) App {
	return App{
		Name:    "leases",
		New:     func(_, _ string) (raft.FSM, error) { return &lease{flawed: flawed}, nil },
		Command: func(r *rand.Rand) []byte { return fmt.Append(nil, r.Uint32()) },
		Next: func(r *rand.Rand, earlier []Call) []byte {
			if r.IntN(2) == 0 {
				return nil
			}
			return earlier[len(earlier)-1].Answer.(grant).token
		},
	}
}

func TestNextUsesAnAnswer(t *testing.T) {
	f := find(t, leases(true))
	if !strings.HasPrefix(f.Violation.Sentence, "Renewed is") {
		t.Errorf("got %s", f.Violation)
	}
	needRepeatableRuns(t)
	if v := run(t, f.scenario); v.Broken == 0 {
		t.Errorf("the scenario does not fail again:\n%s", f.scenario)
	}
}

// A scenario has the commands, and must repeat its trial without calling Next.
func TestNextDoesNotChangeTheRun(t *testing.T) {
	tier.Slow(t)
	needRepeatableRuns(t)
	noisy, plain := leases(false), leases(false)
	plain.Next = nil
	noisy.Next = func(*rand.Rand, []Call) []byte {
		for range map[int]int{1: rand.Int(), 2: 2} { // both use the runtime's generators
		}
		return nil
	}
	with, without := register(t, noisy), register(t, plain)
	events := func(name string) (digest sm.Digest) {
		opt := random.Options{Cluster: grammar.DefaultCluster(), Given: []string{grammar.AppOption}, Runs: true}
		opt.Cluster.App = name
		err := random.Run(t.Context(), 1, time.Second, opt, func(trial random.Trial) {
			for batch := range trial.Run.View().Batches() {
				for _, e := range batch {
					if e.Type != sm.Command { // the apps have different names
						digest.Add(&e)
					}
				}
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		return digest
	}
	if got, want := events(with.Name), events(without.Name); got.String() != want.String() {
		t.Errorf("got the digest %s, want %s", got, want)
	}
}

func TestNextPanics(t *testing.T) {
	a := leases(false)
	a.Next = func(_ *rand.Rand, earlier []Call) []byte { return earlier[0].Answer.([]byte) }
	s := &failureSearch{app: register(t, a), first: 1}
	wantError(t, s.run(t.Context(), time.Minute), `App.Next panics: .*next_test.go:\d+`)
}
