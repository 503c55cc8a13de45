package debugger

import (
	"math/rand/v2"

	"raftscope/engine/app"
	"raftscope/replay"
)

// AppCommand draws a command of a run's app. It stays the same until the next call of a client.
func AppCommand(at replay.View, seed uint64) ([]byte, error) {
	a, err := app.Lookup(at.Timeline().App())
	if err != nil {
		return nil, err
	}
	return a.Draw(rand.New(rand.NewPCG(seed, at.Calls())))
}
