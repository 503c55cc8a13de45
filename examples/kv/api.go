package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/hashicorp/raft"
)

// valueMax is the size of the largest value, in bytes.
const valueMax = 1 << 20

// api is what clients use. It is plain HTTP without authentication, so keep it on loopback.
type api struct {
	raft    *raft.Raft
	apply   func(command []byte, timeout time.Duration) raft.ApplyFuture
	store   *store
	members map[raft.ServerID]member
}

func (a *api) routes() *http.ServeMux {
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /kv/{key}", a.put)
	mux.HandleFunc("GET /kv/{key}", a.get)
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) { json.NewEncoder(w).Encode(a.raft.Stats()) })
	return mux
}

// put answers with the index of the write in raft's log.
func (a *api) put(w http.ResponseWriter, req *http.Request) {
	value, err := io.ReadAll(http.MaxBytesReader(w, req.Body, valueMax))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	write := a.apply(encodeSet(req.PathValue("key"), value), timeout)
	if err := write.Error(); err != nil {
		a.fail(w, req, err)
		return
	}
	fmt.Fprintln(w, write.Index())
}

// get is linearizable. Only a leader can commit the barrier, and then the store has all earlier writes.
func (a *api) get(w http.ResponseWriter, req *http.Request) {
	if err := a.raft.Barrier(timeout).Error(); err != nil {
		a.fail(w, req, err)
		return
	}
	value, ok := a.store.get(req.PathValue("key"))
	if !ok {
		http.NotFound(w, req)
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Write(value)
}

// fail redirects the client to the leader, or reports the error. After an error, a write may still be applied.
func (a *api) fail(w http.ResponseWriter, req *http.Request, err error) {
	_, id := a.raft.LeaderWithID()
	if leader, ok := a.members[id]; ok && errors.Is(err, raft.ErrNotLeader) {
		http.Redirect(w, req, "http://"+leader.HTTP+req.URL.RequestURI(), http.StatusTemporaryRedirect)
		return
	}
	http.Error(w, err.Error(), http.StatusServiceUnavailable)
}
