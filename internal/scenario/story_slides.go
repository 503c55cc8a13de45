package scenario

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/explain/inspect"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
)

// The first slide of a talk has all commands, and each slide prints its own moment:
//
//	# the write is lost
//	run until leader
//	...
//	print view tree exec#57 --at 3.2s
//
//	# n2 still has it
//	print view logs exec#57 --at 3.2s@4
//
// So notes split no command and add no event. And a presenter who steps on a slide only moves through the past, which
// cannot change the later slides.

// noteSlide is a note on its way into a scenario.
type noteSlide struct {
	notes.Note
	before []sm.Event // those of its time that have happened in the session
}

// slidesOf returns the slides for notes of a run. It fails like window.LoadUntil.
func slidesOf(ctx context.Context, past replay.View, noted notes.List) (all []noteSlide, err error) {
	for _, note := range noted {
		around, err := window.LoadUntil(ctx, past, 0, note.At)
		if err != nil {
			return nil, err
		}

		v := note.In(around)
		s := noteSlide{Note: note}
		s.At = v.Now()
		for i, t := v.Timeline().AtTime(s.At-1).Events(), v.Timeline(); i < v.Events(); i++ {
			s.before = append(s.before, t.Event(i))
		}

		if s.Place, err = printable(ctx, past, s); err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}

// printable returns as much of a slide's place as a scenario can print. A place from a file can name anything.
func printable(ctx context.Context, past replay.View, s noteSlide) (grammar.Place, error) {
	parser := grammar.Parser{Nodes: past.Roster(), Kinds: grammar.Kinds()}
	onlyPage := grammar.Place{Page: cmp.Or(s.Place.Page, grammar.PageTree)}
	withoutRow := s.Place
	withoutRow.Row = onlyPage.Row

	for _, place := range []grammar.Place{s.Place, withoutRow} {
		c := grammar.Print{What: grammar.PrintView, Place: place, At: &grammar.Instant{At: s.At, IsCut: true, Events: len(s.before)}}
		if _, err := parser.Line(1, c.String()); err != nil {
			continue
		}
		if _, err := inspect.ViewOf(ctx, past, c); err == nil {
			return place, nil
		}
	}
	return onlyPage, ctx.Err()
}

// slideEvents collects the events that a scenario has at the times of some slides.
type slideEvents map[sm.Time][]sm.Event

func slideEventsOf(slides []noteSlide) slideEvents {
	all := slideEvents{}
	for _, s := range slides {
		all[s.At] = nil
	}
	return all
}

func (all slideEvents) take(e sm.Event) {
	if events, isWanted := all[e.At]; isWanted {
		all[e.At] = append(events, sm.Event{Type: e.Type, Text: e.Text})
	}
}

// eventsIn returns how many events precede the slide, given the events of its time in the scenario. Only the commands can differ from
// those of the session: steps are added up, and refused commands are left out.
func (s noteSlide) eventsIn(events []sm.Event) (n int) {
	for _, e := range s.before {
		isSame := func(other sm.Event) bool {
			return other.Type != sm.Command || e.Type == sm.Command && other.Text == e.Text
		}
		next := slices.IndexFunc(events[n:], isSame)
		if next >= 0 && events[n+next].Type == e.Type {
			n += next + 1
		}
	}
	return n
}

// instantIn returns the moment of the slide, given the events of its time in the scenario.
func (s noteSlide) instantIn(events []sm.Event) grammar.Instant {
	n := s.eventsIn(events)
	if n == len(events) {
		return grammar.Instant{At: s.At}
	}
	return grammar.Instant{At: s.At, IsCut: true, Events: n}
}

// withSlides adds slides to the text of a draft.
func withSlides(draft string, slides []noteSlide, events slideEvents) string {
	if len(slides) == 0 {
		return draft
	}

	lines := strings.SplitAfterN(draft, "\n", headLines+1)
	return strings.Join(lines[:headLines], "") + slidesText(lines[headLines], slides, events)
}

// slidesText returns the lines of some slides. The first one has the commands.
func slidesText(commands string, slides []noteSlide, events slideEvents) string {
	var b strings.Builder
	for i, s := range slides {
		b.WriteString("\n" + comment(s.Text))
		if i == 0 {
			b.WriteString(commands)
		}
		b.WriteString(grammar.Print{What: grammar.PrintView, Place: s.Place, At: new(s.instantIn(events[s.At]))}.String() + "\n")
	}
	return b.String()
}

// Limits of a line of a comment, in characters. A slide joins the lines with a space, so only a word that fits on no screen is split.
const (
	commentWidth = 100
	wordMax      = 1000
)

// comment returns a text as lines of one paragraph. The space after each # keeps the text from becoming a mark like #? or #<. A
// comment without text would begin no slide.
func comment(text string) string {
	readable := func(r rune) rune {
		if words.IsControl(r) { // a scenario also refuses the marks of direction that Clean leaves
			return -1
		}
		return plaintext.Plain(r)
	}
	all := strings.FieldsFunc(strings.Map(readable, human.Clean(text)), unicode.IsSpace)
	if len(all) == 0 {
		return "# (no text)\n"
	}

	var b strings.Builder
	width := 0
	for _, word := range all {
		for part := range slices.Chunk([]rune(word), wordMax) {
			if width > 0 && width+len(part) >= commentWidth {
				b.WriteByte('\n')
				width = 0
			}
			if width == 0 {
				b.WriteByte('#')
			}
			b.WriteString(" " + string(part))
			width += 1 + len(part)
		}
	}
	return b.String() + "\n"
}
