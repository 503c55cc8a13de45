package tui

import (
	"errors"
	"testing"

	"raftscope/internal/debugger"
)

func TestKeyHintsIgnoreWording(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{seekText(debugger.Seek{Say: "other words", Obstacle: debugger.AtPresent}), "other words: s steps"},
		{seekText(debugger.Seek{Say: "this is the present"}), "this is the present"},
		{errorText(debugger.ErrNoRedo), debugger.ErrNoRedo.Error() + ". Press | to see all branches"},
		{errorText(errors.New(debugger.ErrNoRedo.Error())), debugger.ErrNoRedo.Error()},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}
