package oracle

import (
	"regexp"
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

func outcomeWithoutPair(s *scene) string { return s.findInNotableWrites(s.unnamedOfPair) }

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
