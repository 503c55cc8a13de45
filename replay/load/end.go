package load

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// SetEnd ends a timeline that has all events of its run. stated is the end that the recording has, or 0.
func SetEnd(t *replay.Timeline, stated sm.Time) {
	if stated == 0 {
		t.SetEnd(lastAdvance(t.View()))
		return
	}
	t.AdvanceTo(stated)
	t.SetEnd(stated)
}

// lastAdvance returns when the last command ended, if that is an advance and nothing suggests that it stopped early. Otherwise
// it returns 0. Earlier releases stored no end.
func lastAdvance(v replay.View) sm.Time {
	t, commands := v.Timeline(), v.Commands()
	if len(commands) == 0 || t.Records().RunsBetweenCommands {
		return 0
	}
	last := int(commands[len(commands)-1])
	advance, ok := t.CommandAt(last).Typed.(grammar.Advance)
	if !ok {
		return 0
	}
	end, newest := t.Event(last).At+sm.Time(advance.Duration), t.Event(v.Events()-1)
	died := newest.Type == sm.Log && newest.Key == replay.LevelPanic
	skipsEvent := slices.ContainsFunc(v.Pending(), func(p replay.Pending) bool { return p.Known() && p.Due > v.Now() && p.Due < end })
	// A client that waits for no answer would have called again.
	skipsCall := v.RunningClients() > 0 && v.LastExec().Known() && !v.LastExec().Open()
	// A breakpoint stops the clock at an event, so it has not stopped an advance without events.
	mayBreak := last < v.Events()-1 && slices.ContainsFunc(commands, func(at uint32) bool {
		return t.CommandAt(int(at)).Class == grammar.BreakpointClass
	})
	if died || skipsEvent || skipsCall || mayBreak {
		return 0
	}
	return end
}
