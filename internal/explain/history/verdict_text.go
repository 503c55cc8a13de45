package history

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/omission"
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

// cells returns the row of a call in a [CallListing].
func (c *Call) cells() []string {
	end, told := "", "nothing yet"
	if c.never {
		told = "nothing, ever"
	}
	if c.unrecorded {
		told = "not recorded"
	}
	if c.Answered {
		end, told = human.Instant(c.End), c.Told
		if c.Told == catalog.ToldOK && c.Result != "" && c.op != opSet {
			told += ": " + c.Result
		}
	}
	return []string{c.Name, c.Node, human.Clip(c.Client, clientMax), human.Clip(c.Command, commandMax), human.Instant(c.Start), end, human.Clip(told, toldMax), c.effect()}
}

// effect completes the sentence "and it ...". If the outcome is unknown to the client, it says
// what became of the log entry.
func (c *Call) effect() string {
	switch {
	case c.Effect != MayTake || c.fate == "" || c.fate == replay.FateUndecided:
		return [...]string{Took: "took effect", MayTake: "may have taken effect, or may yet", None: "had no effect", Stale: "promises nothing"}[c.Effect]
	case c.fate == replay.FateApplied || c.fate == replay.FateCommitted:
		return "took effect"
	case c.fate == replay.FateLost:
		return "is lost: a conflicting entry is committed"
	}
	return "is lost: its entry was " + c.fate
}

// Lines returns a summary, and a line for each key that is not linearizable, not checked or not
// decided. It returns nothing if there certainly were no calls.
func (v CheckVerdict) Lines() []string {
	if v.Calls == 0 && v.Result != NotDecided {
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
		case k.Result == Linearizable, k.Reason == v.Lacks:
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
func (v CheckVerdict) summary() string {
	if why := cmp.Or(v.Lacks, v.Reason); why != "" && v.Result != NotLinearizable {
		return v.Result.String() + ": " + why
	}
	var counts [len(resultNames)]int
	for _, k := range v.Keys {
		counts[k.Result]++
	}
	if counts[v.Result] == len(v.Keys) {
		return v.Result.words()
	}
	var parts []string
	for r, n := range slices.Backward(counts[:]) {
		if n > 0 {
			parts = append(parts, fmt.Sprintf("%s on %d", CheckResult(r).words(), n))
		}
	}
	return strings.Join(parts, ", ")
}

func (r CheckResult) words() string {
	if r == NotLinearizable {
		return "NOT linearizable"
	}
	return r.String()
}

// WriteLines prints Lines. It returns w's error.
func (v CheckVerdict) WriteLines(w io.Writer) error {
	for _, line := range v.Lines() {
		if _, err := fmt.Fprintln(w, line); err != nil {
			return err
		}
	}
	return nil
}

// Omissions says which keys the check has not decided or not checked.
func (v CheckVerdict) Omissions() (all omission.List) {
	if v.Reason != "" {
		return omission.List{omitted(v.Result, "", v.Reason)}
	}

	for _, result := range []CheckResult{NotDecided, NotChecked} {
		keys := v.KeysWith(result)
		if len(keys) == 0 {
			continue
		}
		which := " for key " + human.Clip(keys[0].Key, commandMax)
		if more := len(keys) - 1; more > 0 {
			which += " and " + human.Count(more, "other key")
		}
		all = append(all, omitted(result, which, keys[0].Reason))
	}
	return all
}

// omitted words a result that is NotDecided or NotChecked.
func omitted(result CheckResult, keys, reason string) omission.Item {
	text := human.Clean("Linearizability is " + result.String() + keys + ": " + reason + ".")
	if result == NotChecked {
		return omission.Item{Kind: omission.Unchecked, Text: text}
	}
	return omission.Item{Kind: omission.Undecided, Text: text, Doubt: human.Clean("linearizability" + keys + ": " + reason)}
}

// KeysWith returns the keys that have a result.
func (v CheckVerdict) KeysWith(result CheckResult) []KeyVerdict {
	return slices.DeleteFunc(slices.Clone(v.Keys), func(k KeyVerdict) bool { return k.Result != result })
}

// Since returns the verdict on the responses from an event on. The check of a key ends at its first wrong response. So if that is
// earlier, the later ones are not checked.
func (v CheckVerdict) Since(event int) CheckVerdict {
	if v.Reason != "" {
		return v
	}

	v.Keys, v.Result = slices.Clone(v.Keys), Linearizable
	for i, k := range v.Keys {
		if k.Result == NotLinearizable && k.Offending != nil && k.Offending.to < event {
			v.Keys[i] = KeyVerdict{Key: k.Key, Calls: k.Calls, Result: NotChecked, Reason: "an earlier response is not linearizable"}
		}
		v.Result = max(v.Result, v.Keys[i].Result)
	}
	return v
}
