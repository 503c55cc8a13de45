package tui

import "raftscope/internal/debugger"

// intent is what a key would do now. A press carries it out, and the last row only looks at it, so the two cannot disagree.
type intent struct {
	do      func()
	refuses bool   // do only tells the user why not, or does nothing
	words   string // for the last row, in place of the usual ones; may be empty
}

// asker works out the intent of a key. Each frame calls it, so it must be cheap and change nothing. If a refusal is costly to
// find, it leaves that to intent.do.
type asker func(*Model) intent

// intentOf returns the intent of a key's own function, whatever its traits say.
func (m *Model) intentOf(k *key) intent {
	in := intent{do: func() { k.do(m) }}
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

// declines is the intent that only shows a text.
func (m *Model) declines(why string) intent {
	return intent{refuses: true, do: func() { m.message.say(why) }}
}

// fails is the intent that only shows an error.
func (m *Model) fails(err error) intent {
	return intent{refuses: true, do: func() { m.message.fail(err) }}
}

// seekIntent is the intent to pass a seek to take. Unless it is cheap, only a press works out the seek.
func seekIntent(isCheap bool, seek func() debugger.Seek, take func(debugger.Seek)) intent {
	if !isCheap {
		return intent{do: func() { take(seek()) }}
	}

	t := seek()
	return intent{refuses: t.Stays(), do: func() { take(t) }}
}
