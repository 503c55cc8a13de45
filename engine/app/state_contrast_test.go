package app

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

func TestContrast(t *testing.T) {
	type state struct {
		Items       []int
		first, last int
	}
	xs, umlauts := strings.Repeat("x", 200), strings.Repeat("ä", 100)
	for want, pair := range map[string][2]any{
		"first is 3 here, but 0 there (also last: 4 vs. 0)":       {state{nil, 3, 4}, state{}},
		"Items[19]: 1 vs. missing, last: 4 vs. 0, and 89 more)":   {state{slices.Repeat([]int{1}, 100), 0, 4}, state{}},
		`(164 bytes)…"` + xs[:36] + `due=1` + xs[:39] + `"… here`: {xs + "due=1" + xs, xs + "due=2" + xs},
		`xb" there`:                           {[]byte(xs + "a"), []byte(xs + "b")},
		`…"ää`:                                {umlauts + "xa", umlauts + "xb"},
		`but error (16`:                       {errors.New(xs + "a"), errors.New(xs + "b")},
		`"… here, but "` + xs[:5] + `" there`: {xs, xs[:5]},
	} {
		if got := Contrast(Flatten(pair[0]), "here", Flatten(pair[1]), "there"); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s in it", got, want)
		}
	}
	if got := ContrastAnswers(Flatten(xs+"a"), "here", Flatten(xs+"b"), "there"); !strings.Contains(got, `xa" here`) {
		t.Errorf("got %s, want the end of the answer", got)
	}
}
