package debugger

import (
	"context"
	"time"

	"raftscope/internal/base/crash"
	"raftscope/internal/window"
	"raftscope/recorder"
)

// SecureOpened makes a private copy of a long recording in the background, so that the cockpit loses nothing if the file is
// overwritten. The copy of a followed recording grows with it until stop is called. Call it as soon as Opened is set.
func (s *Saver) SecureOpened() (stop func()) {
	ctx, stop := context.WithCancel(context.Background())
	go crash.Guard(func() {
		s.secureOpened()
		for file := s.Opened.File; s.Opened.Follow && file != nil && !file.Complete(); file.CatchUp() {
			select {
			case <-ctx.Done():
				return
			case <-time.After(recorder.FlushAfter):
			}
		}
	})()
	return stop
}

// secureOpened returns when the copy from SecureOpened is made. If that has failed, and the events are gone later, an outline
// saves the rest.
func (s *Saver) secureOpened() {
	s.securing.Do(func() {
		if file := s.Opened.File; file != nil && (s.Opened.Follow || !window.AreFew(file.Last())) {
			file.CopyPrivately()
		}
	})
}
