package window

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Summary is what a run knows of a window without loading it.
type Summary struct {
	Version string         `json:"version"`
	From    keyframe.Point `json:"from"`
	To      keyframe.Point `json:"to"`
	Final   bool           `json:"final,omitempty"` // it is the last one, and has no keyframe
	Ended   sm.Time        `json:"ended,omitempty"` // of the final one: when the run ended

	Born    map[string]map[string]int `json:"born"`    // all machines up to its end, by kind and node
	Calls   uint64                    `json:"calls"`   // the same for writes and reads
	Entries catalog.Range             `json:"entries"` // the indexes of its new entries
	Touches []keyframe.IDs            `json:"touches"` // the older machines that its events are about, and perhaps more; ascending

	Commands []CommandEvent     `json:"commands,omitempty"`
	Findings []keyframe.Finding `json:"findings,omitempty"`
	Liveness keyframe.Liveness  `json:"liveness,omitzero"` // at its end; zero for the final one

	Overview overview.Digest `json:"overview"` // for the time bar
}

// CommandEvent is the event of a command.
type CommandEvent struct {
	Event int     `json:"event"` // its position
	At    sm.Time `json:"at"`
	Text  string  `json:"text"`
}

// summarize returns the summary of the events from a keyframe up to a view.
func summarize(from keyframe.Point, v replay.View, final bool) Summary {
	t := v.Timeline()
	s := Summary{Version: version(), From: from, To: v.Point(), Final: final, Born: map[string]map[string]int{}, Calls: v.Calls()}
	if final {
		s.Ended = v.Now()
	}
	for _, kind := range t.Kinds() {
		for _, node := range append([]string{""}, v.Nodes()...) {
			if n := v.CountOn(kind, node, ""); n > 0 && node == "" {
				s.Born[kind.Name()] = map[string]int{node: n}
			} else if n > 0 {
				s.Born[kind.Name()][node] = n
			}
		}
	}
	for _, entry := range slices.Backward(v.ByKind(catalog.Entry)) {
		if entry.BornEvent() < from.Events {
			break
		}
		_, index, _ := entry.Position()
		s.Entries = catalog.Range{First: min(cmp.Or(s.Entries.First, index), index), Last: max(s.Entries.Last, index)}
	}
	s.Touches = rangesOf(t.Touched(from.Events, v.Events(), from.Machine))
	s.Commands = commandsFrom(v, from.Events)
	s.Overview = overview.DigestOf(v, from.Events)
	for _, f := range t.Findings() {
		if f.Event >= from.Events && (f.Event < v.Events() || final && f.Event == v.Events()) {
			s.Findings = append(s.Findings, f)
		}
	}
	return s
}

// commandsFrom returns the commands of a view from a position on.
func commandsFrom(v replay.View, from int) (all []CommandEvent) {
	positions := v.Commands()
	first, _ := slices.BinarySearch(positions, uint32(from))
	for _, at := range positions[first:] {
		e := v.Timeline().Event(int(at))
		all = append(all, CommandEvent{int(at), e.At, e.Text})
	}
	return all
}

// rangesMax limits Summary.Touches.
const rangesMax = 128

// rangesOf returns a few ranges that have all of some machines. It closes the smallest gaps first.
func rangesOf(ids []sm.ID) (all []keyframe.IDs) {
	slices.Sort(ids)
	for gap := sm.ID(1); ; gap *= 2 {
		all = all[:0]
		for _, id := range ids {
			if n := len(all); n > 0 && id-all[n-1].Last <= gap {
				all[n-1].Last = id
			} else if all = append(all, keyframe.IDs{First: id, Last: id}); len(all) > rangesMax {
				break
			}
		}
		if len(all) <= rangesMax {
			return all
		}
	}
}

// hasGaps reports whether some of the window's events are lost, or left out because they contradict others.
func (s *Summary) hasGaps() bool { return s.To.Seq-s.From.Seq != uint64(s.To.Events-s.From.Events) }

// IsAbout reports whether an event of the window may be about a machine.
func (s *Summary) IsAbout(id sm.ID) bool {
	if id > s.From.Machine {
		return id <= s.To.Machine
	}
	i, _ := slices.BinarySearchFunc(s.Touches, id, func(r keyframe.IDs, id sm.ID) int { return cmp.Compare(r.Last, id) })
	return i < len(s.Touches) && s.Touches[i].Has(id)
}
