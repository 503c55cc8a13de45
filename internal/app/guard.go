package app

import (
	"fmt"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/base/source"
)

// Panic is a panic in the user's code.
type Panic struct {
	Call  string // such as "Apply"
	Value string
	At    string // the user's line, if it is known
}

func (p *Panic) Error() string {
	if p.At == "" {
		return fmt.Sprintf("%s panics: %s", p.Call, p.Value)
	}
	return fmt.Sprintf("%s panics: %s (%s)", p.Call, p.Value, p.At)
}

// Guard runs f, which calls the user's code, and returns a *Panic if that panics. onPanic may be nil.
// It runs while the frames of the panic are still on the stack.
func Guard(call string, f func(), onPanic func(*Panic)) error {
	if overdue.alarm != nil {
		defer time.AfterFunc(overdue.after, overdue.alarm).Stop()
	}
	return Recover(call, f, onPanic)
}

// Recover is Guard for code that may wait for as long as a fault lasts.
func Recover(call string, f func(), onPanic func(*Panic)) (err error) {
	defer func() {
		value := recover()
		if value == nil {
			return
		}
		p := &Panic{Call: call, Value: human.Clean(human.Clip(fmt.Sprint(value), 300))}
		if at, found := source.Here().Culprit(); found {
			p.At = human.Clean(at.Position())
		}
		err = p
		if onPanic != nil {
			onPanic(p)
		}
	}()
	f()
	return nil
}
