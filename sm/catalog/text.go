package catalog

import (
	"strconv"
	"strings"
)

// wordingTable has the texts of one type, by form. A hole like {term} stands for a field of values.
// The first wording of a form is the usual one. Form 0 has none: it stands for any other text.
//
// Wordings are file format. They are in recordings, and they are part of a run's digest. Never
// change or remove one. To say something else to people, change the code that reads it.
type wordingTable [][]string

// holeValues are what the holes of a wording stand for. A wording has at most one {text}.
type holeValues struct {
	index, first, last, term, asked, n uint64
	text                               string
}

// number returns the field of a hole, or nil for {text}.
func (v *holeValues) number(hole string) *uint64 {
	switch hole {
	case "index":
		return &v.index
	case "first":
		return &v.first
	case "last":
		return &v.last
	case "term":
		return &v.term
	case "asked":
		return &v.asked
	case "n":
		return &v.n
	}
	return nil
}

// format returns the usual wording of a form, with its holes filled.
func (w wordingTable) format(form uint8, v holeValues) string {
	if form == 0 || int(form) >= len(w) {
		return v.text
	}
	return v.fill(w[form][0])
}

// parse returns the first form with a wording that fits the whole text. It does not allocate.
func (w wordingTable) parse(text string) (form uint8, v holeValues) {
	for form, all := range w {
		for _, wording := range all {
			if v, ok := scan(wording, text); ok {
				return uint8(form), v
			}
		}
	}
	return 0, holeValues{text: text}
}

// nextHole splits a wording at its first hole, which is "" if there is none.
func nextHole(wording string) (before, hole, after string) {
	before, after, _ = strings.Cut(wording, "{")
	hole, after, _ = strings.Cut(after, "}")
	return before, hole, after
}

func (v holeValues) fill(wording string) string {
	if !strings.Contains(wording, "{") {
		return wording
	}
	b := make([]byte, 0, 256) // on the stack, so the result is the only allocation
	for wording != "" {
		var before, hole string
		before, hole, wording = nextHole(wording)
		b = append(b, before...)
		if n := v.number(hole); n != nil {
			b = strconv.AppendUint(b, *n, 10)
		} else if hole != "" {
			b = append(b, v.text...)
		}
	}
	return string(b)
}

// scan is the reverse of fill. {text} takes as much as it can, since names and errors can contain anything.
func scan(wording, text string) (v holeValues, ok bool) {
	if wording[0] != '{' && !strings.HasPrefix(text, wording[:1]) { // most wordings end here, cheaply
		return holeValues{}, false
	}
	for wording != "" {
		var before, hole string
		before, hole, wording = nextHole(wording)
		if text, ok = strings.CutPrefix(text, before); !ok {
			return holeValues{}, false
		}
		if n := v.number(hole); n != nil {
			rest := strings.TrimLeft(text, "0123456789")
			if rest == text { // ParseUint would allocate an error
				return holeValues{}, false
			}
			var err error
			*n, err = strconv.ParseUint(text[:len(text)-len(rest)], 10, 64)
			text, ok = rest, err == nil
		} else if hole != "" {
			next, _, _ := nextHole(wording)
			end := strings.LastIndex(text, next)
			if ok = end >= 0; ok {
				v.text, text = text[:end], text[end:]
			}
		}
		if !ok {
			return holeValues{}, false
		}
	}
	return v, text == ""
}
