package source

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/replay"
)

// Move is a move of a machine, with the stack that caused it.
type Move struct {
	replay.Move
	Stack Stack
}

// movesMax is how far LatestMove looks back. Each move can cost a repetition of the run.
const movesMax = 16

// LatestMove returns the machine's latest move that raft caused. Without one, it fails with ErrNoFrame.
func LatestMove(ctx context.Context, t Target, at replay.View, m replay.MachineView) (Move, error) {
	moves := m.Moves()
	for _, move := range slices.Backward(moves[max(0, len(moves)-movesMax):]) {
		if stack, err := t.Stack(ctx, at, move.Event); !errors.Is(err, ErrNoFrame) {
			return Move{move, stack}, err
		}
	}
	return Move{}, fmt.Errorf("%w has moved %s so far", ErrNoFrame, m.Name())
}
