package scenario

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// run is a timeline that probes record into.
type run struct {
	*replay.Timeline
	tracker *sm.Tracker
	start   time.Time
}

func newRun(t *testing.T) *run {
	r := &run{Timeline: replay.NewTimeline(), start: time.Now()}
	r.tracker = sm.NewTracker(sm.Options{Clock: r, Sink: r})
	if err := r.AddKinds(catalog.Specs()); err != nil {
		t.Fatal(err)
	}
	return r
}

func (r *run) Now() (sm.Time, int64)        { return sm.Time(time.Since(r.start)), 0 }
func (r *run) Take(events []sm.Event) error { return r.Append(events) }

func (r *run) view(t *testing.T) replay.View {
	if _, err := r.tracker.Flush(); err != nil {
		t.Fatal(err)
	}
	return r.View()
}

// sink passes the lines of a logger to another one.
type sink struct{ hclog.Logger }

func (s sink) Accept(_ string, level hclog.Level, message string, args ...any) {
	s.Log(level, message, args...)
}

// node is a real raft that logs to a probe, and to hclog as text and as JSON.
type node struct {
	*raft.Raft
	name       string
	net        *raft.InmemTransport
	text, json bytes.Buffer
}

func startNodes(t *testing.T, r *run, names ...string) (nodes []*node) {
	var members raft.Configuration
	for _, name := range names {
		address, net := raft.NewInmemTransport(raft.ServerAddress(name + ":8300"))
		nodes = append(nodes, &node{name: name, net: net})
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(name), Address: address})
	}
	connect(nodes)
	for _, n := range nodes {
		opt := hclog.LoggerOptions{Name: "raft", Level: hclog.Debug, Output: &n.text, Mutex: &sync.Mutex{}, TimeFn: func() time.Time { return time.Now().UTC() }}
		log := hclog.NewInterceptLogger(&opt)
		opt.Output, opt.JSONFormat = &n.json, true
		log.RegisterSink(hclog.NewSinkAdapter(&opt))
		log.RegisterSink(sink{probe.New(probe.Options{Buffer: r.tracker.Buffer(n.name, 1)}).Logger(hclog.Debug)})
		cfg := raft.DefaultConfig()
		cfg.LocalID, cfg.Logger, cfg.TrailingLogs = raft.ServerID(n.name), log, 1
		store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
		err := raft.BootstrapCluster(cfg, store, store, snapshots, n.net, members)
		if err == nil {
			n.Raft, err = raft.NewRaft(cfg, &raft.MockFSM{}, store, store, snapshots, n.net)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return nodes
}

func connect(nodes []*node) {
	for _, from := range nodes {
		for _, to := range nodes {
			from.net.Connect(to.net.LocalAddr(), to.net)
		}
	}
}

// leader lets a minute pass, and returns the leader and another node.
func leader(t *testing.T, nodes []*node) (leads, other *node) {
	time.Sleep(time.Minute)
	i := slices.IndexFunc(nodes, func(n *node) bool { return n.State() == raft.Leader })
	if i < 0 {
		t.Fatal("no leader")
	}
	return nodes[i], nodes[(i+1)%len(nodes)]
}

// misbehave makes raft log many kinds of lines.
func misbehave(t *testing.T, nodes []*node) {
	old, _ := leader(t, nodes)
	for _, n := range nodes {
		n.net.Disconnect(old.net.LocalAddr())
	}
	old.net.DisconnectAll()
	old.Apply([]byte("lost"), 0)
	next, _ := leader(t, nodes)
	for range 5 {
		next.Apply([]byte("kept"), 0).Error()
	}
	next.Snapshot().Error()
	connect(nodes)
	next, other := leader(t, nodes)
	next.LeadershipTransferToServer(raft.ServerID(other.name), other.net.LocalAddr()).Error()
	next, _ = leader(t, nodes)
	next.LeadershipTransfer().Error()
	next, other = leader(t, nodes)
	next.RemoveServer(raft.ServerID(other.name), 0, 0).Error()
	time.Sleep(time.Minute)
	for _, n := range nodes {
		n.Shutdown().Error()
	}
	time.Sleep(time.Minute)
}

// sorted returns the lines without memory addresses. Raft's goroutines log at the same instant in any order.
func sorted(text string) []string {
	text = regexp.MustCompile(`=0x[0-9a-f]+`).ReplaceAllString(text, "=0x")
	return slices.Sorted(strings.Lines(text))
}

func TestLinesAreThoseOfHclog(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		r := newRun(t)
		nodes := startNodes(t, r, "1", "2", "3") // names that look like numbers
		misbehave(t, nodes)
		v := r.view(t)
		for _, n := range nodes {
			for asJSON, real := range map[bool]string{false: n.text.String(), true: n.json.String()} {
				var b strings.Builder
				if err := WriteLog(t.Context(), &b, v, n.name, LogOptions{JSON: asJSON}); err != nil {
					t.Fatal(err)
				}
				got, want := sorted(b.String()), sorted(real)
				if len(got) != len(want) || len(want) < 3 {
					t.Fatalf("%s: %d lines, hclog wrote %d", n.name, len(got), len(want))
				}
				for i := range got {
					if got[i] != want[i] {
						t.Fatalf("%s: got, and what hclog wrote:\n%s%s", n.name, got[i], want[i])
					}
				}
			}
		}
	})
}

func TestSave(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRun(t)
		for _, name := range []string{"n1", "n2"} {
			log := probe.New(probe.Options{Buffer: r.tracker.Buffer(name, 1)}).Logger(hclog.Debug)
			time.Sleep(time.Second)
			log.Debug("voting for self", "term", 2, "id", name)
			log.Info("election won", "term", 2, "tally", 2)
		}
		v, dir := r.view(t), t.TempDir()
		opt := LogOptions{Level: "info", Start: time.Date(2026, 3, 1, 23, 59, 0, 0, time.UTC), Ahead: map[string]time.Duration{"n2": time.Minute}}
		paths, err := SaveLogs(t.Context(), dir, v, opt)
		got := ""
		for _, path := range paths {
			text, _ := os.ReadFile(path)
			got += path[len(dir)+1:] + " " + string(text)
		}
		const want = "n1.log 2026-03-01T23:59:01.000Z [INFO]  raft: election won: term=2 tally=2\n" +
			"n2.log 2026-03-02T00:00:02.000Z [INFO]  raft: election won: term=2 tally=2\n"
		if err != nil || got != want {
			t.Errorf("got %v and\n%s", err, got)
		}
		if _, err := SaveLogs(t.Context(), dir, v, opt); !errors.Is(err, fs.ErrExist) {
			t.Errorf("over the files: %v", err)
		}
		if _, err := SaveLogs(t.Context(), dir, v, LogOptions{Level: "loud"}); !errors.Is(err, errLogLevel) {
			t.Errorf("wrong level: %v", err)
		}
	})
}
