package debuggee

import (
	"log"
	"strings"
	"time"

	"raftscope/engine/app"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/base/awake"
)

// watchApp makes a debuggee say where its app exits or hangs.
func watchApp(wall bool) {
	log.SetFlags(log.Lshortfile) // for log.Fatal where trapExit does not work
	trapExit()
	app.OnOverdue(func() (stop func()) {
		if wall {
			return awake.AfterFunc(peek.CallMax, peek.DieIfHung)
		}
		alarm := time.AfterFunc(peek.CallMax, peek.DieIfHung) // virtual time has no pauses
		return func() { alarm.Stop() }
	})
}

// admitMutexes lets an app block under a mutex, where the runtime allows that. The built-in store never does.
func admitMutexes() {
	if runtimeseed.IdleMutexes() {
		runtimeseed.SetMutexClock(peek.CodeOf, false) // the main process reports its error: see engine/support.go
	}
}

// draw answers a protocol.DrawLine. It returns false for any other line.
func (s *server) draw(line string) (ok bool, err error) {
	text, ok := strings.CutPrefix(line, protocol.DrawMark)
	if !ok {
		return false, nil
	}
	seed, stream, err := protocol.ParseDraw(text)
	if err != nil {
		return true, err
	}
	if s.drawn, err = s.world.Draw(seed, stream); err != nil {
		return true, s.report(protocol.Failed, err)
	}
	return true, nil
}
