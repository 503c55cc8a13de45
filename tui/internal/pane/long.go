package pane

import (
	"raftscope/internal/base/human"
	"raftscope/internal/keyframe"
	"raftscope/replay"
)

// Mover is a pane that keeps machines or views. In a long run, these belong to a timeline that is replaced from time to time.
type Mover interface {
	// Move lets go of all earlier timelines, or they would stay in memory. It keeps what the user has chosen.
	Move(to *replay.Timeline)
}

// Move is that of a Mover, for what the scene remembers.
func (s *Scene) Move() {
	s.paths, s.described = [2]Path{}, description{}
	s.Touch()
}

// Same returns a machine, which may be nil, as another timeline of its run has it. It is nil if that has none.
func Same(m *replay.Machine, in *replay.Timeline) *replay.Machine {
	if m == nil {
		return nil
	}
	return in.Machine(m.ID())
}

// Loaded returns which time of a long run a view has all events of, as in "from 10.2 s to 14.1 s".
func Loaded(v replay.View) string {
	t := v.Timeline()
	return "from " + human.Rounded(t.At(keyframe.First(t)).Now(), 1) + " to " + human.Rounded(v.Now(), 1)
}
