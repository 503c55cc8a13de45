package tui

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/debugger"
	"raftscope/tui/internal/keys"
)

// keyBinding is a row of a table of keys: all that the cockpit, the help and the last row know about it.
type keyBinding struct {
	keys      string // names of Bubble Tea, with blanks between them
	short     string // for the last row; empty if it is never there
	help      string
	is        inputTraits
	notOnWall error // why it never works on the wall clock, or nil

	// A key has one of these. If it can refuse for a reason of its own, and the last row offers it, it has ask.
	do  keyHandler
	ask intentFunc
}

// keyHandler carries out a key.
type keyHandler func(*Model)

// inputTraits say when a key or a command works, and what must happen first.
type inputTraits uint32

const (
	looks       inputTraits = 1 << iota // it only changes the view, so the message stays
	moves                               // it is about time, so it ends a search, and the rest of a line is for the new moment
	steps                               // backspace does not undo it
	ends                                // it even works while a scenario runs toward a bug
	needsNoRun                          // it also works on the files of servers
	stopsClock                          // on the wall clock, it only works in the past
	setsPace                            // the same, for another reason
	seesWrites                          // server logs do not show them
	usesCluster                         // server logs have none
	acts                                // it offers commands, so the user must be able to act at this moment
	onSelected                          // the selected machine must be loaded
	onRequest                           // it waits for a running or queued write or read, which is then selected

	// Only commands have these.
	inBackground // the user can move meanwhile, which cancels the rest of the line
	needsPages   // it is only offered in a scenario or a lesson
	unlisted     // it is never offered
)

func (k *keyBinding) has(some inputTraits) bool { return k.is&some != 0 }

// keyTable is a section of the help.
type keyTable struct {
	name string
	rows []keyBinding
}

// lookUp returns the first row for a key, or nil.
func lookUp(name string, tables ...keyTable) *keyBinding {
	for _, t := range tables {
		for i := range t.rows {
			if hasWord(t.rows[i].keys, name) {
				return &t.rows[i]
			}
		}
	}
	return nil
}

// hasWord reports whether a word is among some, which have blanks between them.
func hasWord(words, word string) bool {
	for one := range strings.SplitSeq(words, " ") {
		if one == word {
			return true
		}
	}
	return false
}

// runKey returns the row for a key that every run has, or nil.
func runKey(name string) *keyBinding { return runKeysByName()[name] }

// runKeysByName is an index, because each frame looks up dozens of keys.
var runKeysByName = sync.OnceValue(func() map[string]*keyBinding {
	tables := []keyTable{timeKeys, actKeys, lookKeys, rareKeys}
	all := map[string]*keyBinding{}
	for _, t := range tables {
		for _, k := range t.rows {
			for name := range strings.SplitSeq(k.keys, " ") {
				all[name] = lookUp(name, tables...)
			}
		}
	}
	return all
})

// only returns the table with the rows for which works is true.
func (t keyTable) only(works func(*keyBinding) bool) keyTable {
	return keyTable{t.name, slices.DeleteFunc(slices.Clone(t.rows), func(k keyBinding) bool { return !works(&k) })}
}

// doc returns the table for the help.
func (t keyTable) doc() keys.Map {
	m := keys.Map{Name: t.name}
	for _, k := range t.rows {
		m.Bindings = append(m.Bindings, keys.Binding{Verb: keys.Verb(k.keys), Keys: strings.Fields(k.keys), Short: k.short, Help: k.help})
	}
	return m
}

// press carries out a key, or says why it does not work now.
func (m *Model) press(k *keyBinding) {
	if !k.has(looks) {
		m.message.clear()
	}
	if k.has(moves) {
		m.searchCursor.move.End() // also if it stays, as at the end of the run
	}
	m.intentNow(k).do()
}

// intentNow returns what a press of a key would do. Its traits come first, and then its own function.
func (m *Model) intentNow(k *keyBinding) keyIntent {
	s := &m.scene
	refusal := k.refusal(m.dbg)
	switch {
	case k.has(onRequest) && m.queue.delaysCall():
		return keyIntent{do: func() { m.runJob(queuedJob{idle: func() { m.press(k) }}) }}
	case k.has(onRequest) && m.queue.busy && isCall(m.queue.job.Command):
		return keyIntent{do: func() { m.queue.delayKey(k) }}
	case m.bugView().seeking && !k.has(looks|ends):
		return keyIntent{refuses: true, do: nothing}
	case refusal != nil:
		return m.errorIntent(refusal)
	case m.display.page() == pageRecap:
		return m.intentOnRecap(k)
	case k.has(onSelected) && debugger.IsOlder(s.Selected, s.View.Timeline()) && !s.Machine().Known():
		return keyIntent{do: func() {
			m.travel(m.cursor().WithSelected(m.subjects().chosen), func() { m.intentOf(k).do() })
		}}
	}
	return m.intentOf(k)
}

// refusal says why the key does not work at the moment, or returns nil.
func (k *keyBinding) refusal(d *debugger.Debugger) error {
	b := d.Current()
	switch keepsRunning := b.OnWallClock() && b.AtPresent(); {
	case b.Run().Derived() && k.has(usesCluster):
		return debugger.ErrDerived
	case b.Run().Derived() && k.has(seesWrites):
		return errors.New("server logs do not show writes and reads. Press e for the next line that matters")
	case b.OnWallClock() && k.notOnWall != nil:
		return k.notOnWall
	case keepsRunning && k.has(stopsClock):
		return errWallStops
	case keepsRunning && k.has(setsPace):
		return errWallPace
	case k.has(acts):
		return d.CanAct()
	}
	return nil
}

// keyIntent is what a key would do now. A press carries it out, and the last row only looks at it, so the two cannot disagree.
type keyIntent struct {
	do      func()
	refuses bool   // do only tells the user why not, or does nothing
	words   string // for the last row, in place of the usual ones; may be empty
}

// intentFunc works out the intent of a key. Each frame calls it, so it must be cheap and change nothing. If a refusal is costly to
// find, it leaves that to keyIntent.do.
type intentFunc func(*Model) keyIntent

// intentOf returns the intent of a key's own function, whatever its traits say.
func (m *Model) intentOf(k *keyBinding) keyIntent {
	in := keyIntent{do: func() { k.do(m) }}
	if k.ask != nil {
		in = k.ask(m)
	}

	if step := in.do; k.has(steps) {
		in.do = func() {
			m.arrive()
			step()
		}
	}
	return in
}

// declineIntent is the intent that only shows a text.
func (m *Model) declineIntent(why string) keyIntent {
	return keyIntent{refuses: true, do: func() { m.message.say(why) }}
}

// errorIntent is the intent that only shows an error.
func (m *Model) errorIntent(err error) keyIntent {
	return keyIntent{refuses: true, do: func() { m.message.fail(err) }}
}

// seekIntent is the intent to pass a seek to take. Unless it is cheap, only a press works out the seek.
func seekIntent(isCheap bool, seek func() debugger.Seek, take func(debugger.Seek)) keyIntent {
	if !isCheap {
		return keyIntent{do: func() { take(seek()) }}
	}

	t := seek()
	return keyIntent{refuses: t.Stays(), do: func() { take(t) }}
}
