package record_test

import (
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

// Record a server: open a recorder, let it start raft, and close it at the end. Then run "raftscope replay n1.rsc".
func Example() {
	dir, _ := os.MkdirTemp("", "example")
	defer os.RemoveAll(dir)
	conf, store, snapshots, transport := singleServer()

	rec, err := record.Open(filepath.Join(dir, "n1.rsc"), record.Options{})
	if err != nil {
		log.Printf("not recording: %v", err) // rec still works
	}
	defer rec.Close()
	node, err := rec.NewRaft(conf, &register{}, store, store, snapshots, transport) // instead of raft.NewRaft
	if err != nil {
		log.Fatal(err)
	}

	<-node.LeaderCh()
	future := node.Apply([]byte("hello"), time.Second)
	fmt.Println(future.Error(), future.Response())
	fmt.Println(node.Shutdown().Error())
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
