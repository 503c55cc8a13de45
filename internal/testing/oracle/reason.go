package oracle

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

// Each sentence of a reason must have a known form, and an event must prove it for each of its nodes. For example:
//
//	n1 and n3 crashed while writing entry 3
//
// The form "NODES crashed" needs a crash of n1, and one of n3. The part "writing" needs a copy that ends with that crash, and the
// part "index" must be that of the write. The files reason_*.go have the forms.

// reasonChecks apply to a write that is the subject.
var reasonChecks = []check{
	{"reason has an unknown form", unknownForm},
	{"reason has no proof", unprovenSentence},
	{"fault after the harm", faultAfterHarm},
}

// form is a kind of sentence.
type form struct {
	words  *regexp.Regexp
	proves proof
}

// proof reports whether the event of a claim proves it.
type proof func(*scene, claim) bool

// claim is what a sentence says about one of its nodes, with an event that may prove it.
type claim struct {
	node  string
	parts map[string]string // the named groups of its form that are not empty

	Event
	position int
}

const someNodes = `n\d(?:(?:, | and )n\d)*`

var placeholders = strings.NewReplacer(
	"NODES", `(?P<nodes>all nodes|`+someNodes+`)`,
	"NODE", `(?P<nodes>n\d)`,
	"GROUP", `(?P<group>`+someNodes+`)`,
	"PEER", `(?P<peer>n\d)`,
	"OWNERS", `n\d's(?:(?:, | and )n\d's)*`,
	"ENTRY", `entry (?P<index>\d+)`,
	"TIME", `(?P<time>[\d.]+ \S?s)`,
	"WAS", `(?:was|were)`,
)

func formOf(words string, proves proof) form {
	return form{regexp.MustCompile("^" + placeholders.Replace(words) + "$"), proves}
}

// partsOf returns nil if a text has another form.
func (f form) partsOf(text string) map[string]string {
	found := f.words.FindStringSubmatch(text)
	if found == nil {
		return nil
	}

	parts := map[string]string{}
	for i, name := range f.words.SubexpNames() {
		if name != "" && found[i] != "" {
			parts[name] = found[i]
		}
	}
	return parts
}

// partProofs has those of the parts that several forms share.
var partProofs = map[string]proof{
	"index":   func(s *scene, c claim) bool { return number(c.parts["index"]) == indexOf(s.write.position) },
	"writing": provesWriting,
	"because": provesStepDownCause,
	"unheard": provesLostAnswers,
	"wrong":   func(s *scene, c claim) bool { return s.wrongData[c.node] },
}

// reading is a sentence with its form.
type reading struct {
	text    string
	parts   map[string]string // nil if its form is unknown
	proves  proof
	isFault bool
}

func readSentence(text string) reading {
	for i, f := range slices.Concat(faultForms, leadershipForms, copyForms) {
		if parts := f.partsOf(text); parts != nil {
			return reading{text, parts, f.proves, i < len(faultForms)}
		}
	}
	return reading{text: text}
}

// reason returns the sentences of the look's reasons, and all others above the tree that do not belong to the headline.
func (s *scene) reason() (all []reading) {
	look := s.trial.Looks[s.look]
	headline := sentences(oneLine(look.Headline) + " ")
	texts := slices.DeleteFunc(sentences(s.lead+" "), func(shown string) bool {
		shown = strings.TrimSuffix(shown, "… ") // a narrow screen only has the beginning
		return slices.ContainsFunc(headline, func(whole string) bool { return strings.HasPrefix(whole, shown) })
	})
	for _, reason := range look.Reasons {
		texts = append(texts, sentences(reason+" ")...)
	}

	slices.Sort(texts)
	for _, text := range slices.Compact(texts) {
		if strings.TrimSpace(text) != "" {
			all = append(all, readSentence(text))
		}
	}
	return all
}

