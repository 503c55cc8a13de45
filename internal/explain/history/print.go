package history

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Maximum widths of the table's columns, in characters.
const (
	clientMax  = 20
	commandMax = 60
	toldMax    = 60
)

// sentencesMax is how many keys a verdict explains.
const sentencesMax = 10

// Text prints a table of all calls in the order in which they started. It returns w's error.
func (h *History) Text(w io.Writer) error {
	var widths [8]int
	h.rows(func(cells []string) {
		for i, cell := range cells {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	})
	out := bufio.NewWriter(w)
	h.rows(func(cells []string) {
		var line strings.Builder
		for i, cell := range cells {
			fmt.Fprintf(&line, "%-*s  ", widths[i], cell)
		}
		fmt.Fprintln(out, strings.TrimRight(line.String(), " "))
	})
	return out.Flush()
}

// rows calls do for the header and each line of the table. Text does this twice, because the
// lines need more memory than the calls.
func (h *History) rows(do func(cells []string)) {
	client, key := false, false
	for i := range h.Calls {
		client = client || h.Calls[i].Client != ""
		key = key || h.Calls[i].Effect != Took
	}
	row := func(call, node, by, command, start, end, told, effect string) {
		cells := []string{call, node}
		if client {
			cells = append(cells, by)
		}
		cells = append(cells, command, start, end, told)
		if key {
			cells = append(cells, effect)
		}
		do(cells)
	}
	row("call", "node", "client", "command", "start", "end", "client was told", "and it")
	for i := range h.Calls {
		c := &h.Calls[i]
		end, told := "", "nothing yet"
		if c.never {
			told = "nothing, ever"
		}
		if c.Answered {
			end, told = human.Instant(c.End), c.Told
			if c.Told == catalog.ToldOK && c.Result != "" && c.op != opSet {
				told += ": " + c.Result
			}
		}
		row(c.Name, c.Node, human.Clip(c.Client, clientMax), human.Clip(c.Command, commandMax), human.Instant(c.Start), end, human.Clip(told, toldMax), h.effect(c))
	}
}

// effect completes the sentence "and it ...". If the outcome is unknown to the client, it says
// what became of the log entry.
func (h *History) effect(c *Call) string {
	if c.Effect == MayTake {
		switch o := h.view.Outcome(h.view.Machine(c.ID).Machine); {
		case o.Entry == nil || o.Fate == replay.FateUndecided:
		case o.Fate == replay.FateApplied || o.Fate == replay.FateCommitted:
			return "took effect"
		case o.Fate == replay.FateLost:
			return "is lost: a conflicting entry is committed"
		default:
			return "is lost: its entry was " + o.Fate
		}
	}
	return [...]string{Took: "took effect", MayTake: "may have taken effect, or may yet", None: "had no effect", Stale: "promises nothing"}[c.Effect]
}

// Lines returns a summary, and a line for each key that is not linearizable, not checked or not
// decided. It returns nothing if there were no calls.
func (v Verdict) Lines() []string {
	if v.Calls == 0 {
		return nil
	}
	head := "history of " + human.Plural(v.Calls, "call")
	if v.Reason == "" {
		head += " on " + human.Plural(len(v.Keys), "key")
	}
	head += ": " + v.summary()
	if v.Stale > 0 {
		head += "; " + human.Plural(v.Stale, "stale read") + " left out"
	}
	lines := []string{head}
	more := 0
	for _, k := range v.Keys {
		switch {
		case k.Result == Linearizable:
		case len(lines) > sentencesMax:
			more++
		case k.Result == NotLinearizable:
			lines = append(lines, k.Reason)
		default:
			lines = append(lines, "key "+k.Key+" is "+k.Result.String()+": "+k.Reason)
		}
	}
	if more > 0 {
		lines = append(lines, fmt.Sprintf("and %s that are not linearizable, not checked or not decided", human.Plural(more, "more key")))
	}
	return lines
}

// summary counts the keys by result.
func (v Verdict) summary() string {
	if v.Reason != "" {
		return "not checked: " + v.Reason
	}
	var counts [len(resultNames)]int
	for _, k := range v.Keys {
		counts[k.Result]++
	}
	if counts[v.Result] == len(v.Keys) {
		return v.Result.words()
	}
	var parts []string
	for r := NotLinearizable; ; r-- {
		if counts[r] > 0 {
			parts = append(parts, fmt.Sprintf("%s on %d", r.words(), counts[r]))
		}
		if r == Linearizable {
			return strings.Join(parts, ", ")
		}
	}
}

func (r Result) words() string {
	if r == NotLinearizable {
		return "NOT linearizable"
	}
	return r.String()
}

// WriteLines prints Lines. It returns w's error.
func (v Verdict) WriteLines(w io.Writer) error {
	for _, line := range v.Lines() {
		if _, err := fmt.Fprintln(w, line); err != nil {
			return err
		}
	}
	return nil
}
