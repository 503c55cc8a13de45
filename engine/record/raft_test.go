package record_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

// A program that records gets no more than raft, the recorder, and what they import.
func TestDependencies(t *testing.T) {
	tier.Slow(t)
	list := func(packages ...string) []string {
		out, err := exec.Command("go", append([]string{"list", "-deps", "-f", "{{if not .Standard}}{{.ImportPath}}{{end}}"}, packages...)...).Output()
		must(t, err)
		return strings.Fields(string(out))
	}
	allowed := append(list("github.com/hashicorp/raft", "raftscope/engine/record/spool"), "raftscope/engine/record", "raftscope/engine/internal/tap",
		"raftscope/engine/record/plug", "raftscope/engine/record/payload")
	for _, p := range list(".") {
		if !slices.Contains(allowed, p) || strings.Contains(p, "bolt") || strings.Contains(p, "catalog") {
			t.Errorf("it depends on %s", p)
		}
	}
}

func TestWorksWithoutRecording(t *testing.T) {
	for name, open := range map[string]func(*server) *record.Recorder{
		"nil": func(*server) *record.Recorder { return nil },
		"closed": func(s *server) *record.Recorder {
			s.rec.Close()
			return s.rec
		},
		"no file": func(s *server) *record.Recorder {
			rec, _ := record.Open(filepath.Join(s.path, "n1.rsc"), record.Options{Logger: hclog.NewNullLogger()})
			return rec
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				conf, store, snapshots, transport := singleServer()
				s := newServer(t, "n1", record.Options{})
				rec := open(s)
				defer rec.Close()
				node, err := rec.NewRaft(conf, &register{}, store, store, snapshots, transport)
				must(t, err)
				<-node.LeaderCh()
				rec.Off()
				rec.On()
				rec.Mark("hello")
				must(t, rec.Apply(node, []byte("x"), 0).Error())
				must(t, node.Shutdown().Error())
			})
		})
	}
}

func TestRaftOutlivesItsRecorder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		s.start()
		must(t, s.rec.Close())
		s.rec.On()
		if response := p.ask(appendEntries(2, 1, 1, 2, command("x"))); response.Error != nil || s.AppliedIndex() != 2 {
			t.Errorf("response %+v, applied %d", response, s.AppliedIndex())
		}
		if r := s.recorded(); len(callsOf[calls.Store](r))+len(callsOf[calls.Become](r)) > 0 {
			t.Errorf("recorded after Close:\n%s", r)
		}
	})
}

func TestNewRaftFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		s.conf.MaxAppendEntries = 0
		_, want := raft.NewRaft(s.conf, s.fsm, s.store, s.store, s.snapshots, s.transport)
		if node, err := s.rec.NewRaft(s.conf, s.fsm, s.store, s.store, s.snapshots, s.transport); node != nil || err.Error() != want.Error() {
			t.Errorf("got %v, want %v", err, want)
		}
		if got, want := s.recorded().String(), "-- after the start: {}\nMark{Text:raft did not start: "+want.Error()+"}\nBecome{Role:3}\n"; got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	})
}

// readOnly is a store that cannot keep a term.
type readOnly struct{ stores }

func (readOnly) SetUint64([]byte, uint64) error { return errors.New("read-only file system") }

// Raft panics if it cannot store its term (raft.go, setCurrentTerm). A program can recover from that, and try again.
func TestNewRaftPanics(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		func() {
			defer func() {
				if recover() == nil {
					t.Error("the panic is lost")
				}
				if stats := s.rec.Stats(); stats.Written == 0 {
					t.Errorf("the process could die before the error is in the file: %+v", stats)
				}
			}()
			s.rec.NewRaft(s.conf, s.fsm, s.store, readOnly{s.store}, s.snapshots, s.transport)
		}()
		time.Sleep(time.Minute)
		if r := s.recorded(); !strings.HasSuffix(r.String(), "Mark{Text:raft did not start: it panicked}\nBecome{Role:3}\n") {
			t.Errorf("the life has not ended:\n%s", r)
		}
	})
}

// counting is a store that counts the entries that are read.
type counting struct {
	stores
	reads atomic.Int64
}

func (c *counting) GetLog(index uint64, log *raft.Log) error {
	c.reads.Add(1)
	return c.stores.GetLog(index, log)
}

