package walk

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Removal is what has come of a command to truncate. It is zero if the command has not reached its goal.
type Removal struct {
	Request sm.ID  // the follower's handling of the AppendEntries that conflicts with its log
	Remark  string // why it removed more entries than the user asked for, or empty
}

// RemovalOf returns what a plan has removed. It began after a number of events, and has ended at v.
func RemovalOf(v replay.View, goal grammar.Truncate, began int) (r Removal) {
	for m := range v.Recent(catalog.Truncate, goal.Node, len(v.Nodes())) {
		done, _, _ := m.Entered(m.State())
		if m.StateName() != catalog.Done || done < began || m.Since() != v.Timeline().At(v.Events()).Now() {
			continue
		}
		for _, l := range m.Causes() {
			if l.Role == catalog.TruncatesBy && l.Machine != nil {
				r.Request = l.Machine.ID()
			}
		}
		first, last, _ := m.Range()
		if n := int(last + 1 - first); goal.Entries > 0 && n > goal.Entries && v.RunningClients() > 0 {
			r.Remark = fmt.Sprintf("%s lost %s entries, not %d, because background clients kept writing", m.Node(), human.Thousands(n), goal.Entries)
		}
		break
	}
	return r
}

// Rest returns the next command that runs until the new entries are on the follower's disk, or nil. A plan ends
// before that, as soon as the old ones are gone.
func (r Removal) Rest(v replay.View) grammar.Command {
	request := v.Machine(r.Request)
	if !request.Known() {
		return nil
	}
	if request.Open() {
		return grammar.Finish{Machine: request.Ref()}
	}
	for l := range request.EffectsBack { // a disk that works in the background
		if write := v.Of(l.Machine); l.Role == catalog.StoresBy && write.Known() && write.Open() {
			return grammar.Finish{Machine: write.Ref()}
		}
	}
	return nil
}
