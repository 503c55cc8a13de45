package peek

import (
	"context"
	"runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"sync"

	"raftscope/engine/app"
)

// The keys of the labels. Delve shows them too: goroutines -l.
const (
	nodeKey = "node"
	lifeKey = "life"
	peerKey = "peer"
)

// goroutineOwner says whose goroutine it is.
type goroutineOwner struct{ node, life string }

// Labels are the pprof labels for one life of a node. Nil Labels do nothing.
type Labels struct {
	goroutineOwner

	mu    sync.Mutex
	peers []string // no map, because a new one draws a random number
	sets  []context.Context
}

// NewLabels returns the labels for a life.
func NewLabels(node string, life uint32) *Labels {
	return &Labels{goroutineOwner: goroutineOwner{node, strconv.Itoa(int(life))}}
}

// Set marks the calling goroutine, and all that it starts from now on. peer is the node that it talks to, or "".
func (l *Labels) Set(peer string) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.Index(l.peers, peer)
	if i < 0 {
		i, l.peers = len(l.peers), append(l.peers, peer)
		l.sets = append(l.sets, l.newSet(peer))
	}
	pprof.SetGoroutineLabels(l.sets[i])
}

// SetNew is Set without a peer, with a set of labels that no other goroutine has. See app.LabelSet and app.ActorKey.
func (l *Labels) SetNew(actor string) {
	pprof.SetGoroutineLabels(pprof.WithLabels(l.newSet(""), pprof.Labels(app.ActorKey, actor)))
}

func (l *Labels) newSet(peer string) context.Context {
	return pprof.WithLabels(context.Background(), pprof.Labels(lifeKey, l.life, nodeKey, l.node, peerKey, peer))
}

// CallerNode returns the node whose labels the calling goroutine has, or "". Unlike parseHeader, it draws no random number.
func CallerNode() string {
	stack := make([]byte, 256)
	header, _, _ := strings.Cut(string(stack[:runtime.Stack(stack, false)]), "\n")
	_, rest, _ := strings.Cut(strings.ReplaceAll(header, `"`, ""), " "+nodeKey+": ")
	node, _, _ := strings.Cut(rest, ",")
	return node
}
