package tui

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// steadyColumns returns the keys of the last row with their columns, without the one in the last place.
func (c *cockpit) steadyColumns(count int) (all []string) {
	keys := c.offered()
	for _, k := range append(keys[:count:count], keys[len(keys)-1]) {
		all = append(all, fmt.Sprint(k.key, "@", k.from))
	}
	return all
}

func TestFooterKeysKeepTheirColumns(t *testing.T) {
	const (
		live   = "w enter s s j H H k X enter s s s [ [ ] end j enter backspace s s f f j j enter tab tab i i 2 3 4 5 1 space space u"
		replay = "s s [ [ j enter backspace f R space home s end 2 3 4 5 1"
	)
	for _, one := range []struct {
		width        int
		keys, steady string
	}{
		{60, live, "w s f x"},
		{80, live, "w s f [ x X"},
		{120, live, "w s f [ ] space x X H u"},
		{200, live, "w s f [ ] space x X H u i L tab :"},
		{60, replay, "s [ space R"},
		{120, replay, "s f [ ] space R / O H"},
	} {
		t.Run(fmt.Sprint(one.width, " ", one.steady), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			var c *cockpit
			if one.keys == live {
				c = seven(t, one.width, 30).types("advance 100ms")
			} else {
				c = replayCockpit(t, recordedTruncation(t), one.width, 30).keys("g", "enter")
			}

			names := strings.Fields(one.steady)
			want := c.steadyColumns(len(names))
			for i, name := range names {
				if !strings.HasPrefix(want[i], name+"@") {
					t.Fatalf("the row begins with %v, want %v", want, names)
				}
			}

			for key := range strings.FieldsSeq(one.keys) {
				c.key(key)
				if c.dialog() != nil {
					continue
				}
				if got := c.steadyColumns(len(names)); !slices.Equal(got, want) || len(c.offered()) > len(names)+2 {
					t.Fatalf("after %s, the keys are %v, want %v and one more:\n%s", key, got, want, c.screen())
				}
				c.hasDistinctWords()
			}
		})
	}
}

// hasDistinctWords checks that the keys of the last row neither share their words nor touch each other.
func (c *cockpit) hasDistinctWords() {
	c.t.Helper()
	keys := c.offered()
	for i, k := range keys[1:] {
		isRepeated := slices.ContainsFunc(keys[:i+1], func(other keySpan) bool { return other.does == k.does })
		if isRepeated || keys[i].from+hintWidth(keys[i].keyHint)+2 > k.from {
			c.t.Fatalf("%q repeats or touches another key:\n%s", k.key, c.screen())
		}
	}
}

func TestEveryKeyRowFitsEveryWidth(t *testing.T) {
	rows := []*keyRow{&clusterRow, &wallRow, &recordingRow, &joinedRow, &recapRow, &scenarioRow, &lessonRow, &bugRow, &logsRow, &filesRow}
	rows = append(rows, &liveClusterRow, &liveRecordingRow, &liveJoinedRow, &notesRow)
	for _, row := range rows {
		for w := widthMin; w <= 250; w++ {
			room := roomFor(w, w-len("  ? help "))
			spans, _ := row.place(nil, room, "")
			hasNoWords := slices.ContainsFunc(spans, func(k keySpan) bool { return k.does == "" })
			if hasNoWords || spans[len(spans)-1].to > room.end {
				t.Fatalf("%d columns: %v", w, spans)
			}
		}
	}
}

func TestLiveViewMovesNoOtherKey(t *testing.T) {
	for usual, live := range map[*keyRow]*keyRow{&clusterRow: &liveClusterRow, &recordingRow: &liveRecordingRow, &joinedRow: &liveJoinedRow} {
		for w := widthMin; w <= 250; w++ {
			room := roomFor(w, w-len("  ? help "))
			want, _ := usual.place(nil, room, "")
			got, _ := live.place(nil, room, "")
			if !slices.EqualFunc(got, want, func(a, b keySpan) bool { return a.from == b.from && a.to == b.to }) {
				t.Fatalf("%d columns: got %v, want the places of %v", w, got, want)
			}
		}
	}
}

func TestLastPlaceOfTheFooter(t *testing.T) {
	for _, one := range []struct {
		width      int
		keys, want string
	}{
		{80, "", "L load"},
		{80, "w enter s", "i inspect"},
		{80, "w enter s i", "i close"},
		{80, "w enter s H", "H release"},
		{80, "w enter s j", "enter open"},
		{80, "w enter s j enter", "backspace up"},
		{80, "w enter s s [", "end present"},
		{80, "w enter space", "space stop"},
		{80, "w enter s s X enter", "u undo"},
		{80, "w enter tab", "d disk"},
		{120, "w enter s s X enter f", "enter open"},
		{200, "w enter f 4", "enter list writes"},
		{200, "w enter f 4 enter", "backspace periods"},
		{200, "backspace enter enter", "backspace voters"},
	} {
		t.Run(fmt.Sprint(one.width, " ", one.keys), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c := liveCockpit(t, "cluster", one.width, 36, "run until leader", "advance 200ms")
			keys := c.keys(strings.Fields(one.keys)...).offered()
			if last := keys[len(keys)-2]; last.key+" "+last.does != one.want {
				t.Errorf("want %q in the last place:\n%s", one.want, c.screen())
			}
		})
	}
}

