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
	if d == DefaultTimeout {
		return ""
	}
	return " " + timeoutPrefix + FormatDuration(d)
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
	if c.Once {
		s += " " + onceWord
	}
	if c.Ignore != 0 {
		s += " " + ignorePrefix + strconv.Itoa(c.Ignore)
	}
	return s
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
	all := []string{"write", c.Node, string(c.Op), words.Quote(c.Key)}
	for _, a := range c.Args {
		all = append(all, words.Quote(a))
	}
	if c.Times != 0 {
		all = append(all, "x"+strconv.Itoa(c.Times))
	}
	all = appendIf(all, c.Size != 0, sizePrefix+c.Size.String())
	all = appendIf(all, c.Timeout != 0, timeoutPrefix+FormatDuration(c.Timeout))
	return strings.Join(appendIf(appendIf(all, c.Retry, retryWord), c.Wait, waitWord), " ")
}

// String returns the command as text.
func (c Read) String() string {
	all := []string{"read", c.Node, c.Op, words.Quote(c.Key)}
	all = appendIf(appendIf(all, c.Stale, staleWord), c.Retry, retryWord)
	return strings.Join(appendIf(all, c.Wait, waitWord), " ")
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
func (c Cut) String() string { return "cut " + sides(c.Left, c.Right, c.OneWay) }

// String returns the command as text.
func (c Heal) String() string {
	if len(c.Left) == 0 {
		return "heal"
	}
	return "heal " + sides(c.Left, c.Right, c.OneWay)
}

func sides(left, right []string, oneWay bool) string {
	between := " | "
	if oneWay {
		between = " > "
	}
	return strings.Join(left, " ") + between + strings.Join(right, " ")
}

// String returns the command as text.
func (c Stop) String() string {
	if c.Abrupt {
		return "stop " + c.Node + " abruptly"
	}
	return "stop " + c.Node
}

// String returns the command as text.
func (c Crash) String() string { return "crash " + c.Node }

// String returns the command as text.
func (c Restart) String() string {
	if c.Upgraded {
		return "restart " + c.Node + " " + upgradedWord
	}
	return "restart " + c.Node
}

// String returns the command as text.
func (c Expect) String() string { return "expect " + c.Cond.String() }

// String returns the command as text.
func (c Print) String() string {
	all := []string{"print", string(c.What)}
	switch {
	case c.What == PrintTree || c.What == PrintStack:
		all = append(all, c.Machine.String())
	case c.What == PrintMachine:
		all[1] = c.Machine.String()
	case c.What == PrintNode && !isPrintWord(c.Node):
		all[1] = c.Node
	case c.Node != "":
		all = append(all, c.Node)
	}
	o := c.Options
	all = appendIf(appendIf(all, o.Moves, "--moves"), o.Views, "--views")
	all = appendIf(appendIf(all, o.All, "--all"), o.Failed, "failed")
	if o.Depth != 0 {
		all = append(all, "--depth", strconv.Itoa(o.Depth))
	}
	if len(o.Kinds) != 0 {
		all = append(all, "--kind", strings.Join(o.Kinds, ","))
	}
	all = appendIf(all, o.JSON, "--json")
	return strings.Join(appendIf(all, o.Real, "--real"), " ")
}

// String returns the command as text.
func (c Note) String() string { return "note " + c.Text }

func appendIf(all []string, yes bool, word string) []string {
	if yes {
		return append(all, word)
	}
	return all
}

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
