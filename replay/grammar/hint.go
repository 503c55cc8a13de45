package grammar

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/width"

	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/replay/cond/words"
)

// A hint is a sentence that ends with human.TypeMark and a line. That line must work where the hint is shown.
var hintedLine = regexp.MustCompile(`\b(?:` + regexp.QuoteMeta(human.TypeMark) + `|` + regexp.QuoteMeta(human.FirstTypeMark) + `)(.*)`)

// namesLine reports whether a text has a hint or an example.
func namesLine(text string) bool {
	return strings.Contains(text, forExample) || hintedLine.MatchString(text)
}

// usableHints leaves out the hints whose line would be refused. They may repeat a mistake of the user, or need the cockpit.
func (s *scriptState) usableHints(advice string) string {
	sentences := slices.DeleteFunc(strings.Split(advice, ". "), func(sentence string) bool {
		found := hintedLine.FindStringSubmatch(sentence)
		if found == nil || strings.HasPrefix(found[1], "raftscope ") {
			return false
		}
		trial := *s
		trial.inHint, trial.completing = true, false
		_, err := trial.attempt(1, found[1])
		return err != nil
	})
	return strings.Join(sentences, ". ")
}

// WithVerb is the cockpit's command that repeats a run with other options.
const WithVerb = "with"

// Instead says what to type in place of a cluster command once a cluster is running. repeatable says whether its run can
// be repeated with other options.
func (c Cluster) Instead(repeatable bool) string {
	return settingsHint(strings.Fields(c.String())[1:], true, repeatable && !c.Wall)
}

// toSet returns the hint for settings like disk=10ms, or "" if no cluster can have them.
func (s *scriptState) toSet(settings []string, mayReload bool) string {
	running := DefaultCluster()
	if s.options != nil {
		running = *s.options
	}
	settings = running.withTimeoutsFor(settings)
	changed := running
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		if o, known := OptionNamed(name); !known || !o.set(&changed, value) {
			return ""
		}
	}
	if changed.Check() != nil {
		return ""
	}
	if changed.String() == running.String() && !mayReload {
		settings = nil
	}
	return settingsHint(settings, mayReload, s.hasMore(WithVerb) && !running.Wall && !changed.Wall)
}

// hasMore reports whether a verb is among the additional ones, which only the cockpit has.
func (s *scriptState) hasMore(verb string) bool {
	return slices.ContainsFunc(s.more, func(v Verb) bool { return v.Name == verb })
}

// settingsHint names the way to some settings that keeps most of the run.
func settingsHint(settings []string, mayReload, mayRepeat bool) string {
	needsStart := slices.ContainsFunc(settings, func(setting string) bool {
		name, _, _ := strings.Cut(setting, "=")
		return !canReload(name)
	})
	switch {
	case len(settings) == 0:
		return "To see its options, " + human.TypeMark + "print settings"
	case mayReload && !needsStart:
		return "To change it, " + human.TypeMark + "reload all " + strings.Join(settings, " ")
	case mayRepeat:
		return "To re-execute this run with it, " + human.TypeMark + WithVerb + " " + strings.Join(settings, " ")
	}
	return "To start another cluster, " + human.TypeMark + "raftscope --" + strings.Join(settings, " --")
}

// withTimeoutsFor adds the timeouts that must change along with some settings. Raft requires lease <= heartbeat <= election.
func (c Cluster) withTimeoutsFor(settings []string) []string {
	given := map[string]string{}
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		given[name] = value
	}
	for {
		broken := Reload{Values: given}.appliedTo(c).conflict()
		leads, follows := broken.low, broken.high
		if given[leads] == "" {
			leads, follows = follows, leads
		}
		if !strings.HasSuffix(follows, "Timeout") || given[leads] == "" || given[follows] != "" {
			return settings
		}
		given[follows] = given[leads]
		settings = append(slices.Clip(settings), follows+"="+given[leads])
	}
}

var likeOption = regexp.MustCompile(`=|^[xX][-\d]*$`)

// spacedValue fails with a hint if plain words follow the text of a write, as in "set greeting hello world".
func (r *Reader) spacedValue(w Write) {
	rest := wordsOf(*r.Cursor)
	if r.Err != nil || slices.ContainsFunc(rest, r.Completes) {
		return
	}
	value, options := slices.Clone(w.Args), ""
	for _, word := range rest {
		switch text := word.Text; {
		case isWriteOption(text), timesOption.MatchString(text), strings.HasPrefix(text, sizePrefix):
			options += " " + text
		case options != "", likeOption.MatchString(text), words.Nearest(text, []string{waitWord, retryWord}) != "":
			return // more likely a mistake in an option
		default:
			value = append(value, text)
		}
	}
	if len(value) > 1 {
		w.Args = []string{strings.Join(value, " ")}
		r.Fail(rest[0], "one value. To put it in quotes, "+human.TypeMark+Typed(w)+options)
	}
}

// commonMistake is a common way to write something that the language writes differently. It only explains an error,
// and only if the corrected text parses, so a pattern may match too much.
type commonMistake struct {
	correct func(string) string
	cause   string // follows the corrected text
}

