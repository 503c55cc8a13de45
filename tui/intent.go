package tui

import "raftscope/internal/debugger"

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
