package debugger

import (
	"context"
	"time"

	"raftscope/internal/base/crash"
	"raftscope/recorder"
	"raftscope/replay/window"
)

// On a busy computer, copying a large file would delay the first frame by a tenth. So that frame gets a head start.
const (
	largeBytes      = 16 << 20
	firstFrameAfter = 100 * time.Millisecond
)

// SecureOpened makes a private copy of a long recording in the background, so that the cockpit loses nothing if the file is
// overwritten. The copy of a followed recording grows with it until stop is called. Call it as soon as Opened is set.
func (s *Saver) SecureOpened() (stop func()) {
	file := s.Opened.File
	if file == nil {
		return func() {}
	}

	ctx, stop := context.WithCancel(context.Background())
	go crash.Guard(func() {
		isLarge := file.Stat().Size() > largeBytes
		if isLarge && !pause(ctx, firstFrameAfter) {
			return
		}

		s.secureOpened()
		for s.Opened.Follow && !file.Complete() && pause(ctx, recorder.FlushAfter) {
			file.CatchUp()
		}
	})()
	return stop
}

// pause waits for a while. It reports false if ctx ends first.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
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
