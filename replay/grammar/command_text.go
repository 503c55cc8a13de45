package grammar

import (
	"strconv"
	"strings"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm"
)

const (
	onceWord     = "once"
	ignorePrefix = "ignore="
	allWord      = "all"
)

// String returns the command as text.
func (c RunUntil) String() string {
	return "run until " + c.Cond.String() + timeoutWord(c.Timeout)
}

// timeoutWord returns the timeout option of a run, or "" for the default.
func timeoutWord(d time.Duration) string {
	return optional(d != DefaultTimeout, timeoutPrefix+FormatDuration(d))
}

// String returns the command as text.
func (c Run) String() string { return "run" + timeoutWord(c.Timeout) }

// String returns the command as text. If the condition ends like an option, it is in parentheses.
func (c Break) String() string {
	s := c.Cond.String()
	if strings.HasSuffix(s, " "+onceWord) {
		s = "(" + s + ")"
	}
	s = "break " + s
	if changed, ok := c.Cond.(cond.Changed); ok {
		s = "watch " + changed.Node + " " + changed.Field
	}
	return s + optional(c.Once, onceWord) + nonzero(ignorePrefix, c.Ignore)
}

// String returns the command as text.
func (c Enable) String() string { return "enable " + strconv.Itoa(c.N) }

// String returns the command as text.
func (c Disable) String() string { return "disable " + strconv.Itoa(c.N) }

// String returns the command as text.
func (c Delete) String() string {
	if c.N == 0 {
		return "delete " + allWord
	}
	return "delete " + strconv.Itoa(c.N)
}

// String returns the command as text.
func (c Write) String() string {
	s := "write " + c.Node + " " + string(c.Op) + " " + words.Quote(c.Key)
	for _, a := range c.Args {
		s += " " + words.Quote(a)
	}
	return s + nonzero(timesMark, c.Times) +
		optional(c.Size != 0, sizePrefix+c.Size.String()) +
		optional(c.Timeout != 0, timeoutPrefix+FormatDuration(c.Timeout)) +
		optional(c.Retry, retryWord) + optional(c.Wait, waitWord)
}

// String returns the command as text.
func (c Read) String() string {
	return "read " + c.Node + " " + c.Op + " " + words.Quote(c.Key) +
		optional(c.Stale, staleWord) + optional(c.Retry, retryWord) + optional(c.Wait, waitWord)
}

// String returns the command as text.
func (c Step) String() string {
	if c.N == 0 {
		return "step " + c.Machine.String()
	}
	return "step " + strconv.Itoa(c.N)
}

// String returns the command as text.
func (c Finish) String() string { return "finish " + c.Machine.String() }

// String returns the command as text.
func (c Advance) String() string { return "advance " + FormatDuration(c.Duration) }

// String returns the command as text.
func (c Cut) String() string { return "cut " + c.sides() }

// String returns the command as text.
func (c Heal) String() string { return "heal" + optional(len(c.Left) > 0, Cut(c).sides()) }

func (c Cut) sides() string {
	between := " | "
	if c.OneWay {
		between = " > "
	}
	return strings.Join(c.Left, " ") + between + strings.Join(c.Right, " ")
}

// String returns the command as text.
func (c Stop) String() string { return "stop " + c.Node + optional(c.Abrupt, "abruptly") }

// String returns the command as text.
func (c Crash) String() string {
	if c.Power && c.spelledOut {
		return "crash " + c.Node + " " + powerOffWord
	}
	return "crash " + c.Node + optional(c.Power, powerWord)
}

// String returns the command as text.
func (c Restart) String() string { return "restart " + c.Node + optional(c.Upgraded, upgradedWord) }

// String returns the command as text.
func (c Expect) String() string { return "expect " + c.Cond.String() }

// String returns the command as text.
func (c Print) String() string {
	subject := string(c.What)
	switch {
	case c.What == PrintTree || c.What == PrintPages || c.What == PrintStack:
		subject += " " + c.Machine.String()
	case c.What == PrintView:
		subject += " " + c.Place.String()
		if c.At != nil {
			subject += " --at " + c.At.String()
		}
	case c.What == PrintMachine:
		subject = c.Machine.String()
	case c.What == PrintNode && !isPrintWord(c.Node):
		subject = c.Node
	default:
		subject += nonempty("", c.Node)
	}
	o := c.Options
	return "print " + subject + optional(o.Moves, "--moves") + optional(o.Views, "--views") +
		optional(o.All, "--all") + optional(o.Failed, "failed") +
		nonzero("--depth ", o.Depth) + nonempty("--kind ", strings.Join(o.Kinds, ",")) +
		nonempty("--field ", o.Field) + optional(o.JSON, "--json") + optional(o.Real, "--real")
}

// String returns the command as text.
func (c Note) String() string { return "note " + c.Text }

// optional returns a word of a command after its space, or "" if it is not given.
func optional(given bool, word string) string {
	if given {
		return " " + word
	}
	return ""
}

// nonzero is optional for a number after a prefix.
func nonzero[N int | uint64](prefix string, n N) string {
	return optional(n != 0, prefix+strconv.FormatUint(uint64(n), 10))
}

// nonempty is optional for a text after a prefix.
func nonempty(prefix, text string) string { return optional(text != "", prefix+text) }

// FormatDuration returns a duration as you type it: in ASCII, and without the trailing zeros of
// time.Duration. So it is 2m, not 2m0s.
func FormatDuration(d time.Duration) string {
	s := strings.Replace(d.String(), "µs", "us", 1)
	if strings.HasSuffix(s, "m0s") {
		s = s[:len(s)-2]
	}
	if strings.HasSuffix(s, "h0m") {
		s = s[:len(s)-2]
	}
	return s
}

// ExpectAt is an expectation that a user has noted while looking at a moment of a run. The moment can be in
// the middle of a command, or of an instant.
type ExpectAt struct {
	Events int     // how many events had happened
	At     sm.Time // virtual time, which can be later than the last of them
	Cond   cond.Cond
}