func TestStartReadsOneEntryMoreThanRaft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		s.conf.NoSnapshotRestoreOnStart = true
		s.lead().write(100)
		must(t, s.Snapshot().Error())
		s.write(3)
		must(t, s.Shutdown().Error())
		store := &counting{stores: s.store}
		s.store = store
		s.start()
		if n := store.reads.Load(); n != 1+1+3 {
			t.Errorf("read %d entries, want the last one twice, and the 3 after the snapshot", n)
		}
		const want = "{Term:2 First:1 Last:{Position:2/106 Size:1} End:106 Snapshot:2/103 Applied:103 Configuration:{Index:1 Members:[n1]}}"
		if got := brief(reflect.ValueOf(s.recorded().lastState())); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	})
}

func TestOldProtocol(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		s.conf.ProtocolVersion, s.conf.LocalID = 2, "n1:1"
		s.lead()
		if got := brief(reflect.ValueOf(callsOf[calls.Find](s.recorded()))); got != "[{Configuration:{Index:1 Members:[n1:1]}}]" {
			t.Errorf("found %s", got)
		}
	})
}

func TestTwoServersInOneRecorder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := newServer(t, "n1", record.Options{}), newServer(t, "n2", record.Options{})
		must(t, b.rec.Close())
		b.rec = a.rec
		a.lead()
		b.lead()
		must(t, a.rec.Apply(b.Raft, []byte("x"), 0).Error())
		for _, batch := range a.recorded() {
			if len(callsOf[calls.Propose](recording{batch})) > 0 {
				if batch.Server.ID != "n2" {
					t.Errorf("%s has the write of n2", batch.Server.ID)
				}
				return
			}
		}
		t.Error("the write is missing")
	})
}

// The transport has no Close, and nobody waits for the shutdown. The old life must still leave the requests to the new one.
func TestRestartWithTheSameTransport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		for i := uint64(1); i <= 5; i++ {
			s.start()
			p.ask(appendEntries(1, 1, i, 0, command("x")))
			s.Shutdown()
			synctest.Wait()
		}
		r := s.recorded()
		if stores, ends := callsOf[calls.Store](r), callsOf[calls.Become](r); len(stores) != 5 || len(ends) != 5 {
			t.Errorf("want 5 lives that store and shut down:\n%s", r)
		}
	})
}

func TestWrappedTwice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		inner := newServer(t, "n2", record.Options{})
		outer, p := newFollower(t, record.Options{})
		var attach func(*raft.Raft)
		outer.fsm, outer.store, outer.snapshots, outer.transport, attach = rewrap(inner.rec, outer)
		outer.start()
		attach(outer.Raft)
		p.ask(appendEntries(2, 1, 1, 2, command("x")))
		must(t, outer.Snapshot().Error())
		for _, r := range []recording{outer.recorded(), inner.recorded()} {
			if len(callsOf[calls.Store](r)) != 1 || len(callsOf[calls.Apply](r)) != 1 || len(callsOf[calls.Snapshot](r)) != 1 {
				t.Errorf("want a store, an apply and a snapshot:\n%s", r)
			}
		}
	})
}

func rewrap(rec *record.Recorder, s *server) (raft.FSM, stores, raft.SnapshotStore, raft.Transport, func(*raft.Raft)) {
	w := rec.Wrap(s.conf, s.fsm, s.store, s.store, s.snapshots, s.transport)
	return w.FSM, struct {
		raft.LogStore
		raft.StableStore
	}{w.Logs, w.Stable}, w.Snapshots, w.Transport, w.Attach
}

// optional has all of raft's optional methods, and notes the calls.
type optional struct{ called *[]string }

type (
	applyBatch         struct{ optional }
	storeConfiguration struct{ optional }
	preVote            struct{ optional }
	closes             struct{ optional }
	monotonic          struct{ optional }
	tracksCommits      struct{ optional }
)

func (o optional) note(name string) error {
	*o.called = append(*o.called, name)
	return nil
}

