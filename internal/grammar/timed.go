package grammar

import (
	"slices"
	"strings"
	"time"

	"raftscope/replay/cond/words"
)

// Timed is a fault or a client that ends by itself. The command does not wait for that.
type Timed struct {
	Command
	For time.Duration
}

const forPrefix = "for="

// String returns the command as text.
func (c Timed) String() string { return c.Command.String() + " " + forPrefix + FormatDuration(c.For) }

// ExpiryMark follows a recorded command with which the cluster has ended a Timed one. It is a comment, so readers of
// a run see an ordinary heal or restart.
const ExpiryMark = " # time is up"

// IsExpiry reports whether a recorded command is such an end. It happens during another command, and it happens again by
// itself when the run repeats.
func IsExpiry(text string) bool {
	return strings.HasSuffix(text, ExpiryMark) && ClassOf(text) != NoteClass
}

// canEnd reports whether another command undoes a command of the verb.
func (v Verb) canEnd(c Command) bool {
	f, _ := c.(Fault)
	hitsOnce := f.Machine.Form != 0
	return v.Lasts && !hitsOnce && !Undoes(c)
}

// timed reads the arguments of a verb, and then for=DURATION.
func (r *Reader) timed(v Verb) Command {
	if v.Class != FaultClass && !v.Lasts {
		return v.Read(r)
	}
	var c Timed
	lasts := option{name: forPrefix, doc: "how long it lasts", set: func(v words.Word) { c.For = r.duration(v) }}
	all := wordsOf(*r.Cursor)
	end := r.CutEnd(func(w words.Word) bool { _, ok := lasts.value(w); return ok })
	c.Command = v.Read(r)
	if i := slices.IndexFunc(all, r.Completes); i > 0 && end.Done() && all[i].Typed() != "" && v.canEnd(c.Command) {
		r.OfferClashing(all[i], choices([]option{lasts})...)
	}
	if end.Done() {
		return c.Command
	}
	r.end()
	if r.fits(c.Command); !v.canEnd(c.Command) {
		r.Fail(end.Peek(), nothingMore+", because this does not last")
	}
	r.Cursor = end
	r.options([]option{lasts})
	return c
}