// isDim reads from the screen whether the key with a text is dim.
func (c *cockpit) isDim(text string) bool {
	c.t.Helper()
	return c.styleAt(c.columnOf(text), c.size.H-1) != theme.Strong
}

func TestKeysThatWouldRefuseAreDim(t *testing.T) {
	for _, one := range []struct{ keys, dim, bright string }{
		{"", "u undo", "w write"},
		{"", "] next", "[ back"},
		{"home", "[ back", "] next"},
		{"backspace right", "enter open", "s step"},
		{"p", "f finish", "enter open"},
		{"w enter f", "f finish", "u undo"},
		{"w enter f", "H hold", "X truncate"},
		{"w enter s s X enter", "X truncate", "f finish"},
		{"w enter s s X enter f", "f finish", "X truncate"},
		{"w enter s H", "] next", "H release"},
	} {
		t.Run(one.keys+", "+one.dim, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c := plain(t).keys(strings.Fields(one.keys)...)
			if !c.isDim(one.dim) || c.isDim(one.bright) {
				t.Errorf("want %q dim and %q bright:\n%v\n%s", one.dim, one.bright, c.offered(), c.screen())
			}
		})
	}
}

// standpoint is what a key can change, apart from the message.
type standpoint struct {
	position
	branch, events int
	subject        sm.ID
	selection      pane.Select
	view           viewNumber
	focus          screenRegion
	running        bool
	hasDialog      bool
}

func (c *cockpit) standpoint() standpoint {
	s := c.scene()
	return standpoint{
		c.position(), c.branchNumber(), c.run().Events(), s.Subject, s.Selection(), c.view(), c.focus(), c.running(), c.dialog() != nil,
	}
}

// pressOffered presses a key of the last row. It fails unless that does what its look has promised.
func (c *cockpit) pressOffered(k keySpan) error {
	c.t.Helper()
	name := k.keyAt(k.from)
	before, screen := c.standpoint(), c.screen()
	c.key(name)

	if k.isDim && name == "X" && c.asks() { // its menu gives the reason
		if menu := c.screen(); !strings.Contains(menu, "Not possible: ") {
			c.t.Fatalf("X is dim on\n%s\nbut opens\n%s", screen, menu)
		}
		c.keys("esc")
	}
	if name == "H" && strings.HasSuffix(c.message(), "press H again") {
		c.key(name)
	}

	// Some keys only change a pane, so a bright one may also change the screen without a message.
	hasActed := c.standpoint() != before
	hasChangedPane := c.message() == "" && c.screen() != screen

	// Only running the cluster shows that a wait is in vain, so the last row cannot know it.
	hasWaitedInVain := hasWord("s f", name) && strings.HasPrefix(c.message(), "the clock stays: ")
	switch {
	case k.isDim && (hasActed || hasWaitedInVain):
		return fmt.Errorf("%s is dim, but leads from\n%s\nto\n%s", name, screen, c.screen())
	case !k.isDim && !hasActed && !hasChangedPane && !hasWaitedInVain:
		return fmt.Errorf("%s is bright, but refuses with %q on\n%s", name, c.message(), screen)
	}
	return nil
}

// This is the control. After a write, s waits in vain, and f refuses without trying.
func TestWrongLookOfAKeyIsFound(t *testing.T) {
	tier.Slow(t)
	c := plain(t).presses("w enter f").types("advance 300ms")
	for _, name := range []string{"s", "f"} {
		keys := c.offered()
		k := keys[slices.IndexFunc(keys, func(k keySpan) bool { return k.key == name })]
		must(t, c.pressOffered(k))
		if k.isDim = !k.isDim; c.pressOffered(k) == nil {
			t.Errorf("%s passes with the wrong look:\n%s", name, c.screen())
		}
	}
}

func TestDimKeysRefuseAndBrightOnesAct(t *testing.T) {
	// These change the selection and the moment. The last row is then asked about each result.
	moves := []string{"j", "j j j", "k", "enter", "backspace", "[ [ [", "home", "end", "s s", "f", "tab", "1", "1", "2", "3", "4", "5"}
	actions := []string{"w enter", "w enter s s", "w enter s s X enter"}

	for seed := range 24 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed >= 3)
			tier.SlowAfterFirst(t)
			t.Parallel()
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			size := [][2]int{{120, 36}, {80, 24}, {200, 50}, {60, 16}}[seed%4]

			var c *cockpit
			series := moves
			if seed%3 == 2 {
				c = replayCockpit(t, recordedTruncation(t), size[0], size[1]).keys("g", "enter")
			} else {
				c = liveCockpit(t, fmt.Sprint("cluster seed=", seed+1), size[0], size[1], "run until leader", "advance 200ms")
				series = slices.Concat(moves, actions)
			}

			for range 60 {
				c.keys(strings.Fields(series[random.IntN(len(series))])...)
				c.rest()

				keys := slices.DeleteFunc(c.offered(), func(k keySpan) bool {
					isSeveral := len(k.key) > 1 && !isKeyName(k.key)
					return isSeveral || k.key == "q"
				})
				c.hasDistinctWords()
				must(t, c.pressOffered(keys[random.IntN(len(keys))]))
				c.rest()
			}
		})
	}
}

// rest closes all dialogs, and stops the clock.
func (c *cockpit) rest() {
	for c.dialog() != nil {
		c.key("esc")
	}
	if c.running() {
		c.toggleRun()
	}
	c.settle()
}
