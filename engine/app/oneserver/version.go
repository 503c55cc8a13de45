package oneserver

import (
	"maps"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

// logVersion is a log that a single server could have written. It is the real one, except where an entry was a retry,
// or was made from an old state. A correct app hardly needs another version than the real one.
type logVersion struct {
	instead map[int][]handlerCommand // by the position after the entry; none if the entry is left out
	states  [app.Releases][]*modelState
}

// handlerCommand is what a handler passes to raft.
type handlerCommand struct{ data, extensions string }

func commandOf(log *raft.Log) handlerCommand {
	return handlerCommand{string(log.Data), string(log.Extensions)}
}

// in returns the command in the place of an entry.
func (c handlerCommand) in(entry *raft.Log) *raft.Log {
	log := *entry
	log.Data, log.Extensions = []byte(c.data), []byte(c.extensions)
	return &log
}

// with returns a version in which the entry before a position is replaced.
func (v *logVersion) with(at int, commands ...handlerCommand) *logVersion {
	w := &logVersion{instead: map[int][]handlerCommand{}}
	maps.Copy(w.instead, v.instead)
	w.instead[at] = commands
	for r, states := range v.states {
		w.states[r] = slices.Clone(states[:min(at, len(states))])
	}
	return w
}

// state returns the state at a position.
func (v *logVersion) state(m *stateModel, log []*raft.Log, at int) (*modelState, error) {
	states := &v.states[m.release]
	if len(*states) == 0 {
		*states = []*modelState{m.empty}
	}
	for next := len(*states); next <= at; next++ {
		entry, now := log[next-1], (*states)[next-1]
		commands, replaced := v.instead[next]
		if len(commands) > 0 {
			entry = commands[0].in(entry)
		}
		if !replaced || len(commands) > 0 {
			var err error
			if now, err = m.after(now, entry); err != nil {
				return nil, err
			}
		}
		*states = append(*states, now)
	}
	return (*states)[at], nil
}

// firstChange returns the first position at which the version departs from the real log, or zero.
func (v *logVersion) firstChange() int {
	if len(v.instead) == 0 {
		return 0
	}
	return slices.Min(slices.Collect(maps.Keys(v.instead)))
}
