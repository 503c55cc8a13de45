package peek

import (
	"slices"
	"strings"

	"raftscope/internal/source"
)

// Advice about a lock. A mutex does not record its owner, so no stack shows who holds it.
const (
	useChannel = "In the test, use a channel of capacity 1 as the lock"
	findHolder = "Look for code that does not unlock it, or that waits for raft or another lock while it holds it"
)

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
