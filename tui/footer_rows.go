package tui

import (
	"cmp"
	"slices"
	"strings"
)

// keyRow has the steady keys of the last row, for one kind of run. Only the width decides which of them it shows.
type keyRow struct {
	// choices are lists of keys, from the narrowest to the widest. The screen gets the widest one that leaves room for the last place.
	choices []string
	words   map[string]string // in place of keyBinding.short
	widths  map[string]int    // in columns, of the keys whose words can get longer
	last    int               // the columns that the last place needs, if that is more than usual
}

// The places of the keys that have other words at some moments.
const (
	spaceWidth = len("space stop")
	holdWidth  = len("H release")
)

var (
	clusterRow = keyRow{
		choices: []string{
			"w s f x",
			"w s f [ x",
			"w s f [ x X",
			"w s f [ space x X",
			"w s f [ space x X u",
			"w s f [ ] space x X u",
			"w s f [ ] space x X H u",
			"w s f [ ] space x X H u i",
			"w s f [ ] space x X H u i L",
			"w s f [ ] space x X H u i L tab :",
		},
		widths: map[string]int{"space": spaceWidth, "H": holdWidth},
	}

	wallRow = keyRow{
		choices: []string{
			"w x L [",
			"w x X L [ ]",
			"w x X L [ ] space s f",
			"w x X L [ ] space s f H",
			"w x X L [ ] space s f H i /",
			"w x X L [ ] space s f H i / tab :",
		},
		words:  map[string]string{"space": "play"},
		widths: map[string]int{"H": holdWidth},
	}

	recordingRow = keyRow{
		choices: []string{
			"s [ space R",
			"s f [ ] space R",
			"s f [ ] space R /",
			"s f [ ] space R / O",
			"s f [ ] space R / O H",
			"s f [ ] space R / e O x H",
			"s f [ ] space R / e O x X H i",
			"s f [ ] space R / e O w x X H i tab",
		},
		words:  map[string]string{"space": "play"},
		widths: map[string]int{"H": holdWidth},
	}

	// joinedRow is for the recordings of real servers, in which the user cannot act.
	joinedRow = keyRow{
		choices: []string{
			"s [ space R",
			"s f [ ] space R",
			"s f [ ] space R c",
			"s f [ ] space R c / O",
			"s f [ ] space R c / e O",
			"s f [ ] space R c / e O i tab",
		},
		words: recordingRow.words,
	}

	recapRow = keyRow{
		choices: []string{"enter R space", "enter R space /", "enter R space / z", "enter R space / z p", "enter R space / z p q"},
		widths:  map[string]int{"z": len("z " + wholeRunWords)},
		words:   map[string]string{"enter": "go there", "R": "play it", "space": "play all", "p": "lists"},
	}

	scenarioRow = keyRow{
		choices: []string{
			"space s [",
			"space s [ w x",
			"space s f [ w x",
			"space s f [ ] {} w x",
			"space s f [ ] {} w x H",
			"space s f [ ] {} w x X H u i",
			"space s f [ ] {} w x X H u i tab :",
		},
		words:  map[string]string{"space": "continue"},
		widths: map[string]int{"H": holdWidth},
	}

	notesRow = keyRow{
		choices: []string{"space {} P", "space {} s [ P", "space {} s f [ ] P", "space {} s f [ ] x i tab P"},
		words:   map[string]string{"space": "continue", "P": "leave"},
	}

	lessonRow = keyRow{
		choices: []string{
			"space r q",
			"space w x r q",
			"space s w x r W q",
			"space s {} w x u r W q",
			"space s f [ ] {} w x u r tab W q",
		},
		words: map[string]string{"space": "continue"},
		last:  len(":solution give up"),
	}

	// questionRow is for a question that has the cursor. It offers no key that would change the cluster before the answer.
	questionRow = keyRow{
		choices: []string{"tab q", "tab r q", "tab W r q", "tab W {} r q"},
		words:   map[string]string{"tab": "look around"},
		last:    len("0-9 type a number"),
	}

	bugRow = keyRow{
		choices: []string{"s a space", "s a 6 space", "s a 6 space [ ]", "s a 6 space [ ] x w q", "s a 6 space f [ ] x w u i q"},
		words:   map[string]string{"space": "continue"},
	}

	logsRow = keyRow{
		choices: []string{"[ ] e", "[ ] e 2 q", "[ ] e 2 / q", "[ ] e 2 / tab q", "[ ] e 2 / t tab q", "[ ] space e 2 / t tab q"},
		words:   map[string]string{"e": "next change", "2": "files", "t": "go to", "tab": "servers", "space": "play"},
		last:    len("enter lines around it"),
	}

	filesRow = keyRow{
		choices: []string{"R / q", "R space / q", "R space / 1 q", "R space / 1 esc q", "R space / 1 tab esc q"},
		words: map[string]string{
			"R": "recover", "space": "start copies", "1": "story", "tab": "next part", "esc": "back",
		},
		widths: map[string]int{"esc": len("esc end search")},
		last:   len("enter keep server"),
	}
)

