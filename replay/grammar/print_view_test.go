package grammar_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

const wholePlace = "tree truncate#212 --via exec#57 --list disk --of n2 --row n3:2/4 --node n1 --line 1.5s@2 --cursor 5 --pane inspector " +
	"--folds pages,append-rpc#80=0 --top 3 --range 1s-2m --whole --timers"

func TestPrintViewReadsEveryPartOfAPlace(t *testing.T) {
	line := "print view " + wholePlace + " --at 3.235327001s@0"
	all, err := grammar.ParseLine(1, line)
	if err != nil {
		t.Fatal(err)
	}

	c := all[0].(grammar.Print)
	want := grammar.Place{
		Page: grammar.PageTree, Subject: cond.Ref{Form: cond.ByID, Kind: "truncate", ID: 212}, Via: cond.Ref{Form: cond.ByID, Kind: "exec", ID: 57},
		List: "disk", Of: "n2", Row: cond.Ref{Form: cond.EntryAt, Kind: "entry", Node: "n3", Term: 2, Index: 4}, Node: "n1",
		Line: grammar.Instant{At: 1_500_000_000, IsCut: true, Events: 2}, Cursor: 5, Pane: grammar.PaneInspector,
		Folds: "pages,append-rpc#80=0", Top: 3, From: 1e9, To: 120e9, IsWhole: true, HasTimers: true,
	}
	if c.Place != want || *c.At != (grammar.Instant{At: 3_235_327_001, IsCut: true}) || c.String() != line {
		t.Errorf("got %#v at %v, which prints as %s", c.Place, c.At, c)
	}
}

func TestPrintViewSaysWhatIsWrong(t *testing.T) {
	for words, want := range map[string]string{
		"":                             "a page",
		"charts":                       "a page",
		"tree nothing#3":               "a kind of operation",
		"logs --node n12":              "n1",
		"logs --at soon":               "a time since the start",
		"logs --at -1s":                "a time since the start",
		"logs --at 1s@":                "a number of events",
		"list --list mine":             "a list",
		"time --range 2s-1s":           "a later one",
		"tree --folds exec#1":          "a fold",
		"tree --folds exec#1=many":     "a number of rows",
		"tree --row":                   "an operation",
		"tree --top 99999999999":       "a number of lines",
		"tree --folds " + tooManyFolds: "up to 64 folds",
	} {
		if _, err := grammar.ParseLine(1, "print view "+words); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.30s: got %v, want an error with %q", words, err, want)
		}
	}
}

var tooManyFolds = strings.Repeat("a,", grammar.FoldsMax) + "a"

func TestFoldsHaveOneSpelling(t *testing.T) {
	old, young := grammar.Fold{Row: cond.Ref{Form: cond.ByID, Kind: "exec", ID: 9}, Shown: 12}, grammar.Fold{Row: cond.Ref{Form: cond.ByID, Kind: "append", ID: 10}}
	folds := grammar.FoldsOf([]grammar.Fold{young, old}, []string{"pages", "attempts", "pages"})
	rows, parts := folds.Split()
	if folds != "attempts,pages,exec#9=12,append#10=0" || !reflect.DeepEqual(rows, []grammar.Fold{old, young}) || len(parts) != 2 {
		t.Errorf("got %q, which has %v and %v", folds, rows, parts)
	}
}

func TestStoredPlaceThatMakesNoSenseIsNone(t *testing.T) {
	for text, want := range map[string]string{
		wholePlace:                         wholePlace,
		"logs own-kind#4 --node server-a":  "logs own-kind#4 --node server-a",
		"charts":                           "",
		"logs --later 3":                   "",
		"logs ; crash n1":                  "",
		"logs\n# text":                     "",
		"tree --folds " + tooManyFolds:     "",
		"tree" + strings.Repeat(" ", 5000): "",
	} {
		stored, _ := json.Marshal(text)
		var p grammar.Place
		if err := json.Unmarshal(stored, &p); err != nil || p.String() != want {
			t.Errorf("%.40q: got %q and %v, want %q", text, p, err, want)
		}
	}
}

func FuzzPlace(f *testing.F) {
	f.Add(wholePlace)
	f.Add("messages entry n1:2/3 --line=0s@0 --row exec@last --folds append@n2@3=1")
	f.Fuzz(func(t *testing.T, text string) {
		var p grammar.Place
		if err := p.UnmarshalText([]byte(text)); err != nil {
			t.Fatal(err)
		}
		if again := p.Storable(); again != p {
			t.Errorf("%q is stored as %q, and comes back as %q", text, p, again)
		}
		if rows, parts := p.Folds.Split(); len(rows)+len(parts) > grammar.FoldsMax {
			t.Errorf("%q has %d folds", text, len(rows)+len(parts))
		}
	})
}
