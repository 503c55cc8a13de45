package tui

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/place"
)

// stroll is a seeded random walk that checks the rules of the keys after each one.
type stroll struct {
	*cockpit
	random   *rand.Rand
	commands []string
	path     []string

	open  whereabouts            // what the steps must keep; its view is 0 if nothing is open
	pages map[string]whereabouts // by stop
}

const idleCommands = "write leader set x 1,write leader set y 2,crash leader,start all,cut leader,heal,snapshot leader,truncate wait=off"

var strolledRun fixture[*replay.Timeline]

func strollRecording(t testing.TB) *replay.Timeline {
	return strolledRun.get(func() *replay.Timeline {
		return endedRun(t, "cluster seed=7", "run until leader", "write leader set x 1 wait", "truncate", "client rate=30 set=1",
			"advance 1s", "crash n1 for=2s", "cut n2 | n1 n3 for=2s", "advance 4s", "client stop", "advance 1s", "write leader set y 2 wait")
	})
}

func TestKeysObeyTheirRules(t *testing.T) {
	for _, kind := range []struct {
		name, commands string
		open           func(*testing.T) *cockpit
	}{
		{"live", idleCommands, func(t *testing.T) *cockpit { return seven(t, 120, 36).keys("w", "enter") }},
		{"under load", idleCommands, func(t *testing.T) *cockpit { return seven(t, 80, 24).types("client rate=20 set=1 ; advance 1s") }},
		{"in a recording", "", func(t *testing.T) *cockpit { return newCockpit(t, runSource(strollRecording(t)), 120, 36) }},
		{"in windows", "", func(t *testing.T) *cockpit {
			return newCockpit(t, runSource(inWindows(t, strollRecording(t))), 120, 36)
		}},
	} {
		for seed := range uint64(6) {
			t.Run(fmt.Sprint(kind.name, " ", seed), func(t *testing.T) {
				tier.SlowAfterFirst(t)
				t.Parallel()
				s := stroll{cockpit: kind.open(t), random: rand.New(rand.NewPCG(seed, 1)), pages: map[string]whereabouts{}}
				s.commands = strings.FieldsFunc(kind.commands, func(r rune) bool { return r == ',' })
				if s.whereabouts().page == pageLive {
					s.openFromLiveView("g")
					hasEnded := s.subject().Known() && !s.subject().Open()
					s.require(hasEnded, "the first row of the live view is a write that has ended", s.whereabouts())
				}
				s.noteOpen()
				for range 70 {
					s.next()
				}
				s.escapeRests()
			})
		}
	}
}

func (s *stroll) next() {
	switch n := s.random.IntN(20); {
	case n < 8:
		s.step(s.oneOf("s s f [ [ ] home end end space timeline"))
		return
	case n == 8 && s.scene().Loaded:
		s.openFromLiveView(s.oneOf("g k G"))
	case n < 15:
		s.moveAround(s.oneOf("j j j k h l enter enter backspace esc p d tab 1 1 1 2 4"))
	case n < 18:
		s.jumpBy(s.oneOf("e E E { }"))
	case len(s.commands) > 0:
		s.step("end")
		line := s.commands[s.random.IntN(len(s.commands))]
		s.path = append(s.path, ":"+line)
		s.command(line)
	}
	s.noteOpen()
}

func (s *stroll) oneOf(keys string) string {
	all := strings.Fields(keys)
	return all[s.random.IntN(len(all))]
}

func (s *stroll) input(key string) whereabouts {
	s.path = append(s.path, key)
	switch key {
	case "timeline":
		s.frame()
		s.clicksAt(2+s.random.IntN(s.size.W-12), s.layout().timeline.Y)
	case "space":
		s.keys(key)
		for i := 0; i < 20 && s.running(); i++ {
			s.one()
		}
		if s.running() {
			s.keys(key)
		}
	default:
		s.keys(key)
	}
	s.settle()
	return s.whereabouts()
}

