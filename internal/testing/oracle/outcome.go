package oracle

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

// outcomeChecks apply to the sentences of O. Its list has every command, so it names no cause.
var outcomeChecks = []check{
	{"outcome: wrong fate", outcomeWrongFate},
	{"outcome: cause not named", outcomeWithoutCause},
	{"outcome: fault of a pair not named", outcomeWithoutPair},
	{"outcome: harmless fault blamed", outcomeBlamesHarmless},
	{"outcome: wrong data not said", outcomeWithoutWrongData},
}

// slowWrite is the time from which the outcome must explain a write that succeeded.
const slowWrite = 40 * time.Millisecond

func outcomeWrongFate(s *scene) string { return falseFate(s.Prose, s.writes...) }

func outcomeWithoutCause(s *scene) string { return s.findInNotableWrites(s.unnamedCause) }

// The outcome dates a failed write by its error, and quotes nothing that is later. Only view 1 names what then decides the fate.
func outcomeWithoutPair(s *scene) string {
	return s.findInNotableWrites(func(text string, w *write) string {
		inTime := slices.DeleteFunc(slices.Clone(s.trial.Faults), func(f Fault) bool { return s.followsError(f, w) })
		return s.unnamedOfPair(text, w, inTime)
	})
}

func (s *scene) followsError(f Fault, w *write) bool {
	first, _, _ := strings.Cut(f.Line, " ; ")
	given := slices.IndexFunc(s.trial.Events, func(e Event) bool { return e.Type == "command" && e.Text == first })
	hasFailed := w.Answer != "" && w.Answer != answerOK
	return hasFailed && given >= 0 && s.trial.Events[given].At > w.call.At+w.Took
}

func (s *scene) findInNotableWrites(find func(text string, w *write) string) string {
	for _, w := range s.writes {
		if w.Answer == answerOK && w.Took < slowWrite {
			continue
		}
		if detail := find(s.Prose, w); detail != "" {
			return detail
		}
	}
	return ""
}

var blamedTime = regexp.MustCompile(`took [\d.]+ \S?s, after`)

func outcomeBlamesHarmless(s *scene) string {
	if !s.isHarmless() {
		return ""
	}
	return blamedTime.FindString(s.Prose)
}

func outcomeWithoutWrongData(s *scene) string { return s.unnamedWrongData(s.Prose) }
