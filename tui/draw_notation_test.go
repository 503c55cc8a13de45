package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// notations are raftscope's own short forms. A newcomer cannot read them, so they are not on the README's path.
var notations = map[string]*regexp.Regexp{
	"an operation's name":  regexp.MustCompile(`[a-z-]+#\d+`),
	"a term and an index":  regexp.MustCompile(`\b\d+/\d+\b`),
	"the sides of a cut":   regexp.MustCompile(`n\d ?[|>] ?n\d`),
	"a command's option":   regexp.MustCompile(`\b(by|with|count|for|until|wait|rate)=\S+`),
	"a fault as a command": regexp.MustCompile(`\b(crash n\d power|disk (n\d|all) (full|nosync)|(hold|fail|delay) (append|disk) n\d)|(?m:(^ +|◆ |")crash n\d)`),
	"an event":             regexp.MustCompile(`\bborn [a-z]+|\b[a-zA-Z-]+ > [a-zA-Z]+|\d\.\.\d`),
	"a timer's check":      regexp.MustCompile(`\bcheck \d`),
}

// Each of these may stand where it has a notation.
var (
	fraction   = regexp.MustCompile(`(?:majority|copies) \d/\d`)
	ruleLegend = regexp.MustCompile(`(─ |  )rule \d+: .*`)

	// A menu shows what to type for the selected choice, and then what that does.
	menuCommand = regexp.MustCompile(`(?m)^   [a-z].*\S(   | *\n   )([A-Z]|n\d).*|^── .*#\d+.*`)

	// The inspector has the name to type in a column, after the words for an operation.
	nameField = regexp.MustCompile(`\S  +[a-z-]+#\d+( |\n)|written by exec#\d+`)
)

// notationsOn returns the kinds of notation on a screen, each with an example.
func notationsOn(screen string, allowed ...*regexp.Regexp) map[string]string {
	for _, pattern := range append(allowed, fraction, ruleLegend) {
		screen = pattern.ReplaceAllString(screen, "")
	}

	found := map[string]string{}
	for kind, pattern := range notations {
		if example := pattern.FindString(screen); example != "" {
			found[kind] = example
		}
	}
	return found
}

// reader walks the README's path, and reads the screen after each key.
type reader struct {
	*cockpit
	t *testing.T
}

func (r reader) read(allowed ...*regexp.Regexp) {
	r.t.Helper()
	if found := notationsOn(r.screen(), allowed...); len(found) > 0 {
		r.t.Errorf("the screen has private notation: %q\n%s", found, r.screen())
	}
}

func (r reader) walk(keys ...string) {
	r.t.Helper()
	for _, key := range keys {
		r.keys(key)
		if r.dialog() != nil {
			r.read(menuCommand)
		} else {
			r.read()
		}
	}
}

func (r reader) steps(n int) {
	r.t.Helper()
	r.walk(slices.Repeat([]string{"s"}, n)...)
}

// browse opens and inspects the first rows of the tree.
func (r reader) browse(rows int) {
	r.t.Helper()
	for range rows {
		r.walk("down", "enter", "backspace")
		r.keys("i")
		r.read(nameField)
		r.keys("G")
		r.read(nameField)
		r.walk("esc")
	}
}

// search visits the first hits of a text.
func (r reader) search(texts ...string) {
	r.t.Helper()
	for _, text := range texts {
		r.keys("/", text, "enter")
		r.read()
		r.walk("n", "n", "n")
	}
	r.walk("esc", "end")
}

// outcome reads each row of the page of O.
func (r reader) outcome() {
	r.t.Helper()
	r.walk("O", "g")
	r.walk(slices.Repeat([]string{"down"}, 12)...)
}

// replay opens the run as a recording, and steps through the worst that has happened.
func (r reader) replay(w, h int) {
	r.t.Helper()
	again := reader{newCockpit(r.t, runSource(r.run()), w, h), r.t}
	again.read()
	again.walk("enter", "[", "[", "[", "]", "home", "e", "e", "e", "e", "end")
	again.outcome()
}

