package oracle

import (
	"slices"
	"strings"
)

// The controls decide which faults a screen must name. Suppose that both followers crash, the leader freezes, and the write is lost:
//
//   - Without any fault, it succeeds. So it is harmed, and at least one fault must be named. This covers two faults that are each enough.
//   - Without the crashes, it is applied. So the crashes decide, and must be named. The same test applies to the freeze.

func differsInKind(a, b Result) bool { return a.Fate != b.Fate || a.Answer != b.Answer }

// differs also counts a time that needs a reason. Any fault changes the random draws, and these alone can add a third to a control's time.
func (s *scene) differs(a, b Result) bool {
	faster := min(a.Took, b.Took)
	return differsInKind(a, b) || s.trial.IsSlow(max(a.Took, b.Took), faster+faster/3)
}

// departs reports whether a write differs from a control, both now and in the end. A difference that passes needs no cause.
func (s *scene) departs(w *write, from Control, differ func(a, b Result) bool) bool {
	last := len(from) - 1
	return differ(w.Result, from[s.look][w.number]) && differ(s.end.writes[w.number].Result, from[last][w.number])
}

// isWorse does not count a gain in speed.
func (s *scene) isWorse(a, b Result) bool {
	return differsInKind(a, b) || s.differs(a, b) && a.Took > b.Took
}

func (s *scene) isHarmed(w *write) bool {
	if len(s.skipsSyncs) > 0 {
		return s.departs(w, s.trial.Clean, s.isWorse)
	}
	return s.departs(w, s.trial.Clean, s.differs)
}

// decides reports whether a harmed write has another fate or answer without one fault of a pair.
func (s *scene) decides(f Fault, w *write) bool {
	return f.Without != nil && s.isHarmed(w) && s.departs(w, f.Without, differsInKind)
}

// isHarmless reports whether the faults left all data intact, and changed no write's time by more than a tenth.
// Between that and harm, a screen may name a fault or not.
func (s *scene) isHarmless() bool {
	clean := s.trial.Clean[len(s.trial.Clean)-1]
	for i, w := range s.end.writes {
		if differsInKind(w.Result, clean[i]) || (w.Took-clean[i].Took).Abs() > clean[i].Took/10 || len(w.forgotten) > 0 {
			return false
		}
	}
	return len(s.wrongData) == 0
}

// unnamedCause returns the faults if they harmed a write, and a text names none of them.
func (s *scene) unnamedCause(text string, w *write) string {
	if !s.isHarmed(w) {
		return ""
	}

	var lines []string
	for _, f := range s.trial.Faults {
		if names(text, f.Line) {
			return ""
		}
		lines = append(lines, f.Line)
	}
	return strings.Join(lines, ", or ")
}

// unnamedOfPair returns one of some faults that decides about a write, and that a text does not name.
func (s *scene) unnamedOfPair(text string, w *write, faults []Fault) string {
	for _, f := range faults {
		if s.decides(f, w) && !s.end.onlyShifts(f.Line, w) && !names(text, f.Line) {
			return f.Line
		}
	}
	return ""
}

// shifts returns the faults that decide, but are exempt.
func (s *scene) shifts() (lines []string) {
	for _, f := range s.trial.Faults {
		if slices.ContainsFunc(s.writes, func(w *write) bool { return s.decides(f, w) && s.onlyShifts(f.Line, w) }) {
			lines = append(lines, f.Line)
		}
	}
	return lines
}

// plan returns the commands of an injected truncation.
func (t *truth) plan() []string {
	for _, command := range t.commands {
		if plan, ok := strings.CutPrefix(command, "note plan: "); ok {
			return strings.Split(plan, " ; ")
		}
	}
	return nil
}