func (o applyBatch) ApplyBatch([]*raft.Log) []any                          { return []any{o.note("batch")} }
func (o storeConfiguration) StoreConfiguration(uint64, raft.Configuration) { o.note("configuration") }
func (o closes) Close() error                                              { return o.note("close") }
func (o monotonic) IsMonotonic() bool                                      { return o.note("monotonic") == nil }
func (o preVote) RequestPreVote(raft.ServerID, raft.ServerAddress, *raft.RequestPreVoteRequest, *raft.RequestPreVoteResponse) error {
	return o.note("pre-vote")
}

func (o tracksCommits) StageCommitIndex(index uint64) error {
	return o.note(fmt.Sprint("stage ", index))
}
func (o tracksCommits) GetCommitIndex() (uint64, error) { return 7, o.note("get") }

func callOptional(parts ...any) {
	for _, part := range parts {
		if p, ok := part.(raft.BatchingFSM); ok {
			p.ApplyBatch([]*raft.Log{{Index: 1}})
		}
		if p, ok := part.(raft.ConfigurationStore); ok {
			p.StoreConfiguration(2, raft.Configuration{})
		}
		if p, ok := part.(raft.MonotonicLogStore); ok {
			p.IsMonotonic()
		}
		if p, ok := part.(interface {
			StageCommitIndex(uint64) error
			GetCommitIndex() (uint64, error)
		}); ok {
			index, _ := p.GetCommitIndex()
			p.StageCommitIndex(index)
		}
		if p, ok := part.(raft.WithPreVote); ok {
			p.RequestPreVote("n2", "n2:1", &raft.RequestPreVoteRequest{}, &raft.RequestPreVoteResponse{})
		}
		if p, ok := part.(raft.WithClose); ok {
			p.Close()
		}
	}
}

func TestOptionalInterfaces(t *testing.T) {
	var called []string
	o := optional{&called}
	s := newServer(t, "n1", record.Options{})
	fsms := []raft.FSM{s.fsm, struct {
		raft.FSM
		applyBatch
	}{s.fsm, applyBatch{o}}, struct {
		raft.FSM
		storeConfiguration
	}{s.fsm, storeConfiguration{o}}, struct {
		raft.FSM
		applyBatch
		storeConfiguration
	}{s.fsm, applyBatch{o}, storeConfiguration{o}}}
	transports := []raft.Transport{struct{ raft.Transport }{s.transport}, struct {
		raft.Transport
		preVote
	}{s.transport, preVote{o}}, struct {
		raft.Transport
		closes
	}{s.transport, closes{o}}, struct {
		raft.Transport
		preVote
		closes
	}{s.transport, preVote{o}, closes{o}}}
	logs := []raft.LogStore{s.store, struct {
		raft.LogStore
		monotonic
	}{s.store, monotonic{o}}, struct {
		raft.LogStore
		tracksCommits
	}{s.store, tracksCommits{o}}, struct {
		raft.LogStore
		monotonic
		tracksCommits
	}{s.store, monotonic{o}, tracksCommits{o}}}
	for i := range 4 {
		called = nil
		callOptional(fsms[i], logs[i], transports[i])
		want := called
		called = nil
		w := s.rec.Wrap(s.conf, fsms[i], logs[i], s.store, s.snapshots, transports[i])
		callOptional(w.FSM, w.Logs, w.Transport)
		if !slices.Equal(called, want) {
			t.Errorf("wrapped, it has %v, want %v", called, want)
		}
	}
}

// picky is a state machine and a snapshot store that need their own types.
type picky struct {
	register
	raft.SnapshotStore
	persistErr error
}

type ownSink struct{ raft.SnapshotSink }
type ownReader struct{ io.ReadCloser }

func (p *picky) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, cIndex uint64, trans raft.Transport) (raft.SnapshotSink, error) {
	sink, err := p.SnapshotStore.Create(v, index, term, c, cIndex, trans.(*raft.InmemTransport))
	return ownSink{sink}, err
}

func (p *picky) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, data, err := p.SnapshotStore.Open(id)
	return meta, ownReader{data}, err
}

func (p *picky) Snapshot() (raft.FSMSnapshot, error) { return p, nil }

func (p *picky) Persist(sink raft.SnapshotSink) error {
	if p.persistErr != nil {
		return p.persistErr
	}
	return p.register.Persist(sink.(ownSink))
}

func (p *picky) Restore(snapshot io.ReadCloser) error {
	return p.register.Restore(snapshot.(raft.ReadCloserWrapper).WrappedReadCloser().(ownReader))
}

