package tui

import (
	"fmt"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// loads are the choices of the load menu. Events grow more slowly than writes, because raft batches them. Reads add few.
var loads = []struct {
	writes int // per second
	events int // per second and node, as raftscope run --stats counts them
}{{20, 900}, {200, 7_000}, {2_000, 37_000}}

const (
	// bytesPerEvent is how much of the disk an event takes. The cockpit and the cluster's process each keep a copy.
	bytesPerEvent = 12
	// writesPerRead is the mix of a load with reads.
	writesPerRead = 4
)

// loadMenu returns the menu for a cluster. An app has no reads, and draws its own writes.
func loadMenu(loaded bool, nodes int, ofApp bool) *dialog.Menu {
	off := dialog.MenuItem{Key: "0", Label: "off", Command: grammar.ClientStop{}.String(), Effect: "Calls in flight still get their responses.", Action: pane.SetLoad{}}
	first := ""
	if loaded {
		first = off.Command + " ; "
	} else {
		off.Refused = "There is no load."
	}
	item := func(key int, label string, rate int, mix grammar.CallMix, effect string) dialog.MenuItem {
		c := grammar.DefaultClient()
		if c.Rate = rate; !ofApp {
			c.Mix = mix
		}
		return dialog.MenuItem{Key: strconv.Itoa(key), Label: label, Command: first + c.String(), Effect: effect, Action: pane.SetLoad{Client: &c}}
	}
	only, mixed := dialog.MenuColumn{Name: "writes a second"}, dialog.MenuColumn{Name: "with reads"}
	for i, l := range loads {
		writes, reads := human.Thousands(l.writes), l.writes/writesPerRead
		grows := fmt.Sprintf("%d MB a minute", max(1, (l.events*nodes*bytesPerEvent*60+5e5)/1e6))
		effect := "A long run keeps its past on disk, about " + grows + ". It pauses if the disk is full."
		only.Items = append(only.Items, item(1+i, fmt.Sprintf("%-5s  %s", writes, grows), l.writes, grammar.CallMix{Set: 1}, effect))
		mixed.Items = append(mixed.Items, item(1+len(loads)+i, fmt.Sprintf("%s and %d reads", writes, reads), l.writes+reads, grammar.CallMix{Set: writesPerRead, Get: 1}, effect))
	}
	only.Items = append(only.Items, off)
	columns := []dialog.MenuColumn{only}
	if !ofApp {
		columns = append(columns, mixed)
	}
	return dialog.NewMenu(dialog.MenuPage{Title: "load", About: "a digit runs it in real time", First: "2", Columns: columns})
}

// setLoad replaces the clients in the background with another one, and runs in real time. With nil, it only stops them.
func (m *Model) setLoad(c *grammar.Client) {
	replace := func() {
		var all []debugger.CommandRequest
		if m.branch().clients.Demand(m.currentBranch().Run().View()).Exists() { // only known now: the cluster ran while the menu was open
			all = append(all, debugger.CommandRequest{Command: grammar.ClientStop{}})
		}
		if c == nil {
			m.carryOut(all, true, nothing)
			return
		}
		m.carryOut(append(all, debugger.CommandRequest{Command: *c}), true, m.runInRealTime)
	}
	m.actAtCursor(func() { m.runJob(queuedJob{idle: replace}) })
}

// runInRealTime starts the clock.
func (m *Model) runInRealTime() {
	if m.currentBranch().OnWallClock() || m.queue.stopped {
		return
	}
	m.onPace(m.playback.startLoad())
}
