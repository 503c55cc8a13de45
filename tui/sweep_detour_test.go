package tui

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// detourStride is how many keys there are for each one in the quick tier. It is a prime, so the sample has different ones.
const detourStride = 53

// On each path of the manual, the user presses each key of the last row, at each position. The goal is then reached, or the screen
// shows why not. If the screen has an excuse, such as a held disk write, the test removes that obstacle, and the goal must follow.
// Only an excuse like the user's own undo ends a case without the goal. After every key, what the screen says about the write's
// answer and fate must agree with the events. sweep_detour_oracle_test.go has these checks.
//
// Some keys give two cases: the user cancels or accepts a dialog, stops the clock or lets it run, and keeps an undo or redoes it.
// The quick tier runs a sample, and the slow tier runs all cases. This presses esc after eight keys, and prints the keys and excuses:
//
//	go test ./tui -v -run TestDetours/truncate-f/8-esc
func TestDetours(t *testing.T) {
	for _, p := range keyPaths {
		t.Run(p.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			straight := followPath(t, p, detour{})
			if straight.lie != nil || !p.goal(straight) {
				t.Errorf("the path fails without a detour: %v\n%s", straight.lie, straight.screen())
			}

			n := 0
			for after := p.shared; after < len(straight.offered); after++ {
				for _, key := range straight.offered[after] {
					n++
					isSampled := n%detourStride == len(p.keys)%detourStride
					t.Run(fmt.Sprint(after, "-", key), func(t *testing.T) {
						tier.SlowIf(t, !isSampled)
						if !p.saves {
							t.Parallel()
						}
						tryReactions(t, p, detour{after: after, key: key})
					})
				}
			}
		})
	}
}

// tryReactions follows a path once for each reaction to a detour.
func tryReactions(t *testing.T, p keyPath, d detour) {
	for reactions := 1; d.reaction < reactions; d.reaction++ {
		f := followPath(t, p, d)
		reactions = f.reactions
		keys := strings.Join(f.pressed, " ")
		if reactions == 0 {
			t.Fatalf("%s: the path has ended before the detour", keys)
		}

		needed, err := f.judge(p)
		if err != nil {
			t.Errorf("%s: %s: fails after the excuses %q: %v\nThe last screen is\n%s", p.name, keys, needed, err, f.screen())
			continue
		}
		t.Logf("%s: %s: passes with the excuses %q", p.name, keys, needed)
	}
}

// These are the controls. In each, the user misses the truncation for a reason that no excuse may cover.
func TestDetourOracleRejects(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	path := keyPaths[slices.IndexFunc(keyPaths, func(p keyPath) bool { return p.name == "truncate-f" })]

	for name, control := range map[string]struct{ before, unseen, after string }{
		"nothing is injected":              {after: "f"},
		"nothing is injected, in the past": {after: "f ["},
		"nothing is injected, but held":    {after: "H tab"},
		"the cut never heals":              {unseen: "cut n2 | n1 n3", after: "f f"},
		"the cut heals too early":          {before: "X enter", unseen: "heal", after: "f"},
		"the truncation is dropped":        {before: "X enter s", unseen: "undo", after: "f"},
	} {
		t.Run(name, func(t *testing.T) {
			f := followPath(t, keyPath{keys: "w enter s s s s " + control.before}, detour{})
			f.command(control.unseen)
			f.follow(control.after)

			if needed, err := f.judge(path); !errors.Is(err, errMissed) {
				t.Errorf("the excuses are %q, and the error is %v:\n%s", needed, err, f.screen())
			}
		})
	}

	t.Run("the screen is that of another run", func(t *testing.T) {
		lost := followPath(t, path, detour{})
		committed := plain(t).keys("w", "enter", "f")
		if committed.falseClaim(lost.screen()) == nil || lost.falseClaim(committed.screen()) == nil {
			t.Error("its claims pass")
		}
	})
}
