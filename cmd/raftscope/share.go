package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/engine/share"
)

func newShare(s streams) *cobra.Command {
	var at string
	c := &cobra.Command{
		Use:   "share [flags] FILE",
		Short: "Print one line that opens the same run on another computer",
		Long: "Print one line that opens the same run on another computer.\n\n" +
			"Paste the line into a chat or an issue. It contains the commands of the run,\n" +
			"with all keys, values and notes. The receiver's raftscope runs them again, and\n" +
			"checks that they give the same events. That needs the same version.\n\n" +
			"If the run is too long for a line, or reads files, send the recording instead.",
		Example: "  raftscope share run.rsc              share the whole run\n" +
			"  raftscope share run.rsc --at 412     share it up to event 412\n" +
			"  raftscope share run.rsc --at 1.5s    share its first 1.5 seconds",
		Args: arguments(1, 1, "one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			return cleanly(c, s, func() error {
				r, err := readCluster(c.Context(), args[0], at, s.err)
				if err != nil {
					return err
				}
				line, err := lineOf(c.Context(), r)
				if err != nil {
					return fmt.Errorf("%s: %w", r.path, err)
				}
				_, err = fmt.Fprintln(s.out, "raftscope open", line)
				return err
			})
		},
		ValidArgsFunction: completeRecording,
	}
	addAt(c, &at)
	return c
}

// lineOf returns the line that shares a recording.
func lineOf(ctx context.Context, r *recording) (string, error) {
	if r.header.Payload != "" {
		return "", errors.New("it lacks what the clients wrote, expected a recording without --payload")
	}
	j, err := engine.JournalOf(r.view)
	if err != nil {
		return "", err
	}
	line, err := share.Line(ctx, j, engine.SessionOptions{})
	if why := whyRunsDiffer(r.header.Versions); why != "" && errors.Is(err, engine.ErrDiverged) {
		return "", fmt.Errorf("%w here, because %s. Send the recording instead", engine.ErrDiverged, why)
	}
	return line, err
}
