package replay

import "raftscope/sm/catalog"

// MessageLoss says why a message in flight, or its answer, will not arrive. The zero value means that it may.
type MessageLoss struct {
	Cause  LossCause
	Fault  catalog.Fault // of an InjectedFault
	Behind string        // of a BrokenPipeline: the name of the request that broke it
}

// LossCause is a way to lose a message.
type LossCause uint8

// The causes of a [MessageLoss].
const (
	NotLost LossCause = iota
	InjectedFault
	CutLink
	BrokenPipeline
)

// String returns a remark like "dropped by rule 1", or "" for NotLost.
func (l MessageLoss) String() string {
	switch l.Cause {
	case InjectedFault:
		return l.Fault.String()
	case CutLink:
		return "dropped on a cut link"
	case BrokenPipeline:
		return "pipeline broken by " + l.Behind
	}
	return ""
}

// Brief is String in one or two words.
func (l MessageLoss) Brief() string {
	switch l.Cause {
	case InjectedFault:
		return l.Fault.Verb
	case CutLink:
		return "cut link"
	case BrokenPipeline:
		return "pipeline broken"
	}
	return ""
}
