package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/tui/internal/theme"
)

// This file has the user of TestDetours, who follows a path of the manual and presses one other key on the way.

// watchTimes are the words of a path for a user who lets real time pass.
var watchTimes = map[string]time.Duration{"blink": 100 * time.Millisecond, "watch": 500 * time.Millisecond}

// pressesMax is how often the user repeats a key before giving up. Under load, a write takes about 50 steps.
const pressesMax = 100

// repeatedKeys are the words of a path for a key that the user repeats until the screen shows something.
var repeatedKeys = map[string]struct {
	key   string
	until *regexp.Regexp
}{
	"s…answer":      {"s", regexp.MustCompile(`client +(ok|error)`)},
	"s…verdict":     {"s", verdictLine},
	"watch…verdict": {"watch", verdictLine},
	"s…disk":        {"s", regexp.MustCompile(`[└├] disk write`)},
	"j…disk":        {"j", regexp.MustCompile(`›.*[└├] disk write`)},
}

// verdictLine matches the end of a truncation, or its obstacle.
var verdictLine = regexp.MustCompile(`(?m)^ *(× .* removed entr|✓ .* survived)|● now +n\d has truncated|it removed entry|To end them, type`)

// detour is one extra key.
type detour struct {
	after    int // presses of the path
	key      string
	reaction int // the position among what reactionsTo returns
}

// follower is a user on a path.
type follower struct {
	*cockpit
	detour detour // without a key, there is none

	presses int        // of the path
	pressed []string   // all keys
	screens []string   // the first one, and that after each key
	offered [][]string // before each press and after the last, if there is no detour
	opener  string     // the key that has opened the dialog
	chosen  string     // the user's first choice in the menu of X
	lie     error      // the first false claim on a screen

	reactions int  // how many there are to the detour
	undid     bool // the detour has taken an action back, the screen has said so, and the user leaves it at that
}

// followPath starts raftscope, and presses the keys of a path.
func followPath(t *testing.T, p keyPath, d detour) *follower {
	if p.saves {
		t.Chdir(t.TempDir())
	}

	f := &follower{cockpit: plain(t), detour: d}
	f.read()
	f.follow(p.keys)
	f.maybeStray()
	f.detour.after = -1
	return f
}

// follow presses keys, without looking at what a detour has done.
func (f *follower) follow(keys string) {
	for word := range strings.FieldsSeq(keys) {
		repeated, isRepeated := repeatedKeys[word]
		if !isRepeated {
			isAnswered := f.maybeStray()
			if !isAnswered {
				f.tap(word)
			}
			continue
		}

		isDone := func() bool { return f.undid || repeated.until.MatchString(f.seen()) }
		for i := 0; i < pressesMax && !isDone(); i++ {
			f.maybeStray()
			if isDone() {
				break
			}

			before := f.seen()
			f.tap(repeated.key)
			if f.seen() == before {
				break
			}
		}
	}
}

// maybeStray takes the detour if it is due. It reports whether that has answered a dialog in place of the path's next key.
func (f *follower) maybeStray() (isAnswered bool) {
	position := f.presses
	f.presses++
	if f.detour.key == "" && !f.quit {
		f.offered = append(f.offered, f.footerKeys())
	}
	if f.detour.key == "" || position != f.detour.after {
		return false
	}

	before := f.glance()
	f.tap(f.detour.key)
	reactions := f.reactionsTo(before)
	f.reactions = len(reactions)
	for key := range strings.FieldsSeq(reactions[f.detour.reaction]) {
		f.tap(key)
	}

	for !before.inDialog && f.dialog() != nil && !f.quit { // enter has led to another question
		f.tap("esc")
	}
	f.undid = len(f.actions()) < before.actions && strings.Contains(f.seen(), "undid ")
	return before.inDialog && f.dialog() == nil
}

// glance has what a user cannot fail to notice.
type glance struct {
	inDialog, inPrompt, running bool
	actions                     int
}

func (f *follower) glance() glance {
	return glance{f.dialog() != nil, strings.Contains(f.seen(), "── command ─"), f.running(), len(f.actions())}
}

// reactionsTo returns the series of keys that a user may press after the detour's key, before the path continues.
func (f *follower) reactionsTo(before glance) []string {
	switch now := f.glance(); {
	case now.inDialog && !before.inDialog:
		return []string{"esc", "enter"}
	case now.inPrompt && !before.inPrompt: // in place of a menu
		return []string{"esc " + f.opener, "enter"}
	case !now.inDialog && before.inDialog && f.detour.key == "esc":
		return []string{f.opener}
	case now.running && !before.running && !before.inDialog:
		return []string{"", "watch space"}
	case now.actions < before.actions:
		return []string{"", "U"}
	}
	return []string{""}
}

// anyNode is the choice that leaves the node to the plan.
const anyNode = "the node"

var markedChoice = regexp.MustCompile(`(?s:truncate what\?.*)›.*?(set \w+ [\w-]+|n\d|` + anyNode + `)`)

// choiceBy returns the write or the node that a key chooses in the menu of X. It is empty for other keys and screens.
func (f *follower) choiceBy(key string) string {
	switch found := markedChoice.FindStringSubmatch(f.seen()); {
	case found == nil:
	case key == "enter" || key == ":":
		return found[1]
	case strings.Contains("123456789", key): // so many new entries
		return anyNode
	}
	return ""
}

// tap presses a key, and reads the next screen.
func (f *follower) tap(key string) {
	if f.quit || f.undid {
		return
	}

	f.pressed = append(f.pressed, key)
	if f.dialog() == nil {
		f.opener = key
	} else if f.chosen == "" {
		f.chosen = f.choiceBy(key)
	}

	if d, ok := watchTimes[key]; ok {
		end := f.clock.Now().Add(d)
		f.until(func() bool { return f.idle() || !f.clock.Now().Before(end) })
		f.settle()
	} else {
		f.key(key)
	}

	f.read()
}

// read keeps the screen, and checks its claims.
func (f *follower) read() {
	f.screens = append(f.screens, f.screen())
	if f.lie == nil {
		f.lie = f.falseClaim(f.seen())
	}
}

// seen returns the newest screen, without drawing it again.
func (f *follower) seen() string { return f.screens[len(f.screens)-1] }

// footerKeys returns the keys that the last row offers, and esc.
func (c *cockpit) footerKeys() []string {
	row := []rune(c.line(-1))
	for x := range row {
		if c.styleAt(x, c.size.H-1) != theme.Strong {
			row[x] = ' '
		}
	}
	for _, k := range c.offered() {
		if k.isDim { // users press these too
			copy(row[k.from:], []rune(k.key))
		}
	}

	examples := strings.NewReplacer("1-9", "1 9", "digit", "1", "letter", "c")
	keys := strings.Fields(examples.Replace(string(row)))
	isUnknown := func(key string) bool { return len(key) > 1 && !isKeyName(key) }
	if len(keys) == 0 || slices.ContainsFunc(keys, isUnknown) {
		c.t.Fatalf("the last row offers %q:\n%s", keys, c.screen())
	}

	if !slices.Contains(keys, "esc") {
		keys = append(keys, "esc")
	}
	return keys
}
