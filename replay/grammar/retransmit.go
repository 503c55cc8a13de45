package grammar

import (
	"slices"
	"time"
)

// defaultRPCTimeout is the default of rpc-timeout. It is too short for most of TCP's retransmissions.
const defaultRPCTimeout = 500 * time.Millisecond

// retransmitOption is the only option that a cluster's text can name with its default. It does so whenever messages wait out
// a cut, because releases up to 0.5.0 recorded the same text without it for runs in which they did not.
const retransmitOption = "retransmit"

// Retransmits reports whether a message waits out a cut, as TCP's data does. Otherwise the cut loses it.
func (c Cluster) Retransmits() bool { return c.Retransmit && c.RPCTimeout > defaultRPCTimeout }

// withoutRetransmission returns the cluster that a recorded text means if it does not name retransmitOption.
func (c Cluster) withoutRetransmission() Cluster {
	if c.Retransmits() {
		c.Retransmit = false
	}
	return c
}

// chooseRetransmission sets retransmitOption for a file that does not name it.
//
// A cut of a fixed length asks what such an outage does, so it gets TCP's answer. A cut that lasts until something has happened
// is a way to make a node miss messages. Scenarios rely on that, so it keeps the meaning that it had up to 0.5.0.
func (f *File) chooseRetransmission() {
	if !f.Cluster.Retransmits() {
		return
	}

	commands := f.Commands()
	if c := firstCutLength(commands); c != nil {
		f.TimedCutLine = c.Position().Line
		return
	}

	f.Cluster.Retransmit = false
	f.LossyCuts = slices.ContainsFunc(commands, isCut)
	f.ConditionalCuts = slices.ContainsFunc(commands, func(c Command) bool { return isCut(c) && endingOf(c).Until != nil })
}

// firstCutLength returns the first command that gives a cut a length, or nil: a cut with for= and without until=, or an
// advance between a cut and a heal.
func firstCutLength(commands []Command) Command {
	var cut bool
	var advance Command
	for _, c := range commands {
		switch Plain(c).(type) {
		case Cut:
			if end := endingOf(c); end.Command != nil && end.Until == nil {
				return c
			}
			cut = true
		case Advance:
			if cut && advance == nil {
				advance = c
			}
		case Heal:
			if advance != nil {
				return advance
			}
			cut = false
		}
	}
	return nil
}

func isCut(c Command) bool {
	_, ok := Plain(c).(Cut)
	return ok
}

// endingOf returns the for= and until= of a command. It is zero if there are none.
func endingOf(c Command) Timed {
	if deferred, ok := c.(Deferred); ok {
		c = deferred.example
	}
	timed, _ := c.(Timed)
	return timed
}

// Records reports whether the text of an event is that of a command, in this release or in an earlier one.
func Records(text string, c Command) bool {
	cluster, isCluster := c.(Cluster)
	return text == EventText(c) || isCluster && text == EventText(cluster.withoutRetransmission())
}
