package cli

import (
	"context"

	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/tui"
)

// watchSearch shows a search until the user quits, done is closed, ctx ends or the terminal is closed.
func (s streams) watchSearch(parent context.Context, term *terminal, look cockpitFlags, progress func() searchstate.Progress, done <-chan struct{}) error {
	ctx, cancel := context.WithCancelCause(parent)
	defer cancel(nil)
	go term.watch(ctx, cancel)
	err := term.showGuarded(nil, func(func()) error {
		return tui.WatchSearch(ctx, progress, done, tui.Options{Theme: look.theme, ASCII: look.ascii, In: term.in, Out: term.out})
	})
	if term.isGone() {
		return hungUp
	}
	return err
}
