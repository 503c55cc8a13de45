package stuck

import (
	"strings"
	"time"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// End returns the moment to ask about for the last view of a recording. It returns other views as they are.
func End(v replay.View) replay.View {
	switch t := v.Timeline(); {
	case v.Events() < t.Events():
		return v
	case t.Joined():
		return lastRecorded(v)
	case len(v.Commands()) == 0 || t.WallClock():
		return v
	}
	return v.Later(max(v.Now(), clockStop(v)))
}

// together is within what time the recordings of servers count as ending together.
const together = sm.Time(time.Second)

// lastRecorded returns the moment before the recordings of real servers end. After that, nothing is open anymore.
func lastRecorded(v replay.View) replay.View {
	last := v
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !life.Known() || life.Open() || life.Since() < v.Now()-together {
			continue
		}
		if at := life.Since() - 1; at < last.Now() {
			last = v.Timeline().AtTime(at).Later(at)
		}
	}
	return last
}

// clockStop returns when the clock of a simulated run stopped, or 0 if that is not known. A recording ends with its last
// event. What hangs makes no events, so only a last command like "advance 20s" tells how long it has hung.
func clockStop(v replay.View) sm.Time {
	t, commands := v.Timeline(), v.Commands()
	last := t.Event(int(commands[len(commands)-1]))
	text, advances := strings.CutPrefix(last.Text, "advance ")
	d, err := time.ParseDuration(text)
	if !advances || err != nil {
		return 0
	}
	end := last.At + sm.Time(d)
	for _, at := range commands {
		if strings.HasPrefix(t.Event(int(at)).Text, "break ") { // it may have stopped the clock
			return 0
		}
	}
	if next := v.Pending(); len(next) > 0 && next[0].Known() && next[0].Due > v.Now() && next[0].Due < end { // it was interrupted
		return 0
	}
	return end
}
