package cluster

import (
	"fmt"
	"math/rand/v2"

	"raftscope/engine/app"
	"raftscope/replay/grammar"
)

// App.Next runs in the cluster's process, so it gets the real answers, and no recording needs to hold them.

// rememberAnswer keeps what a client of the user's app has got, for App.Next.
func (w *World) rememberAnswer(command []byte, answer any) {
	if u, ok := w.app.(*userApp); ok && u.app.Next != nil {
		u.answered.Add(app.Call{Command: command, Answer: answer})
	}
}

// Draw returns a command of the user's app that may build on the answers so far. Between two commands, it has no
// effect on the run.
func (w *World) Draw(seed, stream uint64) ([]byte, error) {
	u, ok := w.app.(*userApp)
	if !ok {
		return nil, refuse("this cluster has no app")
	}
	command, err := u.draw(seed, stream)
	return command, refused(err)
}

func (u *userApp) draw(seed, stream uint64) ([]byte, error) {
	command, err := u.app.DrawAfter(rand.New(rand.NewPCG(seed, stream)), &u.answered)
	if err != nil || len(command) > 0 && len(command) <= grammar.CommandBytesMax {
		return command, err
	}
	from := "App.Command"
	if u.app.Next != nil {
		from += " or App.Next"
	}
	return nil, fmt.Errorf("%s returns %d bytes, expected 1 to %d", from, len(command), grammar.CommandBytesMax)
}
