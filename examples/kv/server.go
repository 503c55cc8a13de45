package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/record" // raftscope, 1 of 4
	"raftscope/examples/kv/internal/demo"
)

// timeout limits how long a message may take, and how long a request waits in raft's queue.
const timeout = 10 * time.Second

type options struct {
	dir     string // has cluster.json, ca.pem, and a folder for each server
	id      string
	details bool
}

// member has the addresses of a server. cluster.json maps IDs to members.
type member struct{ Raft, HTTP string }

// serve runs a server until ctx ends.
func serve(ctx context.Context, o options) error {
	members, err := readMembers(filepath.Join(o.dir, "cluster.json"))
	if err != nil {
		return err
	}
	self, ok := members[raft.ServerID(o.id)]
	if !ok {
		return fmt.Errorf("cluster.json has no server %q", o.id)
	}
	home := filepath.Join(o.dir, o.id)

	bolt, err := raftboltdb.NewBoltStore(filepath.Join(home, "raft.db")) // each transaction syncs the file twice
	if err != nil {
		return err
	}
	defer bolt.Close()
	logs := &demo.SlowDisk{LogStore: bolt} // a real server passes bolt itself
	snaps, err := raft.NewFileSnapshotStore(home, 2, os.Stderr)
	if err != nil {
		return err
	}
	stream, err := listenTLS(self.Raft, filepath.Join(o.dir, "ca.pem"), filepath.Join(home, "cert.pem"), filepath.Join(home, "key.pem"))
	if err != nil {
		return err
	}
	trans := raft.NewNetworkTransport(stream, 3, timeout, os.Stderr)
	defer trans.Close()
	fsm := newStore()

	var recording record.Options // the zero value records no keys or values, not even in errors
	if o.details {
		recording.Describe = describe
	}
	rec, err := record.Open(home+".rsc", recording) // raftscope, 2 of 4
	if err != nil {
		log.Print(err) // the server also works without a recording
	}
	defer rec.Close() // raftscope, 3 of 4: it runs after the shutdown, because serve only returns when the server stops

	r, err := rec.NewRaft(config(o.id), fsm, logs, bolt, snaps, trans) // raftscope, 4 of 4: this was raft.NewRaft
	if err != nil {
		return err
	}
	defer func() { r.Shutdown().Error() }()
	if err := bootstrap(r, members); err != nil {
		return err
	}

	a := &api{raft: r, apply: r.Apply, store: fsm, members: members}
	if o.details {
		a.apply = func(command []byte, timeout time.Duration) raft.ApplyFuture { return rec.Apply(r, command, timeout) }
	}
	mux := a.routes()
	mux.Handle("GET /debug/raft", rec) // optional: serves the last minutes of the recording
	mux.Handle("PUT /debug/disk-delay", logs)
	return serveHTTP(ctx, &http.Server{Addr: self.HTTP, Handler: mux, ReadHeaderTimeout: timeout})
}

func readMembers(path string) (members map[raft.ServerID]member, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(text, &members); err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}
	return members, nil
}

// config is raft's default, except that snapshots come early enough to see them in a short run.
func config(id string) *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(id)
	c.SnapshotInterval, c.SnapshotThreshold, c.TrailingLogs = 2*time.Second, 1000, 500
	return c
}

// bootstrap makes all members voters at the first start. Every server may do that, as long as all use the same configuration.
func bootstrap(r *raft.Raft, members map[raft.ServerID]member) error {
	var c raft.Configuration
	for _, id := range slices.Sorted(maps.Keys(members)) {
		c.Servers = append(c.Servers, raft.Server{ID: id, Address: raft.ServerAddress(members[id].Raft)})
	}
	if err := r.BootstrapCluster(c).Error(); !errors.Is(err, raft.ErrCantBootstrap) {
		return err
	}
	return nil
}

// serveHTTP serves until ctx ends. Then the requests in flight get a second to finish.
func serveHTTP(ctx context.Context, s *http.Server) error {
	failed := make(chan error, 1)
	go func() { failed <- s.ListenAndServe() }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
	}
	grace, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	s.Shutdown(grace)
	return s.Close()
}
