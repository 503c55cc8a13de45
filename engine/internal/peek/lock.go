package peek

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/source"
)

const useChannel = "In the test, use a channel of capacity 1 as the lock"

func (g goroutine) waitsForLock() bool { return strings.Contains(g.state, "Mutex") }

// queuesBehindSimulation reports whether g waits for a lock whose holder may only wait for the simulation, as Persist
// does for a disk that is held.
func (g goroutine) queuesBehindSimulation(all []goroutine) bool {
	return g.waitsForLock() && slices.ContainsFunc(all, func(other goroutine) bool {
		return other.owner == g.owner && other.waitsForSimulation()
	})
}

// waitsForSimulation reports whether the app has called raftscope, and is blocked there. The call that runs the bubble does not count.
func (g goroutine) waitsForSimulation() bool {
	return g.durable && g.state != "synctest.Run" && !g.inApp() && slices.ContainsFunc(g.frames, source.Frame.InApp)
}

// holders are the signs of a goroutine that holds a lock, the strongest first. A mutex does not record its owner.
var holders = []struct {
	is   func(goroutine) bool
	does string
}{
	{func(g goroutine) bool { return g.frames.has("raft.(*deferError).Error") }, "waits for raft"},
	{func(g goroutine) bool { return g.bubbled && g.state == "sleep" }, "sleeps"},
	{goroutine.waitsForLock, "waits for a lock too"},
	{func(g goroutine) bool { return g.state == "sleep" }, "was started before App.New, and sleeps in real time"},
}

// holderWords returns a sentence about the likely holder of the lock that g waits for, to be appended to another one. It may be empty.
func (g goroutine) holderWords(all []goroutine) string {
	waits, _ := g.culprit()
	for _, holder := range holders {
		for _, other := range all {
			at, inApp := other.culprit()
			onOtherNode := other.bubbled && other.owner.node != g.owner.node
			if inApp && at != waits && !onOtherNode && holder.is(other) {
				return fmt.Sprintf(". Its holder may be %s, which %s at %s", at.Name(), holder.does, at.Position())
			}
		}
	}
	return ""
}
