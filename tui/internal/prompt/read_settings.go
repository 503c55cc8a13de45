package prompt

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

// Pace is the speed of a run. At most one field is set. With none, the run is as fast as possible.
type Pace struct {
	PerSecond int     // steps per second of real time, up to PaceMax
	Factor    float64 // of real time, from FactorMin to PaceMax
}

// FactorMin is the slowest motion. The header's microseconds still change in every frame.
const FactorMin = 0.0001

// PaceMax is the fastest pace with a number. Screens cannot show more.
const PaceMax = 1000

// FormatFactor returns a factor of real time as you would type it: 0.01x.
func FormatFactor(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) + "x" }

// ReadPace reads N | FACTORx | max.
func ReadPace(r *grammar.Reader) Pace {
	const maxWord = "max"
	w := r.Peek()
	r.Offer(w, words.Choice{Text: "1x", Doc: "real time"}, words.Choice{Text: "0.01x", Doc: "slow motion"}, words.Choice{Text: "10x", Doc: "fast forward"})
	if r.Word(maxWord, "as fast as possible") {
		return Pace{}
	}
	r.OfferFree(w, words.Decimals)
	if n, ok := words.ParseUint(w, 1, PaceMax); ok {
		r.Take()
		return Pace{PerSecond: int(n)}
	}
	number, isFactor := strings.CutSuffix(w.Text, "x")
	factor, err := strconv.ParseFloat(number, 64)
	if !isFactor || w.Quoted || err != nil || strings.Trim(number, words.Decimals) != "" || factor < FactorMin || factor > PaceMax {
		r.Fail(w, fmt.Sprintf("1 to %d steps per second, %s to %s of real time, or %s", PaceMax, FormatFactor(FactorMin), FormatFactor(PaceMax), maxWord))
	}
	r.Take()
	return Pace{Factor: factor}
}

// ThemeName is the name of a theme.
type ThemeName string

var themes = []words.Choice{
	{Text: "auto", Doc: "dark or light, depending on the terminal's background"},
	{Text: "dark", Doc: "for a dark background"},
	{Text: "light", Doc: "for a light background"},
	{Text: "none", Doc: "without colors"},
}

// ReadTheme reads the name of a theme.
func ReadTheme(r *grammar.Reader) ThemeName { return ThemeName(r.Choose("", themes)) }

// LabelSetting says that the tree has labels like append#94, instead of words.
type LabelSetting bool

// ReadLabels reads words | names.
func ReadLabels(r *grammar.Reader) LabelSetting {
	return r.Choose("", []words.Choice{
		{Text: "words", Doc: "what each operation does"},
		{Text: "names", Doc: "the names to type, like append#94"},
	}) == "names"
}

// Views lists the views in the order of their numbers, from 1.
func Views() []words.Choice {
	return []words.Choice{
		{Text: "tree", Doc: "the state machines of a request, an election or a truncation, and their time"},
		{Text: "logs", Doc: "the logs of all nodes, entry by entry"},
		{Text: "messages", Doc: "the messages between the nodes"},
		{Text: "time", Doc: "where the time of the writes went"},
		{Text: "events", Doc: "the list of all events"},
		{Text: "source", Doc: "raft's source, stacks and variables"},
	}
}

// ReadView reads the name or the number of a view, and returns the number.
func ReadView(r *grammar.Reader) int {
	r.OfferFree(r.Peek(), words.Digits)
	if n, ok := words.ParseUint(r.Peek(), 1, uint64(len(Views()))); ok {
		r.Take()
		return int(n)
	}
	known := Views()
	return 1 + slices.Index(words.Texts(known), r.Choose("the name or number of a view: ", known))
}
