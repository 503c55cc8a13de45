package record_test

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

// service keeps the recorder as long as raft runs.
type service struct {
	raft     *raft.Raft
	recorder *record.Recorder
}

func (s *service) start(path string) (err error) {
	conf, store, snapshots, transport := singleServer()
	if s.recorder, err = record.Open(path, record.Options{}); err != nil {
		log.Printf("not recording: %v", err) // the recorder still works
	}
	if s.raft, err = s.recorder.NewRaft(conf, &register{}, store, store, snapshots, transport); err != nil { // instead of raft.NewRaft
		s.recorder.Close()
	}
	return err
}

func (s *service) stop() error { return errors.Join(s.raft.Shutdown().Error(), s.recorder.Close()) }

// Record a server: open a recorder, let it start raft, and close it after the shutdown. Then run "raftscope replay n1.rsc".
func Example() {
	dir, _ := os.MkdirTemp("", "example")
	defer os.RemoveAll(dir)

	var s service
	if err := s.start(filepath.Join(dir, "n1.rsc")); err != nil {
		log.Fatal(err)
	}

	<-s.raft.LeaderCh()
	future := s.raft.Apply([]byte("hello"), time.Second)
	fmt.Println(future.Error(), future.Response())
	fmt.Println(s.stop())
	// Output:
	// <nil> hello
	// <nil>
}

// singleServer prepares a cluster of one server that keeps everything in memory.
func singleServer() (*raft.Config, *raft.InmemStore, raft.SnapshotStore, raft.Transport) {
	conf := raft.DefaultConfig()
	conf.LocalID, conf.LogOutput = "n1", io.Discard
	conf.HeartbeatTimeout, conf.ElectionTimeout, conf.LeaderLeaseTimeout = 50*time.Millisecond, 50*time.Millisecond, 50*time.Millisecond
	store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	address, transport := raft.NewInmemTransport("n1")
	members := raft.Configuration{Servers: []raft.Server{{ID: "n1", Address: address}}}
	if err := raft.BootstrapCluster(conf, store, store, snapshots, transport, members); err != nil {
		log.Fatal(err)
	}
	return conf, store, snapshots, transport
}

// register is a state machine that holds the last command.
type register struct{ value string }

func (r *register) Apply(entry *raft.Log) any {
	r.value = string(entry.Data)
	return r.value
}

func (r *register) Snapshot() (raft.FSMSnapshot, error) { return new(*r), nil }

func (r *register) Persist(sink raft.SnapshotSink) error {
	if _, err := io.WriteString(sink, r.value); err != nil {
		return err
	}
	return sink.Close()
}

func (r *register) Release() {}

func (r *register) Restore(snapshot io.ReadCloser) error {
	value, err := io.ReadAll(snapshot)
	r.value = string(value)
	return err
}