// provenAt returns the time by which events have proved a sentence for all of its nodes.
func (s *scene) provenAt(r reading) (at time.Duration, ok bool) {
	subjects := nodeName.FindAllString(r.parts["nodes"], -1)
	if len(slices.Compact(slices.Sorted(slices.Values(subjects)))) < len(subjects) {
		return 0, false
	}

	switch r.parts["nodes"] {
	case "":
		subjects = []string{s.write.call.Node}
	case "all nodes":
		subjects = []string{"all"}
	}

	for _, node := range subjects {
		first := s.firstProof(r, node)
		if first < 0 {
			return 0, false
		}
		at = max(at, s.events[first].At)
	}
	return at, true
}

// firstProof returns the position of the first event that proves a sentence for one node, or -1.
func (s *scene) firstProof(r reading, node string) int {
	for position, e := range s.events {
		c := claim{node, r.parts, e, position}
		if r.proves(s, c) && s.provesParts(c) {
			return position
		}
	}
	return -1
}

func (s *scene) provesParts(c claim) bool {
	for name := range c.parts {
		if proves, ok := partProofs[name]; ok && !proves(s, c) {
			return false
		}
	}
	return true
}

func unknownForm(s *scene) string {
	for _, r := range s.reason() {
		if r.parts == nil {
			return r.text
		}
	}
	return ""
}

func unprovenSentence(s *scene) string {
	for _, r := range s.reason() {
		if r.parts == nil {
			continue
		}
		if _, ok := s.provenAt(r); !ok {
			return r.text
		}
	}
	return ""
}

// A power cut that makes a node forget something is a harm by itself.
func faultAfterHarm(s *scene) string {
	if s.write.Answer == "" || s.write.Fate == undecided {
		return ""
	}

	harm := s.lastHarm()
	for _, r := range s.reason() {
		if !r.isFault || r.parts["forgot"] != "" {
			continue
		}
		if at, _ := s.provenAt(r); at > harm {
			return r.text
		}
	}
	return ""
}

// lastHarm returns when the write had its answer and its fate, or else the later time of a mishap of one of its copies.
func (s *scene) lastHarm() time.Duration {
	w := s.write
	last := w.call.At + w.Took
	if decision := s.decision(); decision < len(s.events) {
		last = max(last, s.events[decision].At)
	}
	for _, at := range w.forgotten {
		last = max(last, w.call.At+at)
	}

	for _, e := range s.events {
		isCopy := w.isCopy(s.byName[e.Machine])
		spoilsCopy := isCopy && (e.Key == "fault" || e.To == "committed" && w.hasRival)
		stopsRemoval := e.Kind == "truncate" && (e.Key == "fault" || e.Type == "failed" || e.Type == "abandoned")
		if spoilsCopy || stopsRemoval {
			last = max(last, e.At)
		}
	}
	return last
}

// decision returns the position of the first commit of a rival, or else of the write's entry. Without one, it is after all events.
func (s *scene) decision() int {
	for position, e := range s.events {
		entry := s.byName[e.Machine]
		if e.Kind != "entry" || e.To != "committed" || entry == nil {
			continue
		}

		isOwn := s.write.isCopy(entry)
		if isOwn && !s.write.hasRival || !isOwn && excludes(entry.Subject, s.write.position) {
			return position
		}
	}
	return len(s.events)
}

// isMove reports whether the claim's node enters a role, or ends its life, with the claim's event.
func (c claim) isMove(to string) bool { return c.Kind == "node" && c.Node == c.node && c.To == to }

// inSameInstant reports whether the claim's node has some event at the time of the claim's.
func (s *scene) inSameInstant(c claim, such func(Event) bool) bool {
	return slices.ContainsFunc(s.events, func(e Event) bool { return e.At == c.At && e.Node == c.node && such(e) })
}

// isAbout reports whether a time on a screen, like "1.20 s", is a duration apart from rounding.
func isAbout(shown string, want time.Duration) bool {
	got, err := time.ParseDuration(strings.ReplaceAll(shown, " ", ""))
	return err == nil && (got-want).Abs() <= want/100
}
