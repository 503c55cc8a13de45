package grammar

import (
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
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
