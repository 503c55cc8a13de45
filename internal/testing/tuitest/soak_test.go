//go:build unix

package tuitest

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

var long = flag.Bool("long", false, "soak with 1,000 inputs, not 200")

func soakLength() int {
	if *long {
		return 1000
	}
	return 200
}

var errRow = errors.New("row 1 is no size")

func soak(t *testing.T, args ...string) Soak {
	keys := DefaultKeys()
	keys["!"], keys["h"] = 0, 0 // panics, hangs
	keys["q"] = 15              // quits, so that also a short soak has it restart
	return Soak{
		Seed: 1, Inputs: soakLength(), Keys: keys, Restart: true, Check: drawn,
		Start: func(cols, rows int) (Terminal, error) {
			program := programs()["keys"]
			env := append(os.Environ(), "TERM=xterm-256color", programEnv+"=keys")
			return StartPty(Command{Path: program.Path, Args: args, Env: env, Dir: t.TempDir(), Cols: cols, Rows: rows, Features: Features{Kitty: true, Sync: true}})
		},
	}
}

// drawn says whether the program has drawn itself at the screen's size.
func drawn(s Screen) error {
	if s.Cols < 30 || s.Rows < 6 {
		return nil
	}
	if !strings.HasPrefix(s.Line(1), fmt.Sprintf("%dx%d background", s.Cols, s.Rows)) || len(s.Line(s.Rows)) != s.Cols {
		return errors.New("the first or the last row is not that of this size")
	}
	return nil
}

func TestSoak(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	s := soak(t)
	done, err := s.Run()
	if err != nil {
		t.Fatal(err)
	}
	if done.Inputs != s.Inputs || done.Heartbeats != s.Inputs/heartbeat || done.Restarts == 0 {
		t.Errorf("done was %+v", done)
	}
}

// TestSoakOfRestless: a program that draws all the time is no failure.
func TestSoakOfRestless(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	s := soak(t, "restless")
	s.Inputs = 2 * heartbeat
	if done, err := s.Run(); err != nil || done.Heartbeats != 2 {
		t.Errorf("%+v, %v", done, err)
	}
}

func TestSoakFails(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	tests := []struct {
		name, want string // one of several, separated by |
		change     func(*Soak)
		args       []string
	}{
		{"panics", "the program ended with 2\nthe last inputs:\n", func(s *Soak) { s.Keys = map[Key]int{"!": 1, "x": 20} }, nil},
		{"quits", "the program ended with 0\nthe last inputs:\n", func(s *Soak) { s.Keys, s.Restart = map[Key]int{"q": 1}, false }, nil},
		{"hangs", "the program does not answer the size |the last row is not that of this size, for ", func(s *Soak) { s.Keys = map[Key]int{"x": 20, "h": 1} }, nil},
		{"leaves the mouse on", "the program ended with 0 and left in the terminal: the mouse (1002) on\n", func(s *Soak) { s.Keys = map[Key]int{"q": 1, "x": 20} }, []string{"mouse"}},
		{"wrong screen", "row 1 is no size", func(s *Soak) {
			s.Check = func(s Screen) error {
				if s.Rows == 16 {
					return errRow
				}
				return nil
			}
		}, nil},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			var err error
			says := func(want string) bool { return err != nil && strings.Contains(err.Error(), want) }
			// Some failures only show when the limit is over. On a busy machine, a short one can end an earlier step.
			for _, limit := range []time.Duration{2 * time.Second, 10 * time.Second, time.Minute} {
				s := soak(t, tt.args...)
				s.Limit = limit
				tt.change(&s)
				if _, err = s.Run(); err == nil {
					break
				}
				if slices.ContainsFunc(strings.Split(tt.want, "|"), says) && says("seed 1, input ") {
					return
				}
			}
			t.Errorf("got error\n%v\nexpected in it\n%s", err, tt.want)
		})
	}
}

func TestChanceIsEqual(t *testing.T) {
	a, b, other := newChance(7, nil, 80, 24), newChance(7, nil, 80, 24), newChance(8, nil, 80, 24)
	same, kinds := true, map[string]int{}
	for range 2000 {
		in := a.Next().String()
		if again := b.Next().String(); again != in {
			t.Fatalf("got %s, then %s", in, again)
		}
		same = same && other.Next().String() == in
		word, _, _ := strings.Cut(in, " ")
		kinds[word]++
		if _, err := parseScript(in); err != nil {
			t.Errorf("%s is no line of a script: %v", in, err)
		}
	}
	if same || kinds["keys"] < 1500 || kinds["paste"] < 10 || kinds["mouse"] < 100 || kinds["resize"] < 10 {
		t.Errorf("another seed gave the same: %v; kinds %v", same, kinds)
	}
}
