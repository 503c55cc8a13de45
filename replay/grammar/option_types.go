package grammar

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/replay/cond/words"
)

// Limits of simulated delays. They are above 0, so that every operation is a visible instant.
const (
	delayMin = time.Microsecond
	delayMax = 10 * time.Second
)

// Values describes what an option accepts.
type Values struct {
	Unit  string   // stands for a value in the help, like DURATION
	Range string   // the allowed values, for the help and for errors
	Words []string // the values that are keywords

	closed  bool     // there are no other values
	samples []string // other values that the prompt offers
	letters string   // what all other values consist of: see words.Cursor.OfferFree
}

// valueSyntax reads and writes the values of a type.
type valueSyntax[T any] struct {
	Values
	parse  func(string) (T, bool)
	format func(T) string
}

// between describes numbers or durations from lo to hi.
func between(unit, lo, hi string) Values {
	return Values{Unit: unit, Range: lo + " to " + hi, samples: []string{lo, hi}, letters: words.Times}
}

// quantities describes sizes or rates. Their units have many spellings, so it gives examples.
func quantities(unit, lo, hi string, examples ...string) Values {
	v := between(unit, lo, hi)
	v.Range += ", like " + strings.Join(examples, " or ")
	v.samples, v.letters = append(v.samples, examples...), words.AnyText
	return v
}

// zeroAs writes the zero value as a word.
func zeroAs[T comparable](word string, s valueSyntax[T]) valueSyntax[T] {
	format := s.format
	s.format = func(value T) string {
		var zero T
		if value == zero {
			return word
		}
		return format(value)
	}
	return s
}

// orZero is zeroAs, and also accepts the word.
func orZero[T comparable](word string, s valueSyntax[T]) valueSyntax[T] {
	parse := s.parse
	s.Range += ", or " + word
	s.Words = []string{word}
	s.parse = func(text string) (zero T, ok bool) {
		if text == word {
			return zero, true
		}
		return parse(text)
	}
	return zeroAs(word, s)
}

func number(lo, hi int) valueSyntax[int] {
	parse := func(text string) (int, bool) {
		n, ok := words.ParseUint(words.Word{Text: text}, uint64(lo), uint64(hi))
		return int(n), ok
	}
	return valueSyntax[int]{between("N", strconv.Itoa(lo), strconv.Itoa(hi)), parse, strconv.Itoa}
}

var anyNumber = valueSyntax[uint64]{
	between("N", "0", "2^64-1"),
	func(text string) (uint64, bool) { return words.ParseUint(words.Word{Text: text}, 0, math.MaxUint64) },
	func(n uint64) string { return strconv.FormatUint(n, 10) },
}

// duration accepts durations of at least lo.
func duration(lo time.Duration) valueSyntax[time.Duration] {
	return valueSyntax[time.Duration]{
		between("DURATION", FormatDuration(lo), FormatDuration(DurationMax)),
		func(text string) (time.Duration, bool) { return parseDuration(text, lo, DurationMax) },
		FormatDuration,
	}
}

// delay accepts a range of durations.
func delay() valueSyntax[DelayRange] {
	v := between("LO..HI", FormatDuration(delayMin), FormatDuration(delayMax))
	v.Range += ", LO not above HI"
	return valueSyntax[DelayRange]{v, func(text string) (DelayRange, bool) { return parseRange(text, delayMin, delayMax) }, DelayRange.String}
}

// parseRange reads LO..HI or one duration. Both ends must be from lo to hi.
func parseRange(s string, lo, hi time.Duration) (DelayRange, bool) {
	low, high, isRange := strings.Cut(s, "..")
	if !isRange {
		high = low
	}
	from, ok := parseDuration(low, lo, hi)
	to, alsoOK := parseDuration(high, from, hi)
	return DelayRange{Lo: from, Hi: to}, ok && alsoOK
}

// toggle accepts two words.
func toggle(yes, no string) valueSyntax[bool] {
	return zeroAs(no, valueSyntax[bool]{
		Values{Unit: yes + "|" + no, Range: yes + " or " + no, Words: []string{yes, no}, closed: true},
		func(text string) (bool, bool) { return text == yes, text == yes || text == no },
		func(bool) string { return yes },
	})
}

var onOrOff = toggle("on", "off")

// verbatim accepts the valid texts as they are.
func verbatim(v Values, valid func(string) bool) valueSyntax[string] {
	return valueSyntax[string]{v, func(text string) (string, bool) { return text, valid(text) }, strings.Clone}
}

// level accepts a level of raft's log. Case does not matter.
func level() valueSyntax[string] {
	all := []string{"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "OFF"}
	parse := func(text string) (string, bool) {
		text = strings.ToUpper(text)
		return text, slices.Contains(all, text)
	}
	return valueSyntax[string]{Values{Unit: "LEVEL", Range: strings.Join(all, ", "), Words: all, closed: true}, parse, strings.Clone}
}
