package sim

import "github.com/hashicorp/raft"

// Node is one life of a node, as App.Serve gets it.
type Node struct {
	// Name is its raft.ServerID. Dir is the directory that App.New has got.
	Name, Dir string

	// FSM is what App.New or App.Old has returned.
	FSM raft.FSM

	// Raft is the node's own, already running.
	Raft *raft.Raft

	// NotifyCh is its raft.Config.NotifyCh. You need not read it.
	NotifyCh <-chan bool

	// Forward passes a request to the handler of another node, over the simulated network, and returns what that
	// returns. If the request or the response is lost, it fails after the timeout of raft's RPCs.
	Forward func(to raft.ServerID, request []byte) (answer any, err error)
}

// Handler answers a client. Several calls can run at a time.
//
// An error means that the outcome is unknown, so it is always allowed during a fault. Return "not found" as an answer,
// or it is not checked. Return "not the leader" and "try again" as errors.
type Handler = func(request []byte) (answer any, err error)
