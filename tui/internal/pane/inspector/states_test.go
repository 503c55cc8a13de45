package inspector_test

import (
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane/inspector"
)

// shownState is what the table says about a state.
type shownState struct {
	name    string
	sign    string    // of a visit
	times   []float64 // from and took, in ms
	taken   string
	allowed []string // sorted
}

func drawWalk(t *testing.T, kind sm.KindSpec, walk []timelinetest.Step, w int) string {
	s := scene(timelinetest.Walked(t, kind, walk).View())
	s.Selected = timelinetest.Walker
	return strings.TrimRight(draw(new(inspector.Explain), s, w, 100), "\n") + "\n"
}

// tableIn returns the lines of the table of states, without its heading and the text next to it.
func tableIn(page string) (lines []string) {
	before, rest, _ := strings.Cut(page, "states (ms)")
	x := len([]rune(before[strings.LastIndex(before, "\n")+1:]))
	_, rest, _ = strings.Cut(rest, "allowed moves\n")
	for line := range strings.SplitSeq(rest, "\n") {
		cells := []rune(line)
		if len(cells) <= x+1 || cells[x+1] != ' ' {
			break
		}
		lines = append(lines, string(cells[x:]))
	}
	return lines
}

var beginsState = regexp.MustCompile(`^(?:([✓●✗])|[○ ]) (\S+)(.*)`)

// readStates reads the table as a person would.
func readStates(page string) (all []shownState) {
	for _, line := range tableIn(page) {
		if parts := beginsState.FindStringSubmatch(line); parts != nil {
			all = append(all, shownState{sign: parts[1], name: parts[2]})
			line = parts[3]
		}

		s := &all[len(all)-1]
		words := strings.Fields(strings.ReplaceAll(line, ",", ""))
		for i, word := range words {
			switch ms, err := strconv.ParseFloat(word, 64); {
			case err == nil:
				s.times = append(s.times, ms)
			case word == "▶":
				s.taken = words[i+1]
			case word != "▷" && word != "or" && word != "to":
				s.allowed = append(s.allowed, word)
			}
		}
		slices.Sort(s.allowed)
	}
	return all
}

func statesAfter(kind sm.KindSpec, walk []timelinetest.Step) []shownState {
	all := make([]shownState, len(kind.States))
	for i, state := range kind.States {
		all[i].name = strings.ToLower(state.Name)
		for _, next := range state.Next {
			all[i].allowed = append(all[i].allowed, strings.ToLower(next))
		}
		slices.Sort(all[i].allowed)
	}

	for i, step := range walk {
		s := &all[step.State]
		s.sign = "●"
		s.taken = ""
		s.times = []float64{float64(step.At-walk[0].At) / 1e6}
		flags := kind.States[step.State].Flags
		if i < len(walk)-1 {
			s.sign = "✓"
			s.taken = all[walk[i+1].State].name
			s.times = append(s.times, float64(walk[i+1].At-step.At)/1e6)
		} else if flags&sm.Final == 0 {
			s.times = append(s.times, 1)
		}
		if i > 0 && flags&sm.Failure != 0 {
			s.sign = "✗"
		}
	}
	return all
}

// In each layout, the table has exactly the states and moves of the kind, and the latest visit of each state.
func TestStatesOfAllKinds(t *testing.T) {
	tier.Slow(t)
	for _, kind := range timelinetest.AllKinds() {
		for seed := range uint64(6) {
			walk := timelinetest.RandomWalk(kind, seed)
			for _, w := range []int{36, 60, 79, 99, 119, 160} {
				page := drawWalk(t, kind, walk, w)
				if got, want := readStates(page), statesAfter(kind, walk); !reflect.DeepEqual(got, want) {
					t.Fatalf("%s has\n%v, expected\n%v, in\n%s", kind.Name, got, want, page)
				}
			}
		}
	}
}

func TestForbiddenMoveIsListedButNotAllowed(t *testing.T) {
	page := drawWalk(t, timelinetest.OwnKind, []timelinetest.Step{{}, {State: 4, At: 1e6}}, 79)
	open := readStates(page)[0]
	isListed := regexp.MustCompile(`\nmoves .*\nopen +0\nsent +1`).MatchString(page)
	if open.taken != "" || slices.Contains(open.allowed, "sent") || !isListed {
		t.Error(page)
	}
}

func TestLayoutsOfStates(t *testing.T) {
	var pages []string
	for _, w := range []int{36, 79, 119} {
		pages = append(pages, drawWalk(t, catalog.Entry.Spec(), []timelinetest.Step{{}, {State: catalog.EntryStored, At: 3730e3}}, w))
	}
	golden.Same(t, "testdata/layouts.txt", strings.Join(pages, "\n"))
}
