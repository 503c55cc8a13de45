package join_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var (
	runs     = flag.Uint64("runs", 12, "how many runs TestRandomRuns makes")
	trailing = flag.Uint64("trailing", 0, "its TrailingLogs; with 20, leaders send snapshots, and about one run in 200 hits one of raft's bugs with them")
)

// TestRandomRuns does everything to real raft, and compares the joined run with what the clients saw. Unless raft hits one of its
// known bugs, a violation is a mistake of the recorder, the join or Retrace.
func TestRandomRuns(t *testing.T) {
	for seed := range *runs {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SampleFew(t, int(seed))
			m := &mischief{rand: rand.New(rand.NewPCG(seed, 0)), tell: seed%2 == 0, gaps: seed%3 == 0, told: map[string]string{}}
			options := servertest.Options{TrailingLogs: *trailing, Record: record.Options{Logger: hclog.NewNullLogger(), Describe: func(b []byte) string { return string(b) }}}
			paths := servertest.Record(t, options, m.run)
			defer keepIfFailed(t, filepath.Dir(paths[0]))
			if seed%4 == 3 {
				paths = paths[1:]
			}
			run := servertest.Join(t, paths...)
			if hitWrongCommit(run) {
				t.Skip("raft has the bug of findings/empty-commit.txt")
			}
			for i := range run.Events() {
				if run.Event(i).Type == sm.Violation {
					t.Error(run.Describe(i, false))
				}
			}
			for _, v := range run.BrokenRules() {
				t.Error(v)
			}
			m.compare(t, run.View())
		})
	}
}

// hitWrongCommit reports whether a follower accepted a commit index beyond what the request matched, while its log had more.
func hitWrongCommit(run *replay.Timeline) bool {
	v := run.View()
	for _, m := range v.ByKind(catalog.AppendFollower) {
		r := v.Of(m)
		matched := r.Number(catalog.AttrPrevIndex) + r.Number(catalog.AttrEntries)
		if r.StateName() == catalog.Done && r.Number(catalog.AttrCommit) > matched && run.AtTime(r.Since()).Node(m.Node()).Last > matched {
			return true
		}
	}
	return false
}

// keepIfFailed copies the recordings for go test -artifacts. Raft's own choices are random, so a seed does not repeat a run.
func keepIfFailed(t *testing.T, dir string) {
	if t.Failed() {
		os.CopyFS(t.ArtifactDir(), os.DirFS(dir))
	}
}

// mischief is a random run.
type mischief struct {
	rand *rand.Rand
	tell bool // clients report their writes
	gaps bool // recorders are switched off and on

	down, cut map[*servertest.Server]bool
	writes    int
	over      chan struct{} // closed when all servers have shut down

	mu   sync.Mutex
	told map[string]string // the answer to each command
}

func (m *mischief) run(c *servertest.Cluster) {
	m.down, m.cut = map[*servertest.Server]bool{}, map[*servertest.Server]bool{}
	m.over = make(chan struct{})
	defer time.AfterFunc(50*time.Second, func() { close(m.over) })
	for range 40 {
		for _, s := range c.Servers {
			if !m.down[s] && (s.Raft().State() == raft.Leader || m.rand.IntN(8) == 0) {
				m.write(s)
			}
		}
		c.Sleep(m.upTo(6 * time.Millisecond))
		m.disturb(c, c.Servers[m.rand.IntN(len(c.Servers))])
		c.Sleep(m.upTo([]time.Duration{5 * time.Millisecond, 300 * time.Millisecond, 2 * time.Second}[m.rand.IntN(3)]))
	}
}

func (m *mischief) upTo(d time.Duration) time.Duration { return time.Duration(m.rand.Int64N(int64(d))) }

// endWith ends a future when over is closed. Raft forgets those in its queue when it shuts down.
func endWith(future raft.ApplyFuture, over chan struct{}) raft.ApplyFuture {
	if v := reflect.ValueOf(future); v.Kind() == reflect.Pointer {
		if inner := v.Elem().FieldByName("ApplyFuture"); inner.IsValid() { // the recorder's
			endWith(inner.Interface().(raft.ApplyFuture), over)
		} else {
			v.Elem().FieldByName("ShutdownCh").Set(reflect.ValueOf(over))
		}
	}
	return future
}

// write starts some clients.
func (m *mischief) write(s *servertest.Server) {
	node, recorder := s.Raft(), s.Recorder()
	for range 1 + m.rand.IntN(12) {
		m.writes++
		command, pause := fmt.Sprint("write ", m.writes), m.upTo(5*time.Millisecond)
		go func() {
			time.Sleep(pause)
			apply := node.Apply
			if m.tell {
				apply = func(b []byte, d time.Duration) raft.ApplyFuture { return recorder.Apply(node, b, d) }
			}
			told := "ok"
			if err := endWith(apply([]byte(command), time.Second), m.over).Error(); err != nil {
				told = err.Error()
			}
			m.mu.Lock()
			defer m.mu.Unlock()
			m.told[command] = told
		}()
	}
}

func (m *mischief) disturb(c *servertest.Cluster, s *servertest.Server) {
	if m.down[s] {
		s.Start()
		m.down[s] = false
		return
	}
	node, other := s.Raft(), c.Servers[m.rand.IntN(len(c.Servers))].Member()
	switch n := m.rand.IntN(16); {
	case m.cut[s], n < 2:
		m.cut[s] = !m.cut[s]
		s.Cut(m.cut[s])
	case n < 4:
		s.Kill()
		m.down[s] = true
	case n < 5:
		s.Stop()
		m.down[s] = true
	case n < 7:
		s.SlowDisk(m.upTo([]time.Duration{2 * time.Millisecond, 300 * time.Millisecond}[m.rand.IntN(2)]))
	case n < 8:
		s.SlowApply(m.upTo(3 * time.Millisecond))
	case n < 10:
		go node.Snapshot()
	case n < 11:
		go node.LeadershipTransfer()
	case n < 12:
		go node.DemoteVoter(other.ID, 0, time.Second)
		go node.AddVoter(other.ID, other.Address, 0, time.Second)
		go node.Barrier(time.Second)
	case m.gaps && s.Recorder().IsOn():
		s.Recorder().Off()
	default:
		s.Recorder().On()
	}
}

// compare checks the answers in the run. An answer may be unknown, but it must not be wrong.
func (m *mischief) compare(t *testing.T, v replay.View) {
	for _, exec := range v.ByKind(catalog.Exec) {
		shown, told := v.Of(exec).Text(catalog.AttrTold), m.told[exec.Label()]
		if shown != "" && shown != told {
			t.Errorf("%s, %s: the run says %q, the client got %q", exec.Name(), exec.Label(), shown, told)
		}
	}
}