func TestReadmePathHasNoPrivateNotation(t *testing.T) {
	paths := map[string]func(r reader){
		"truncation": func(r reader) {
			r.walk("w", "enter")
			r.steps(3)
			r.walk("[", "]", "X", "enter")
			r.steps(12)
			r.walk("f", "f")
			r.shows("n1 cut off")
			r.walk("u", "U")
			r.browse(4)
			r.search("x", "truncation", "stored", "entries", "cut")
			r.walk("?", "esc")
		},
		"crash": func(r reader) {
			r.walk("w", "enter", "s", "s", "x", "c", "u", "x", "p", "x", "esc", "u")
			r.says(`undid "n1 is cut off from n2 and n3"`)
			r.command("crash n2 ; crash n3")
			r.walk("f")
			r.shows("n2 and n3 crash")
			r.search("crash")
		},
		"bad disk": func(r reader) {
			r.command("hold append n2 ; disk n3 full")
			r.walk("w", "enter")
			r.steps(8)
			r.walk("x", "esc")
			r.shows("n3's disk is full", "disk writes on n2 held")
			r.command("advance 100ms ; clear all")
			r.walk("f")
			r.search("held", "full")
		},
		"power cut": func(r reader) {
			r.command("disk all nosync")
			r.walk("w", "enter", "f", "w", "enter", "f")
			r.command("crash n2 power ; crash n3 power")
			r.walk("x", "!")
			r.shows("disks of all nodes do not sync")
			r.walk("u", "U")
			r.command("restart n1 ; restart n2 ; restart n3")
			r.walk("e", "e", "e", "e", "w", "enter", "f")
			r.search("power", "cache", "invariant")
		},
		"power cut under load": func(r reader) {
			r.command("client rate=200 ; disk all nosync ; advance 100ms ; crash all power for=1s")
			r.walk("L", "esc")
			r.shows("acknowledged writes were lost")
			if r.size.W >= 120 { // only there does the violation fit as well
				r.shows("entries 3 (term 2) to")
			}
			r.walk("e", "e", "e")
		},
	}

	for name, path := range paths {
		for _, size := range [][2]int{{120, 36}, {80, 24}} {
			t.Run(fmt.Sprint(name, " ", size[0]), func(t *testing.T) {
				tier.SlowIf(t, size[0] == 80 || name != "truncation")
				tier.SlowAfterFirst(t)
				t.Parallel()
				r := reader{liveCockpit(t, "cluster seed=7", size[0], size[1], "run until leader ; advance 200ms"), t}
				path(r)
				r.outcome()
				r.replay(size[0], size[1])
			})
		}
	}
}

// This is the control. The screens that keep the notation must show that each pattern finds it.
func TestNotationsAreFound(t *testing.T) {
	c := settled(t).keys("w", "enter", "s", "s")
	c.command("cut n1 | n2 n3 for=1s ; disk n2 full")
	c.keys("f", "K")
	screens := []string{c.screen(), c.keys("O").screen(), c.keys("esc", "5").screen()}
	c.command("filter kind:entry")
	screens = append(screens, c.screen(), "▉▉▌ check 0.14 s")

	found := notationsOn(strings.Join(screens, "\n"), menuCommand)
	for kind := range notations {
		if found[kind] == "" {
			t.Errorf("the pattern for %s finds nothing in:\n%s", kind, strings.Join(screens, "\n"))
		}
	}
}

func TestNamesToTypeShowFaultsAsCommands(t *testing.T) {
	c := settled(t).keys("w", "enter", "s", "s")
	c.command("crash n2 ; crash n3")
	c.keys("f").shows("n2 and n3 crash")
	c.keys("K").shows("crash n2, n3")
}

func TestRedoFollowsUndoInTheHelp(t *testing.T) {
	settled(t).keys("?", "tab").matches(`\n +u +undo the last command.*\n(?: {8,}\S.*\n)? +U +redo it`)
}
