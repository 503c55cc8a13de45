package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"

	"github.com/spf13/pflag"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/scenario"
	"raftscope/replay/grammar"
)

// reseedMax is the highest seed that --reseed tries.
const reseedMax = 1000

// checkReseed refuses the flags that are about a transcript or a single run.
func checkReseed(given *pflag.FlagSet) error {
	return notBoth(given, "reseed", "verify", "schedules", "record", "files", "explain", "stats", "pause",
		"real", "moves", "all", "depth", "kind", "json", seedFlag, grammar.ClockOption)
}

// reseed prints a scenario with the first seed that passes, up to last.
func reseed(ctx context.Context, s streams, file *grammar.File, last uint64) error {
	if err := engine.Reproducible(); err != nil {
		return err
	}
	var failed atomic.Int64
	erase := showLine(s.err, func() string { return fmt.Sprintf("tried %d of %d seeds. Ctrl-C stops", failed.Load(), last) })
	seed, err := scenario.Reseed(ctx, file, last, func() { failed.Add(1) })
	erase()
	switch {
	case errors.As(err, new(*scenario.NoSeedError)):
		say(s.err, "%s", err)
		return errFailed
	case err != nil:
		return err
	case seed == file.Cluster.Seed:
		say(s.err, "%s already passes with its seed %d", file.Name, seed)
	default:
		say(s.err, "%s passes with seed %d instead of %d", file.Name, seed, file.Cluster.Seed)
	}
	return emit(s.out, file.WithSeed(seed))
}

// blameFirstElection says if a scenario has failed because of its first election. It takes what the run has returned.
func blameFirstElection(ctx context.Context, w io.Writer, file *grammar.File, v scenario.Verdict, failed error) {
	if chosen := file.Cluster.Leader; chosen != "" && v.Failed > 0 && failed == nil {
		if why := engine.Unelected(v.Kept.View(), chosen); why != "" {
			say(w, "no election was won. %s", why)
		}
	}
	wrong, ok := scenario.BlameLeader(ctx, file, v)
	if !ok {
		return
	}
	name := human.ShellWord(file.Name)
	if file.Name == input.NameOf(input.Stdin) {
		name = input.Stdin
	}
	say(w, "%s won the first election, but line %d passes if %s wins it.",
		wrong.Won, wrong.At.Line, strings.Join(wrong.Better, " or "))
	advise(w, "%s\n", human.Clean(fmt.Sprintf("Add leader=%s to the cluster command, or search for a seed: raftscope run --reseed %s",
		wrong.Better[0], name)))
}
