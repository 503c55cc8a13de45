package app

import (
	"fmt"
	"regexp"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
)

// Panic is a panic in the user's code.
type Panic struct {
	Call  string // such as "Apply"
	Value string
	At    string // the user's line, if it is known

	wantsStore bool // a type assertion has failed on a sink or a reader
}

// Rule returns the rule that the panic breaks.
func (p *Panic) Rule() TwinRule {
	if p.wantsStore {
		return OwnSnapshots
	}
	return Panics
}

// ofSnapshot matches the runtime's text for a failed type assertion on a sink or a reader that raftscope passes.
var ofSnapshot = regexp.MustCompile(`^interface conversion: ((raft\.SnapshotSink|io\.\w+) is )?\*?(app\.\w*(Sink|Source)|raft\.bufferedFile|io\.nopCloser\w*)\b`)

func (p *Panic) Error() string {
	text := fmt.Sprintf("%s panics: %s", p.Call, p.Value)
	if p.At != "" {
		text += " (" + p.At + ")"
	}
	if p.wantsStore {
		text += ". Your own sinks and readers come from your own snapshot store, the readers in a raft.ReadCloserWrapper"
	}
	return text
}

// Guard runs f, which calls the user's code, and returns a *Panic if that panics. onPanic may be nil.
// It runs while the frames of the panic are still on the stack.
func Guard(call string, f func(), onPanic func(*Panic)) error {
	if setAlarm != nil {
		stop := setAlarm()
		defer stop()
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
		p.wantsStore = ofSnapshot.MatchString(p.Value)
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

// setAlarm starts the alarm for a call of the user's code. Only a cluster's process has one.
var setAlarm func() (stop func())

// OnOverdue makes each Guard call set before the user's code, and stop after it. Call it before any Guard.
func OnOverdue(set func() (stop func())) { setAlarm = set }
