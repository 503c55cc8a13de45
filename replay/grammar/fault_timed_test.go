package grammar

import (
	"errors"
	"strings"
	"testing"
)

func TestFormsOfUntil(t *testing.T) {
	parser := Parser{Nodes: []string{"n1", "n2", "n3"}, Kinds: kinds()}
	for typed, want := range map[string]string{
		"cut n1 | n2 until=commit-term>2":                "cut n1 | n2 until=commit-term > 2",
		"cut n1 > n2 until=commit n1 > 2 for=3s":         "cut n1 > n2 for=3s until=commit n1 > 2",
		"crash n1 for=3s until=(leader n2 or leader n3)": "crash n1 for=3s until=leader n2 or leader n3",
		`freeze n1 until="leader n2" for=1s`:             "freeze n1 for=1s until=leader n2",
		`hold append n1 until="text:\"a ; b\""`:          `hold append n1 until="text:\"a ; b\""`,
		"client rate=5 until= idle":                      "client rate=5 until=idle",
		"kill n1 until leader n2":                        "crash n1 until=leader n2",
		"cut n1 | n2 until leader n2":                    "cut n1 | n2 until=leader n2",
	} {
		all, err := parser.Line(1, typed)
		if err != nil || all[0].String() != want {
			t.Errorf("%s: got %v, %v, want %s", typed, all, err, want)
			continue
		}
		if again := Recorded(want); again == nil || again.String() != want || Lenient(want).String() != Plain(again).String() {
			t.Errorf("%s is read back as %v, and leniently as %v", want, again, Lenient(want))
		}
	}

	for typed, column := range map[string]int{
		"cut n1 | n2 until=":            19,
		"cut n1 | n2 until=leeder":      19,
		`cut n1 | n2 until="leader n7"`: 27,
		`cut n1 | n2 until="idle" now`:  26,
		"hold append#3 until=idle":      15,
		"truncate until=idle":           10,
	} {
		_, err := parser.Line(1, typed)
		if wrong, ok := errors.AsType[*Error](err); !ok || wrong.Column != column {
			t.Errorf("%s: got %v, want an error in column %d", typed, err, column)
		}
	}
}

// "cut n3" is only a short form, but it is valid. So the error is in what follows it.
func TestShortCutHasTheErrorOfItsEnding(t *testing.T) {
	parser := Parser{Nodes: []string{"n1", "n2", "n3"}, Kinds: kinds()}
	for ending, word := range map[string]string{
		"until=leadr n2": "leadr", "until=5s": "5s", "until=leader n9": "n9", "for=5x": "5x", "for=1s until=leadr": "leadr",
		`until="leader n9"`: "n9", "until=leader n2 or": "", "until=": "", "for=": `""`, "until leadr": "leadr",
	} {
		_, err := parser.Line(1, "crash n3 "+ending)
		want, _ := errors.AsType[*Error](err)
		expected, _, _ := strings.Cut(want.Expected, forExample)

		_, err = parser.Line(1, "cut n3 "+ending)
		if got, ok := errors.AsType[*Error](err); !ok || got.Word != word || !strings.HasPrefix(got.Expected, expected) {
			t.Errorf("%s: got %v, want an error like %v", ending, err, want)
		}
	}
}
