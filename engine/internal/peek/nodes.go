package peek

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/source"
	"raftscope/sm"
)

// RunningNode is a running node.
type RunningNode struct {
	Labels *Labels
	Raft   *raft.Raft // nil while NewRaft runs, and if its goroutines may not be parked
	App    *App
	Paused bool
}

// Nodes returns the inside of running nodes. Times count from start. The waits still need Explain.
func Nodes(lives []RunningNode, start time.Time) (nodes []source.Node) {
	all, parked := parseTraceback(traceback()), parkedSelects{}
	parked.addTimers()
	for _, l := range lives {
		r := reflect.ValueOf(l.Raft).Elem()
		parked.addChannels(r)
		parked.addChannels(field(r, "leaderState"))
		for _, f := range followers(r) {
			parked.addChannels(f.value)
		}
		n := source.Node{Name: l.Labels.node, Goroutines: l.goroutines(all, parked), Variables: variables(r, start)}
		if l.Raft != nil {
			n.LastContact = sm.Time(max(0, l.Raft.LastContact().Sub(start)))
		}
		nodes = append(nodes, n)
	}
	return nodes
}

func (l RunningNode) goroutines(all []goroutine, parked parkedSelects) (own []source.Goroutine) {
	for _, g := range all {
		if g.owner != l.Labels.goroutineOwner {
			continue
		}
		next := source.Goroutine{Peer: g.peer, Count: 1, Stack: l.App.shown(g.frames)}
		if len(next.Stack) == 0 {
			continue
		}
		if slices.ContainsFunc(g.frames, source.Frame.InRaft) {
			next.Job, next.Wait = jobOf(g), waitOf(g, parked[g.id], l.Paused)
		} else {
			next.Job, next.Wait = source.JobApp, waitOfApp(g, parked[g.id])
		}
		if next.Job == source.JobHeartbeat && g.peer == "" { // it has not sent one yet
			if i := slices.IndexFunc(all, func(p goroutine) bool { return p.id == g.parent }); i >= 0 {
				next.Peer = all[i].peer
			}
		}
		if i := slices.IndexFunc(own, func(o source.Goroutine) bool { return compare(o, next) == 0 }); i >= 0 {
			own[i].Count++
			own[i].Wait.Timer = min(own[i].Wait.Timer, next.Wait.Timer)
		} else {
			own = append(own, next)
		}
	}
	slices.SortFunc(own, compare)
	return own
}

func compare(a, b source.Goroutine) int {
	return cmp.Or(cmp.Compare(a.Job, b.Job), cmp.Compare(a.Peer, b.Peer), cmp.Compare(a.Wait.On, b.Wait.On),
		slices.CompareFunc(a.Stack, b.Stack, func(f, g source.Frame) int { return cmp.Or(cmp.Compare(f.File, g.File), f.Line-g.Line) }))
}

// jobOf goes by the function that the goroutine was started with.
func jobOf(g goroutine) source.Job {
	for _, f := range slices.Backward(g.frames.shown()) {
		switch name, _, nested := strings.Cut(f.Name(), "."); {
		case !f.InRaft():
		case name == "electSelf", name == "preElectSelf":
			return source.JobVote
		case name == "leaderLoop", name == "leadershipTransfer":
			return source.JobTransfer
		case nested: // a closure that only calls the next function, or a method of a future
		case name == "run", name == "NewRaft":
			return source.JobMain
		case name == "runFSM":
			return source.JobFSM
		case name == "runSnapshots":
			return source.JobSnapshots
		case name == "replicate":
			return source.JobReplicate
		case name == "pipelineDecode":
			return source.JobPipeline
		case name == "heartbeat":
			return source.JobHeartbeat
		case name == "processHeartbeat":
			return source.JobTransport
		case name == "emitLogStoreMetrics":
			return source.JobMetrics
		}
	}
	if g.frames[len(g.frames)-1].InRaft() {
		return source.JobOther
	}
	return source.JobCaller
}

func waitOf(g goroutine, c selectCases, paused bool) source.Wait {
	callees := g.frames.callees()
	top := g.frames[len(callees)].Name()
	w := source.Wait{Timer: c.timer, Call: methodCalled(callees)}
	for _, name := range c.receives {
		if name != "shutdownCh" && !slices.Contains(w.Channels, name) { // nearly every select has that one
			w.Channels = append(w.Channels, name)
		}
	}
	switch {
	case callees.has("cluster.(*life).awake"), paused && strings.HasSuffix(top, ".Respond"): // see Arrivals.Hold
		w.On = source.Unpause
	case callees.has("cluster.(*disk).Do"):
		w.On = source.Disk
	case w.Call != "":
		w.On = resourceOf(w.Call)
	case g.state == "running", g.state == "runnable", g.state == "syscall":
		w.On = source.Processor
	case g.waitsForLock():
		w.On = source.Lock
	case strings.Contains(g.state, "WaitGroup"):
		w.On = source.Exit
	case top == "deferError.Error", g.state == "chan receive" && w.Timer == 0:
		w.On = source.Future
	case len(c.sends) > 0, g.state == "chan send":
		w.On, w.Channels = source.Receiver, c.sends
	case len(w.Channels) == 0 && w.Timer > 0:
		w.On = source.Timer
	}
	if callees.has("simnet.(*Endpoint).leave") && w.On == source.Answer {
		w.On = source.Network
	}
	return w
}

// waitOfApp is waitOf for a goroutine without a frame in raft.
func waitOfApp(g goroutine, c selectCases) source.Wait {
	w := source.Wait{Timer: c.timer}
	switch {
	case g.state == "running", g.state == "runnable", g.state == "syscall":
		w.On = source.Processor
	case g.waitsForLock():
		w.On = source.Lock
	case g.state == "chan send":
		w.On = source.Receiver
	}
	return w
}

// methodCalled returns the method of our wrappers that raft has called, or "".
func methodCalled(callees callStack) string {
	for _, f := range slices.Backward(callees) {
		if f.InRaftscope() {
			_, method, _ := strings.CutLast(f.Function, ".")
			return method
		}
	}
	return ""
}

// resourceOf returns what is behind a method of raft's interfaces.
func resourceOf(method string) source.Resource {
	switch method {
	case "AppendEntries", "AppendEntriesPipeline", "RequestVote", "RequestPreVote", "InstallSnapshot", "TimeoutNow":
		return source.Answer
	case "Apply", "ApplyBatch", "StoreConfiguration", "Snapshot", "Restore":
		return source.FSM
	}
	return source.Disk
}
