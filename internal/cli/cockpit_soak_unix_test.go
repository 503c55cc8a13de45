//go:build unix

package cli

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
)

// soakKeys are pressed more often than others, to make progress.
const soakKeys = "ssssSffwxXHbB:nNeE[]{},.trzy126jkhlgG/?+-"

// TestSoakOfProgram sends random keys, clicks, sizes and pastes to the program on a
// terminal. It must not crash, must draw the whole screen, and must clean up.
func TestSoakOfProgram(t *testing.T) {
	tier.Slow(t)
	recording, err := filepath.Abs(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	inputs := 100
	if *long {
		inputs = 1000
	}
	for name, args := range map[string][]string{
		"live": nil, "scenario": {"open", "hold-quorum"}, "recording": {"replay", recording},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "live" {
				tier.FullOnly(t)
			}
			t.Parallel()
			played := stories(t).Programs["raftscope"]
			data, work, state := t.TempDir(), t.TempDir(), t.TempDir()
			keys := maps.Clone(tuitest.DefaultKeys())
			for _, r := range soakKeys {
				keys[tuitest.Key(r)] += 10
			}
			soak := tuitest.Soak{
				Seed: 1, Inputs: inputs, Keys: keys, Restart: true, Limit: cmp.Or(*limit, tier.Patience()), Check: wholeScreen,
				Start: func(cols, rows int) (tuitest.Terminal, error) {
					return tuitest.StartPty(tuitest.Command{
						Path: played.Path, Args: args, Dir: work, Cols: cols, Rows: rows,
						Env:      append(append(os.Environ(), "TERM=xterm-256color", "RAFTSCOPE_DATA="+data, "XDG_STATE_HOME="+state, "XDG_CONFIG_HOME=", "HOME="+state), played.Env...),
						Features: tuitest.Features{Kitty: true, Sync: true},
					})
				},
			}
			done, err := soak.Run()
			if err != nil {
				t.Fatal(err)
			}
			t.Logf("%+v", done)
			if left, err := os.ReadDir(data); err != nil || len(left) > 0 {
				t.Errorf("not cleaned up: %v, %v", left, err)
			}
		})
	}
}

// header matches the beginning of the first row: the time. It only has fewer digits while it moves.
var header = regexp.MustCompile(`^ \d+(\.\d{6} s  |(\.\d+)? [mµ]?s  (running|playing) )`)

func TestHeaderOfTheSoak(t *testing.T) {
	for row, want := range map[string]bool{
		" 1.248752 s  paused": true,
		" 303 s  running 1x":  true,
		" 74.3 s  playing 1x": true,
		" 74.3 s  paused":     false,
		" 0 s ···n1 ━━━":      false,
	} {
		if got := header.MatchString(row); got != want {
			t.Errorf("%q is a header: %t", row, got)
		}
	}
}

// wholeScreen checks that the cockpit fills the screen, without remains of another size.
func wholeScreen(s tuitest.Screen) error {
	if s.Cols >= 60 && s.Rows >= 16 && !header.MatchString(s.Line(1)) {
		return fmt.Errorf("row 1 is %q, expected the header", s.Line(1))
	}
	return nil
}
