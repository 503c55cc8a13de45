package peek

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Explain completes the waits of a node from the events up to its moment: it finds their machines, and puts them in words.
func Explain(v replay.View, n source.Node) {
	for i := range n.Goroutines {
		g := &n.Goroutines[i]
		m := awaited(v, n.Name, *g)
		if m.Known() {
			g.Wait.Machine = m.ID()
			if g.Wait.On == source.Work { // a pipeline with a request in flight
				g.Wait.On = source.Answer
			}
		}
		if sendsUnread(n, *g) {
			g.Wait = source.Wait{On: source.Receiver, Call: g.Wait.Call, Channels: []string{"respCh"}}
		}
		g.Wait.Words = human.Clean(words(*g, m))
	}
}

// sendsUnread reports whether a goroutine waits for room in a pipeline whose answers nobody reads anymore.
func sendsUnread(n source.Node, g source.Goroutine) bool {
	return g.Wait.On == source.Answer && g.Stack[0].Name() == "pipelineSend" &&
		!slices.ContainsFunc(n.Goroutines, func(o source.Goroutine) bool { return o.Job == source.JobPipeline && o.Peer == g.Peer })
}

// awaited returns the operation that a goroutine waits for. Heartbeats and empty requests usually have no machine.
func awaited(v replay.View, node string, g source.Goroutine) replay.MachineView {
	for _, kind := range kindsAwaited(g) {
		for _, m := range v.Unfinished(kind) {
			_, to, isMessage := m.Ends()
			if m.Node() == node && runsOn(v, m, g.Job) && (!isMessage || to == g.Peer) && (kind != catalog.Entry || m.State() == catalog.EntryApplying) {
				return m
			}
		}
	}
	return replay.MachineView{}
}

// runsOn tells apart the disk operations that two goroutines of a node can have in flight at once.
func runsOn(v replay.View, m replay.MachineView, job source.Job) bool {
	switch m.Kind().Model() {
	case catalog.Meta:
		return v.BypassesMain(m.Machine) == (job == source.JobTransport)
	case catalog.Snapshot, catalog.Compact:
		restores := slices.ContainsFunc(m.Causes(), func(l replay.Link) bool {
			return l.Machine != nil && (l.Machine.Kind().Model() == catalog.Install || l.Machine.Kind().Model() == catalog.UserRestore)
		})
		return restores == (job == source.JobMain)
	}
	return true
}

// kindsAwaited returns the kinds of machines that a goroutine can be waiting for, the likeliest first.
//
//raftscope:covers diskKind messageKind
//raftscope:except Heartbeat TimeoutNow: no goroutine is matched with them
func kindsAwaited(g source.Goroutine) []*sm.Kind {
	if g.Job == source.JobPipeline && g.Wait.On == source.Work {
		return []*sm.Kind{catalog.AppendRPC}
	}
	if g.Job == source.JobHeartbeat || g.Wait.On == source.Unpause || g.Wait.On == source.Network {
		return nil
	}
	switch g.Wait.Call {
	case "StoreLog", "StoreLogs":
		return []*sm.Kind{catalog.Append}
	case "DeleteRange":
		if slices.ContainsFunc(g.Stack, func(f source.Frame) bool { return f.Name() == "appendEntries" }) {
			return []*sm.Kind{catalog.Truncate}
		}
		return []*sm.Kind{catalog.Compact, catalog.Truncate}
	case "Set", "SetUint64":
		return []*sm.Kind{catalog.Meta}
	case "Create", "Write", "Persist", "Close":
		return []*sm.Kind{catalog.Snapshot}
	case "Open", "Restore":
		return []*sm.Kind{catalog.Restore}
	case "Apply", "ApplyBatch", "StoreConfiguration":
		return []*sm.Kind{catalog.Entry}
	case "AppendEntries":
		return []*sm.Kind{catalog.AppendRPC}
	case "RequestPreVote":
		return []*sm.Kind{catalog.PreVoteRPC}
	case "RequestVote":
		return []*sm.Kind{catalog.VoteRPC}
	case "InstallSnapshot":
		return []*sm.Kind{catalog.InstallRPC}
	}
	return nil
}

func words(g source.Goroutine, m replay.MachineView) string {
	w, peer := g.Wait, cmp.Or(g.Peer, "a peer")
	timer := human.Duration(sm.Time(w.Timer))
	switch w.On {
	case source.Disk:
		return "disk: " + operation(w.Call, m)
	case source.FSM:
		return "FSM: " + operation(w.Call, m)
	case source.Answer:
		return peer + "'s response"
	case source.Network:
		return "network: send to " + peer
	case source.Timer:
		return "a timer, " + timer
	case source.Receiver:
		return "a reader of " + cmp.Or(strings.Join(w.Channels, " or "), "its channel")
	case source.Future:
		if g.Stack[0].Name() != "deferError.Error" {
			return "another goroutine's result"
		}
		return "the result of its future"
	case source.Exit:
		return "the end of raft's goroutines"
	case source.Lock:
		return "a lock"
	case source.Unpause:
		return "the end of the freeze"
	case source.Processor:
		return "running"
	}
	switch {
	case g.Job == source.JobPipeline:
		return peer + "'s next response"
	case w.Timer > 0:
		return "idle, timer in " + timer
	}
	return "idle"
}

// operation says what a call of a store or of the FSM does.
func operation(call string, m replay.MachineView) string {
	if !m.Known() {
		return call
	}
	text := "write " + m.About()
	//raftscope:covers diskKind
	//raftscope:except Meta: it is the default
	switch m.Kind().Name() {
	case catalog.Append.Name():
		text = "write " + entries(m)
	case catalog.Truncate.Name(), catalog.Compact.Name():
		text = "delete " + entries(m)
	case catalog.Snapshot.Name():
		text = "write a snapshot"
	case catalog.Restore.Name():
		text = "restore a snapshot"
	case catalog.Entry.Name():
		_, index, _ := m.Position()
		text = fmt.Sprint("apply entry ", index)
	}
	if m.IsHeld() {
		text += " (held)"
	}
	return text
}

func entries(m replay.MachineView) string {
	first, last, _ := m.Range()
	if first == last {
		return fmt.Sprint("entry ", first)
	}
	return fmt.Sprintf("entries %d..%d", first, last)
}