// slips are applied in order, each to the result of the one before.
var slips = sync.OnceValue(func() []commonMistake {
	replace := func(pattern, with string) func(string) string {
		re := regexp.MustCompile(pattern)
		return func(text string) string { return re.ReplaceAllString(text, with) }
	}
	const unit, number = `(ns|us|µs|ms|s|m|h)`, `(\d+(?:\.\d+)?)`
	const shortUnit, ascii, dots = "with the unit us, ms, s, m or h", "in ASCII characters", "with two dots for a range"
	return []commonMistake{
		{straightQuotes, "without smart quotes"},
		{width.Fold.String, ascii},
		{replace(`(^|\s)[–—]([a-z])`, "$1--$2"), ascii},
		{strings.NewReplacer("–", "-", "—", "-", "−", "-", "‑", "-", "…", "..", "≥", ">=", "≤", "<=", "≠", "!=", "×", "x", "→", ">").Replace, ascii},
		{strings.NewReplacer("===", "=", "!==", "!=", "=>", ">=", "=<", "<=", "<>", "!=").Replace, ""},
		{replace(`\b([1-9]\d{0,2})[,_'](\d{3})(?:[,_'](\d{3}))?\b`, "$1$2$3"), "with only digits"},
		{replace(`\b(\d+),(\d{1,2} ?[a-zA-Zµ%])`, "$1.$2"), "with a decimal point"},
		{replace(`(\d)\s+`+unit+`\b`, "$1$2"), "without a space before the unit"},
		{replace(`(?i)(\d)\s+([kmgt]i?b(?:its?|ytes?|ps)?)\b`, "$1$2"), "without a space before the unit"},
		{replace(`(\d)\s+%`, "$1%"), "without a space before the unit"},
		{replace(`(?i)(\d)\s*(us|usecs?|microseconds?)\b`, "${1}us"), shortUnit},
		{replace(`(?i)(\d)\s*(ms|msecs?|millis|milliseconds?)\b`, "${1}ms"), shortUnit},
		{replace(`(?i)(\d)\s*(s|secs?|seconds?)\b`, "${1}s"), shortUnit},
		{replace(`(?i)(\d)\s*(mins?|minutes?)\b`, "${1}m"), shortUnit},
		{replace(`(?i)(\d)\s*(h|hrs?|hours?)\b`, "${1}h"), shortUnit},
		{replace(`\b`+number+unit+`?\s*(?:-|~|to|\.{2,3})\s*(\d)`, "$1$2..$3"), dots},
		{replace(`\b`+number+`\.\.`+number+unit+`\b`, "$1$3..$2$3"), "with a unit at both ends"},
		{replace(`([A-Za-z])(?:\s*=\s*|:\s+)`, "$1="), "as NAME=VALUE without spaces"},
		{replace(`,\s+`, ","), "without a space after a comma"},
		{replace(`(\d)(?:([KMGTkg])|([KMGTkmgt])(?:b|BPS))(?:/s)?(\s|$)`, "$1$2${3}bit$4"), "if it means bits. For bytes, write the unit like MB"},
	}
})

func straightQuotes(text string) string {
	return strings.Map(func(r rune) rune {
		if plaintext.IsSmartQuote(r) {
			return '"'
		}
		return r
	}, text)
}

// shownMax is how much of the user's text a message repeats.
const shownMax = 60

// findSlip returns a message that says how to make a text valid, or "".
func findSlip(text string, valid func(string) bool) string {
	corrected, cause := text, ""
	for _, s := range slips() {
		next := s.correct(corrected)
		if next == corrected {
			continue
		}
		if corrected = next; cause == "" && s.cause != "" {
			cause = ", " + s.cause
		}
		if valid(corrected) {
			got, want := difference(strings.Fields(text), strings.Fields(corrected))
			return fmt.Sprintf("got %s: write %s%s", human.QuoteWord(got), human.Clip(want, shownMax), cause)
		}
	}
	return ""
}

// difference leaves out the words that both lists begin or end with, and the name of an option.
func difference(a, b []string) (got, want string) {
	for len(a) > 1 && len(b) > 1 && a[0] == b[0] && a[1] != "=" {
		a, b = a[1:], b[1:]
	}
	for len(a) > 1 && len(b) > 1 && a[len(a)-1] == b[len(b)-1] && a[len(a)-2] != "=" {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	got, want = strings.Join(a, " "), strings.Join(b, " ")
	if at := strings.Index(want, "=") + 1; len(b) == 1 && at > 2 && strings.HasPrefix(got, want[:at]) && strings.IndexAny(got[at:], " =") != 0 {
		return got[at:], want[at:]
	}
	return got, want
}

// explain replaces the message of a line's error if a slip has caused it.
func (s *scriptState) explain(line string, err error) error {
	e, ok := errors.AsType[*Error](err)
	if !ok || e.Problem != "" || s.recorded {
		return err
	}
	runes := []rune(line)
	from := len(string(runes[:min(max(e.Column-1, 0), len(runes))]))
	line = line[:commandEnd(line, from)]
	if e.Word == "" && strings.TrimSpace(line[from:]) != "" { // something is missing before an option
		return err
	}
	for range 4 { // a slip can begin a few words before the parser notices it
		from = strings.LastIndexAny(line[:from], " \t") + 1
		e.Problem = findSlip(line[from:], func(corrected string) bool {
			trial := *s
			_, err := trial.attempt(e.Line, line[:from]+corrected)
			return err == nil
		})
		if from = len(strings.TrimRight(line[:from], " \t")); e.Problem != "" || from == 0 {
			break
		}
	}
	return err
}

var quotedOrEnd = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|;|\s#`)

// commandEnd returns where the command at a position of a line ends, in bytes.
func commandEnd(line string, at int) int {
	for _, found := range quotedOrEnd.FindAllStringIndex(line, -1) {
		if found[0] >= at && line[found[0]] != '"' {
			return found[0]
		}
	}
	return len(line)
}
