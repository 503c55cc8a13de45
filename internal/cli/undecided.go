package cli

import (
	"errors"
	"fmt"

	"raftscope/internal/explain/history"
	"raftscope/replay/frames"
	"raftscope/replay/grammar"
)

// errUndecided is returned by a subcommand that has found no violation, and has already printed why that proves nothing.
var errUndecided error = exitStatus(statusInput)

// sayingUndecided adds the verdict to an error about a file that is too damaged to be opened.
func sayingUndecided(err error) error {
	if errors.Is(err, frames.ErrDamaged) || errors.Is(err, frames.ErrNotRecording) {
		return fmt.Errorf("%s: %w", history.NotDecided, err)
	}
	return err
}

// needCommands refuses an empty scenario, whose run would pass whatever raft does.
func needCommands(file *grammar.File) error {
	if len(file.Commands()) == 0 {
		return fmt.Errorf("%s: %s has no commands, so there is nothing to run", history.NotDecided, file.Name)
	}
	return nil
}
