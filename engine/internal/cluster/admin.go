package cluster

import (
	"errors"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/simnet"
	"raftscope/engine/probe"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// adminRequest is a request to the leader to change the configuration, to transfer leadership or
// to restore a backup. Like a client's call, it does not belong to the node's life, so it can still report that the node
// went down.
type adminRequest struct {
	life    *life
	machine *sm.Machine
	failed  sm.State
	over    atomic.Bool
}

// newAdminRequest records an admin request to n.
func (w *World) newAdminRequest(n *node, kind *sm.Kind, failed sm.State, label string) *adminRequest {
	w.adminRequests++
	a := &adminRequest{life: n.life, failed: failed}
	a.machine = w.tracker.Buffer(n.name, 0).Born(kind, kind.Initial()[0], probe.AdminLane(w.adminRequests), "", label)
	return a
}

// send calls raft once the request has reached the node. With wait, it runs until the request is answered.
func (a *adminRequest) send(wait bool, call func(*raft.Raft)) error {
	w := a.life.world
	takes := a.life.node.exec.Draw(w.cfg.Exec)
	go func() {
		if r, ok := a.life.runningAfter(takes); ok {
			call(r)
		} else {
			a.fail(errConnection, catalog.StoredNever)
		}
	}()
	return w.awaitAdmin(wait, a.machine, a.over.Load)
}

// fail answers the request with err.
func (a *adminRequest) fail(err error, stored string) {
	if err = a.life.callerError(a.machine, err); errors.Is(err, errNoAnswer) {
		a.over.Store(true)
		return
	}
	a.life.world.buffer.Hold()
	defer a.life.world.buffer.Release()
	a.machine.AttrText(catalog.AttrTold, err.Error())
	a.machine.AttrText(catalog.AttrStored, stored)
	a.machine.Fail(a.failed, 0, err.Error())
	a.over.Store(true)
}

// done answers the request with success.
func (a *adminRequest) done(state sm.State, stored string) {
	a.life.world.buffer.Hold()
	defer a.life.world.buffer.Release()
	a.machine.AttrText(catalog.AttrTold, catalog.ToldOK)
	a.machine.AttrText(catalog.AttrStored, stored)
	a.machine.Move(state)
	a.over.Store(true)
}

// changeConfig asks the leader to change the configuration.
func (w *World) changeConfig(cmd grammar.Change) error {
	n, err := w.nodeFor(grammar.LeaderNode)
	if err != nil {
		return err
	}
	if err := w.refusesMember(n, cmd.Node, cmd); err != nil {
		return err
	}
	if cmd.New {
		if err := w.startNew(cmd.Node); err != nil {
			return err
		}
	}
	a := w.newAdminRequest(n, catalog.ConfigChange, catalog.ConfigChangeFailed, string(cmd.Verb)+" "+cmd.Node)
	address := w.address(cmd.Node)
	return a.send(cmd.Wait, func(r *raft.Raft) { a.change(r, cmd, address) })
}

// plainChange removes the word anyway unless the change needs it. So a change has the same event however it was typed.
func (w *World) plainChange(c grammar.Change) grammar.Change {
	c.Anyway = false
	leader := w.nodes[w.leader()]
	c.Anyway = leader != nil && w.refusesMember(leader, c.Node, c) != nil
	return c
}

// refusesMember refuses a command that does not fit the leader's newest configuration.
func (w *World) refusesMember(leader *node, name string, cmd grammar.Command) error {
	c, _ := leader.life.probe.Configuration()
	s := grammar.NodeStatus{Name: name, Leads: name == leader.name, Suffrage: suffrage(c, name), Members: probe.ConfigText(c), Moved: w.hasMoved(c, name)}
	voters := 0
	for _, server := range c.Servers {
		if server.Suffrage == raft.Voter {
			voters++
		}
	}
	s.OnlyVoter = s.Suffrage == grammar.VoterWord && voters == 1
	return refused(s.Refuses(cmd))
}

// suffrage returns whether a node is a voter or a nonvoter, or "".
func suffrage(c raft.Configuration, node string) string {
	for _, s := range c.Servers {
		switch {
		case string(s.ID) != node:
		case s.Suffrage == raft.Voter:
			return grammar.VoterWord
		default:
			return "nonvoter"
		}
	}
	return ""
}

// change passes the request to raft. Raft takes it when the last change is committed (raft.go,
// configurationChangeChIfStable).
func (a *adminRequest) change(r *raft.Raft, cmd grammar.Change, address raft.ServerAddress) {
	l := a.life
	l.clientLocks.changes.take()
	call := l.probe.ChangeTo(a.machine, func(c raft.Configuration) bool { return isCarriedOut(cmd, c) })
	future := callRaft(r, cmd, address)
	l.clientLocks.changes.pass()
	err, ok := l.await(future)
	if !ok {
		a.fail(err, catalog.StoredUnknown)
		return
	}
	call.Answered()
	if err != nil {
		a.fail(err, call.Stored(err))
		return
	}
	a.done(catalog.ConfigChangeDone, catalog.StoredYes)
}

// isCarriedOut reports whether a configuration is as a change leaves it (configuration.go,
// nextConfiguration).
func isCarriedOut(cmd grammar.Change, c raft.Configuration) bool {
	switch s := suffrage(c, cmd.Node); cmd.Verb {
	case grammar.AddVoter, grammar.Promote:
		return s == grammar.VoterWord
	case grammar.AddNonvoter: // a voter keeps its vote
		return s != ""
	case grammar.Demote:
		return s != grammar.VoterWord
	default:
		return s == ""
	}
}

func callRaft(r *raft.Raft, cmd grammar.Change, address raft.ServerAddress) raft.Future {
	id := raft.ServerID(cmd.Node)
	switch cmd.Verb {
	case grammar.AddVoter, grammar.Promote:
		return r.AddVoter(id, address, 0, 0)
	case grammar.AddNonvoter:
		return r.AddNonvoter(id, address, 0, 0)
	case grammar.Demote:
		return r.DemoteVoter(id, 0, 0)
	default:
		return r.RemoveServer(id, 0, 0)
	}
}

// transfer asks the leader to transfer its leadership.
func (w *World) transfer(cmd grammar.Transfer) error {
	n, err := w.nodeFor(grammar.LeaderNode)
	if err != nil {
		return err
	}
	label := catalog.LabelAnyPeer
	if cmd.Node != "" {
		label = "to " + cmd.Node
	}
	if err := w.refusesMember(n, cmd.Node, cmd); err != nil {
		return err
	}
	a := w.newAdminRequest(n, catalog.Transfer, catalog.TransferFailed, label)
	return a.send(cmd.Wait, func(r *raft.Raft) { a.transfer(r, cmd) })
}

func (a *adminRequest) transfer(r *raft.Raft, cmd grammar.Transfer) {
	const stored = catalog.StoredNever // a transfer writes no entry
	l := a.life
	call := l.probe.Transfer(a.machine)
	var future raft.Future
	if cmd.Node == "" {
		future = r.LeadershipTransfer()
	} else {
		future = r.LeadershipTransferToServer(raft.ServerID(cmd.Node), l.world.address(cmd.Node))
	}
	err, _ := l.await(future)
	call.Answered()
	if err != nil {
		a.fail(withoutAddress(err), stored)
		return
	}
	a.done(catalog.TransferDone, stored)
}

// withoutAddress removes a memory address from an error, because it differs from run to run.
func withoutAddress(err error) error {
	if text := probe.WithoutAddress(err.Error()); text != err.Error() {
		return errors.New(text)
	}
	return err
}

// elect sends a node a TimeoutNow message. It comes from the leader if possible, otherwise from any
// other running node.
func (w *World) elect(cmd grammar.Elect) error {
	n, err := w.ableNode(cmd.Node, cmd)
	if err != nil {
		return err
	}
	if err := w.checkReservation(n); err != nil {
		return err
	}
	from := w.nodes[w.leader()]
	for l := range w.running {
		if from == nil || from == n {
			from = l.node
		}
	}
	if from == nil || from == n {
		return refuse("no other node is running that could send %s a TimeoutNow", n.name)
	}
	c := &timeoutNow{sender: from.life}
	go c.send(cmd.Node, from.exec.Draw(w.cfg.Exec))
	err = w.awaitAdmin(cmd.Wait, nil, func() bool {
		return c.over.Load() && (c.err != nil || !w.runsFor(cmd.Node))
	})
	if cmd.Wait && c.over.Load() && c.err != nil {
		return refuse("the TimeoutNow from %s to %s failed: %v", from.name, n.name, c.err)
	}
	return err
}

// timeoutNow is a TimeoutNow message that a user has sent.
type timeoutNow struct {
	sender *life
	err    error
	over   atomic.Bool
}

func (c *timeoutNow) send(to string, takes time.Duration) {
	defer c.over.Store(true)
	c.err = errConnection // if the sender's life ends first
	l := c.sender
	if _, ok := l.runningAfter(takes); !ok {
		return
	}
	header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersion(l.world.cfg.ProtocolVersion), ID: []byte(l.node.name), Addr: []byte(l.endpoint.LocalAddr())}
	c.err = l.endpoint.TimeoutNow(raft.ServerID(to), simnet.Direct, &raft.TimeoutNowRequest{RPCHeader: header}, &raft.TimeoutNowResponse{})
}

// runsFor reports whether the node is a candidate.
func (w *World) runsFor(node string) bool {
	s := w.Timeline().View().Node(node)
	if !s.Up || s.Role == catalog.Leader {
		return false
	}
	m := w.Timeline().View().Newest(catalog.Election, node)
	return m.Known() && m.Life() == s.Life && m.Open()
}

// awaitAdmin runs until the request is done, if the command says wait. m shows the request, and may be nil.
func (w *World) awaitAdmin(wait bool, m *sm.Machine, over func() bool) error {
	w.settle()
	if !wait {
		return nil
	}
	return w.awaitAnswer(func() replay.MachineView { return w.Timeline().View().Machine(m.ID()) }, over)
}

// runningAfter is running, once a request has had the time to reach the node.
func (l *life) runningAfter(takes time.Duration) (*raft.Raft, bool) {
	if !l.sleep(takes) {
		return nil, false
	}
	return l.running()
}
