package loader

import (
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// Controls are what load.Loader.Internal returns. Only change them before the loader runs.
type Controls struct {
	// Target gets the events. By default, it keeps all of them in one timeline.
	Target Target
	// SkipEvents leaves out all events of a recording. The loader still reports the damage that shows without reading them.
	SkipEvents bool
	// File is the recording that the loader has opened, or nil if it reads a source. Do not change it.
	File *frames.File
}

// Target is what a loader appends to. It has the methods of a replay.Timeline.
type Target interface {
	AddKinds([]sm.KindSpec) error
	AppendPart([]sm.Event) error
	EndInstant()
	// Timeline returns the one with the newest events. Any goroutine may call it.
	Timeline() *replay.Timeline
}
