package grammar

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

// Timed is a fault or a client that ends by itself: after a time or on a condition, whichever comes first. The command does
// not wait for that.
type Timed struct {
	Command
	For   time.Duration // 0: no limit
	Until cond.Cond     // may be nil
}

const (
	forPrefix   = "for="
	untilPrefix = "until="
)

// String returns the command as text.
func (c Timed) String() string {
	text := c.Command.String() + optional(c.For > 0, forPrefix+FormatDuration(c.For))
	if c.Until == nil {
		return text
	}

	until := c.Until.String()
	if strings.Contains(until, `"`) { // a command has only one label that quotes can follow
		until = strconv.Quote(until)
	}
	return text + " " + untilPrefix + until
}

// These marks follow a recorded command with which the cluster has ended a Timed one. They are comments, so readers of
// a run see an ordinary heal or restart.
const (
	ExpiryMark    = " # time is up"
	ConditionMark = " # its condition holds"
)

// IsExpiry reports whether a recorded command is such an end. It happens during another command, and it happens again by
// itself when the run repeats.
func IsExpiry(text string) bool {
	isMarked := strings.HasSuffix(text, ExpiryMark) || strings.HasSuffix(text, ConditionMark)
	return isMarked && ClassOf(text) != NoteClass
}

// canEnd reports whether another command undoes a command of the verb.
func (v Verb) canEnd(c Command) bool {
	f, _ := c.(Fault)
	hitsOnce := f.Machine.Form != 0 || is[CorruptRaft](c)
	return v.Lasts && !hitsOnce && !Undoes(c)
}

// timed reads the arguments of a verb, and then for=DURATION and until=CONDITION, in any order.
func (r *Reader) timed(v Verb) Command {
	if v.Class != FaultClass && !v.Lasts {
		return v.Read(r)
	}

	var c Timed
	lasts := commandOption{name: forPrefix, doc: "how long it lasts", set: func(v words.Word) { c.For = r.duration(v) }}
	isDuration := func(w words.Word) bool {
		_, ok := lasts.value(w)
		return ok
	}
	all := wordsOf(*r.Cursor)
	until := r.cutUntil()
	duration := r.CutEnd(isDuration)
	if duration.Done() {
		duration = until.CutEnd(isDuration)
	}

	c.Command = v.Read(r)
	if duration.Done() && until.Done() {
		if i := slices.IndexFunc(all, r.Completes); i > 0 && all[i].Typed() != "" && v.canEnd(c.Command) {
			r.OfferClashing(all[i], choices([]commandOption{lasts, untilOption})...)
		}
		return c.Command
	}

	r.end()
	r.checkFitsCluster(c.Command)
	for _, ending := range []*words.Cursor{duration, until} {
		if !ending.Done() && !v.canEnd(c.Command) {
			r.Fail(ending.Peek(), nothingMore+", because this does not last")
		}
	}

	if !until.Done() {
		r.Cursor = until
		c.Until = r.until()
	}
	r.Cursor = duration
	if rest := wordsOf(*duration); len(rest) > 1 && c.Until == nil {
		r.OfferClashing(rest[1], choices([]commandOption{untilOption})...)
	}
	r.options([]commandOption{lasts})
	return c
}

var untilOption = commandOption{name: untilPrefix, doc: "CONDITION: it ends when that holds"}

// cutUntil removes until= and all words after it. It returns a cursor for them.
func (r *Reader) cutUntil() *words.Cursor {
	all := wordsOf(*r.Cursor)
	first := slices.IndexFunc(all, func(w words.Word) bool {
		_, ok := untilOption.value(w)
		return ok
	})
	return r.CutEnd(func(w words.Word) bool { return first >= 0 && w.Column >= all[first].Column })
}

// until reads until=CONDITION. The condition is in quotes, or it takes all remaining words.
func (r *Reader) until() cond.Cond {
	if r.Err != nil {
		return nil
	}
	if !r.Peek().Quoted {
		r.Cursor = r.Split(untilPrefix)
		r.Take()
		return r.Condition()
	}

	quoted, _ := untilOption.value(r.Take())
	margin := strings.Repeat(" ", quoted.Column) // so that an error has its column in the whole line
	c, err := cond.Parse(r.Line(), margin+quoted.Text, r.script.scope)
	r.Err = err
	r.end()
	return c
}

// untilWord is how people type untilPrefix from habit. It is also a valid name for a node.
const untilWord = "until"

// conditionStarts returns the positions of the words at which the condition of a short form may begin. len(typed) stands for no
// condition. In "kill until until leader n3", the first until is a node, but only the parser can tell.
func conditionStarts(typed []string, c synonym.Cluster) (starts []int) {
	lasts := VerbIn(cmp.Or(synonym.Verb(typed[0]), typed[0])).Lasts || synonym.BeginsPowerCut(typed, c)
	for i := 1; lasts && i < len(typed); i++ {
		if strings.HasPrefix(typed[i], untilPrefix) {
			return append(starts, i)
		}
		if typed[i] == untilWord {
			starts = append(starts, i)
		}
	}
	return append(starts, len(typed))
}

// readSynonym is synonym.Read for words whose condition begins at one of their conditionStarts.
func readSynonym(typed []string, at int, c synonym.Cluster) synonym.Reading {
	r := synonym.Read(typed[:at], c)
	if at == len(typed) {
		return r
	}

	until := strings.Join(typed[at:], " ")
	if typed[at] == untilWord {
		until = untilPrefix + strings.Join(typed[at+1:], " ")
	}
	for i := range r.Commands {
		r.Commands[i] += " " + until
	}
	return r
}

// endingColumn returns the column of the first for= or until= among some words, or 0.
func endingColumn(typed []words.Word) int {
	for _, w := range typed {
		if text := w.Label + w.Text; strings.HasPrefix(text, forPrefix) || strings.HasPrefix(text, untilPrefix) {
			return w.Column
		}
	}
	return 0
}
