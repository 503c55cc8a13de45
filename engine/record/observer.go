package record

import (
	"cmp"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
	"raftscope/engine/record/plug"
)

// attach begins to observe raft, and to pass requests to it. Raft's goroutines start before NewRaft returns. So the logger calls
// attach too, with the first line of the main goroutine.
func (l *life) attach(r *raft.Raft) {
	l.attached.Do(func() {
		l.raft.Store(r)
		if l.server.InTest {
			plug.Connect(r, testWitness{l})
		}
		// Raft calls a filter synchronously. A channel would lose the order.
		r.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
			l.observe(o.Data)
			return false
		}))
		l.lock()
		l.setRole(calls.Role(r.State()))
		_, leader := r.LeaderWithID() // raft calls nobody while it holds the lock that this takes (raft.go, setLeader)
		l.setLeader(calls.ServerID(leader))
		l.unlock()
		go l.arrivals.Run(l.trans.Consumer(), l.received)
	})
}

// observe can run under the lock of Raft.Shutdown.
func (l *life) observe(data any) {
	switch d := data.(type) {
	case raft.RaftState:
		l.become(calls.Role(d))
	case raft.LeaderObservation:
		l.follow(calls.ServerID(cmp.Or(string(d.LeaderID), string(d.LeaderAddr))))
	}
}

func (l *life) become(role calls.Role) {
	l.settle()
	l.lock()
	l.setRole(role)
	idle := l.stopping.Load() && !l.on.Load()
	l.unlock()
	if idle { // no tick will end it
		l.end()
	}
}

func (l *life) setRole(role calls.Role) {
	if role == l.state.Role || l.stopping.Load() {
		return // a request that is in progress can make raft a follower after its shutdown (raft.go, appendEntries)
	}
	l.keep(keepAfterElection)
	if role == calls.Shutdown {
		l.stoppedAt = time.Since(l.start)
		l.stopping.Store(true)
		l.arrivals.Drain()
		if l.on.Load() {
			l.tickLater()
		}
		return
	}
	add(l, calls.Become{Role: role})
	l.state.Role = role
}

func (l *life) follow(leader calls.ServerID) {
	lost := leader == "" && !shutsDown()
	l.settle()
	l.lock()
	old := l.state.Leader
	l.setLeader(leader)
	l.unlock()
	if lost && old != "" && !l.stopping.Load() {
		l.lostLeader(old)
	}
}

// shutsDown reports whether raft clears its leader because it shuts down. It does that before it reports the shutdown: in Shutdown,
// or on the main goroutine once that has left the loop of its role (raft.go, run).
func shutsDown() bool {
	caller := tap.CalledBy(tap.Shutdown, tap.Run, tap.RunFollower, tap.RunCandidate, tap.RunLeader)
	return caller == tap.Shutdown || caller == tap.Run
}

func (l *life) setLeader(leader calls.ServerID) {
	if leader != l.state.Leader {
		l.keep(keepAfterElection)
		add(l, calls.Follow{Leader: leader})
		l.state.Leader = leader
	}
}