func TestProgramGetsItsOwnTypes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		p := &picky{SnapshotStore: s.snapshots, persistErr: errors.New("cannot encode")}
		s.fsm, s.snapshots, s.conf.SnapshotThreshold = p, p, 10
		s.lead().write(1)
		if s.Snapshot().Error() == nil {
			t.Error("the error of Persist is lost")
		}
		p.persistErr = nil
		s.write(10)
		time.Sleep(2 * s.conf.SnapshotInterval)
		must(t, s.Shutdown().Error())
		s.start()

		r := s.recorded()
		var got []string
		for _, snapshot := range callsOf[calls.Snapshot](r) {
			done := callsOf[calls.Done](r)[slices.IndexFunc(callsOf[calls.Done](r), func(d calls.Done) bool { return d.Op == snapshot.Op })]
			got = append(got, fmt.Sprint(snapshot.Cause, done.Size, " ", done.Err))
		}
		if want := []string{fmt.Sprint(calls.Asked, " 0 cannot encode"), fmt.Sprint(calls.Threshold, " 1 ")}; !slices.Equal(got, want) {
			t.Errorf("snapshots %q, want %q", got, want)
		}
		if restores := callsOf[calls.Restore](r); len(restores) != 1 || restores[0].Position.Index != 14 {
			t.Errorf("restores %+v, want the snapshot at 14", restores)
		}
	})
}

func TestProgramKeepsItsLog(t *testing.T) {
	for name, configure := range map[string]func(*raft.Config, io.Writer){
		"output": func(c *raft.Config, w io.Writer) { c.LogOutput, c.LogLevel = w, "debug" },
		"quiet":  func(c *raft.Config, w io.Writer) { c.LogOutput, c.LogLevel = w, "error" },
		"logger": func(c *raft.Config, w io.Writer) {
			c.Logger = hclog.New(&hclog.LoggerOptions{Output: w}).Named("db").With("shard", 7)
		},
	} {
		logOf := func(recorded bool) string {
			var out bytes.Buffer
			synctest.Test(t, func(t *testing.T) {
				s := newServer(t, "n1", record.Options{})
				if !recorded {
					must(t, s.rec.Close())
				}
				configure(s.conf, &out)
				before := *s.conf
				s.lead()
				if !reflect.DeepEqual(*s.conf, before) {
					t.Errorf("%s: the configuration has changed", name)
				}
				if text := s.recorded().String(); recorded && !strings.Contains(text, "Line{Level:3 Message:election won Args:[term=2 tally=1]}") {
					t.Errorf("%s: the recording lacks a line:\n%s", name, text)
				}
			})
			return regexp.MustCompile(`(?m)^\S+ `).ReplaceAllString(out.String(), "")
		}
		if got, want := logOf(true), logOf(false); got != want {
			t.Errorf("%s: got\n%swant\n%s", name, got, want)
		}
	}
}

func TestLines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		var out bytes.Buffer
		s.conf.Logger = hclog.New(&hclog.LoggerOptions{Output: &out, IncludeLocation: true, AdditionalLocationOffset: 1})
		log := s.rec.Wrap(s.conf, s.fsm, s.store, s.store, s.snapshots, s.transport).Logger
		log.Debug("hidden")
		log.Debug("starting leadership transfer", "id", new(raft.ServerID("n2")), "address", (*raft.ServerAddress)(nil))
		log.With("id", "1-2-3").Named("x").Warn("a", "peer", raft.Server{ID: "n3", Address: "n3:1"}, "error", errors.New("no"))
		log.Log(hclog.Error, "b", "size", hclog.Fmt("%d B", 5), "odd")
		const want = `-- after the start: {}
Line{Level:2 Message:starting leadership transfer Args:[id=@n2 address=<nil>]}
Line{Level:4 Message:a Args:[id=1-2-3 peer=@n3 error=no]}
Line{Level:5 Message:b Args:[size=5 B EXTRA_VALUE_AT_END=odd]}
`
		if got := s.recorded().String(); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
		if strings.Count(out.String(), "raft_test.go:") != 2 {
			t.Errorf("want two lines with this file as their location:\n%s", &out)
		}
	})
}