// The live view has no subject to finish. The pace and the load take the places of keys that are as wide, so no other key moves.
var (
	liveClusterRow   = clusterRow.with("+-", "f").with("L", "]").with("L", "[")
	liveRecordingRow = recordingRow.with("+-", "f")
	liveJoinedRow    = joinedRow.with("+-", "f")
)

// with returns a row in which a key takes the place of an old one, at each width that lacks it.
func (r keyRow) with(name, old string) keyRow {
	r.choices = slices.Clone(r.choices)
	for i, choice := range r.choices {
		names := strings.Fields(choice)
		if at := slices.Index(names, old); at >= 0 && !slices.Contains(names, name) {
			names[at] = name
			r.choices[i] = strings.Join(names, " ")
		}
	}
	return r
}

// turnPage stands for two keys. A row calls it {}.
var turnPage = keyHint{"{ }", "slides"}

// place returns the columns of the steady keys, and the column at which the last place begins. It leaves out the keys in lacks.
func (r *keyRow) place(spans []keySpan, room rowRoom, lacks string) (_ []keySpan, last int) {
	for i := len(r.choices) - 1; ; i-- {
		spans, last = r.placeAll(spans[:0], r.choices[i], room.gap, lacks)
		if i == 0 || last+max(r.last, room.last) <= room.end {
			return spans, last
		}
	}
}

func (r *keyRow) placeAll(spans []keySpan, names string, gap int, lacks string) (_ []keySpan, next int) {
	x := 1
	for name := range strings.SplitSeq(names, " ") {
		if hasWord(lacks, name) {
			continue
		}

		h := r.hintFor(name)
		width := cmp.Or(r.widths[name], hintWidth(h))
		spans = append(spans, keySpan{keyHint: h, from: x, to: x + width})
		x += width + gap
	}
	return spans, x
}

func (r *keyRow) hintFor(name string) keyHint {
	switch name {
	case "{}":
		return turnPage
	case "+-":
		return paceKeys
	}
	if words, ok := r.words[name]; ok {
		return keyHint{name, words}
	}
	return hintFor(name)
}

// rowRoom is how the last row uses a screen's width.
type rowRoom struct {
	end  int // the column before which the last place ends
	gap  int // between two keys
	last int // the least width of the last place
}

// wideLast is the least width of the last place on a wide screen, where its longest hints fit.
const wideLast = 24

// roomFor returns the room for keys that end before a column.
func roomFor(width, end int) rowRoom {
	switch {
	case width >= 160:
		return rowRoom{end: end, gap: 3, last: wideLast}
	case width >= 120:
		return rowRoom{end: end, gap: 2, last: len("backspace live")}
	}
	return rowRoom{end: end, gap: 2, last: len("backspace up")}
}