func (s *stroll) require(holds bool, law string, before whereabouts) {
	s.t.Helper()
	if !holds {
		s.t.Fatalf("not true that %s, after %q\nfrom %+v\nto   %+v\n%s", law, s.path, before, s.whereabouts(), s.screen())
	}
}

func (s *stroll) noteOpen() {
	u := s.m.subjects()
	s.open = s.whereabouts()
	followsRun := u.isEmpty() && s.scene().Mode != pane.Live
	standsIn := isYetToBegin(s.at(), u.wanted()) || u.asked == pageVoters && s.open.events < u.since
	if followsRun || standsIn || s.open.page == pageRecap {
		s.open = whereabouts{}
	}
}

// step checks that a step keeps the page and the cursor, wherever they exist.
func (s *stroll) step(key string) {
	was, truncates := s.open, s.truncation().InProgress()
	isOnMark := key == "timeline" && s.m.currentBranch().Whole().Long() // such a mark is a jump
	now := s.input(key)
	goesHome := key == "space" && now.page == pageLive && s.scene().Mode == pane.Live
	if was.view == 0 || isOnMark || goesHome || key == "f" && truncates {
		s.noteOpen()
		return
	}

	s.require(now.view == was.view, "steps keep the view", was)
	switch {
	case was.page == pageTree && !isYetToBegin(s.at(), was.subject):
		s.require(now.page == pageTree && now.subject == was.subject, "steps keep the tree", was)
		hasRow := was.focus == regionSubject && was.selected.Node == "" && now.events >= was.events
		s.require(!hasRow || now.selected == was.selected, "steps keep the cursor", was)
	case was.page == pageLists && now.page != pageLive: // that is home under load
		s.require(now.page == pageLists && now.rows == was.rows, "steps keep the list", was)
	case (was.page == pageVoters || was.page == pageLive) && now.events >= was.events:
		s.require(now.page == was.page, "steps keep the page", was)
	}
}

// moveAround checks that the clock only moves for a row that is a moment, or to take back a jump.
func (s *stroll) moveAround(key string) {
	was := s.whereabouts()
	last, _ := s.m.history().Last()
	takesBackJump := hasWord("backspace esc", key) && last.Way == place.Jump
	opensSummary := was.view == viewTime || was.page == pageLists && s.scene().ListsAll
	isMoment := was.page == pageRecap || key == "enter" && opensSummary && s.m.currentBranch().IsRecording()
	runsRemedy := key == "enter" && was.page == pageVoters && s.m.display.panes.voters.OnRemedy(s.scene())

	now := s.input(key)
	hasStayed := now.events == was.events && now.now == was.now
	s.require(hasStayed || takesBackJump || isMoment || runsRemedy, "moving around keeps the clock", was)
}

// openFromLiveView opens the row to which a key leads there. Single random keys hardly ever do that.
func (s *stroll) openFromLiveView(cursorKey string) {
	for _, key := range []string{"1", "1", cursorKey, "enter"} {
		s.moveAround(key)
	}
}

// jumpBy checks that a stop has one page.
func (s *stroll) jumpBy(key string) {
	was := s.whereabouts()
	now := s.input(key)
	if hasStop := now.events != was.events && s.message() == ""; !hasStop || now.view != viewTree {
		return
	}

	stop := fmt.Sprint(hasWord("e E", key), now.events)
	if first, isKnown := s.pages[stop]; isKnown {
		s.require(now.page == first.page && now.subject == first.subject && now.selected == first.selected, "a stop has one page", first)
	}
	s.pages[stop] = now
}

func (s *stroll) escapeRests() {
	const closings = 4 // of a search, the inspector and the zoom, and the way home
	for range s.m.history().Len() + closings {
		s.input("esc")
	}

	rest := s.whereabouts()
	for _, key := range []string{"esc", "backspace", "esc"} {
		s.require(s.input(key) == rest, "esc and backspace come to rest", rest)
	}
}
