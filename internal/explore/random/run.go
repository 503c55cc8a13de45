package random

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"raftscope/internal/explain/knownbugs"
	"raftscope/replay"
)

// SeedLength is the virtual time that one seed stands for.
const SeedLength = 30 * time.Minute

// Trial is the result of one cluster.
type Trial struct {
	Number   int           // within its seed, from 1
	Virtual  time.Duration // without long outages
	Events   int
	Coverage Coverage
	Found    []knownbugs.Diagnosis // the first violation of each class
	Scenario string                // runs on its own and gives the same violations; see Options.Scenarios

	Run *replay.Timeline // only with Options.Runs
}

// Run runs the trials of a seed until they have taken length of virtual time, and calls each after
// every one. The last trial runs to its end, so all of them take a little longer.
//
// The trials depend only on the seed and the options. A shorter length gives the first of them.
// A violation is no error. Run fails if the options are invalid, ctx ends, or this computer cannot
// run a cluster. With an app, it also fails if no command changes the state that raftscope sees.
func Run(ctx context.Context, seed uint64, length time.Duration, opt Options, each func(Trial)) error {
	if length <= 0 || length > SeedLength {
		return fmt.Errorf("got %s for one seed, expected at most %s", length, SeedLength)
	}
	opt, err := opt.prepare(ctx)
	if err != nil {
		return err
	}
	families, _ := chosen(opt.Families) // prepare has looked at them
	if opt.app != nil {
		families = forApp(families)
	}
	if opt.serves() {
		families = append(families, callsFamily)
	}
	unproven := opt.app != nil // no trial has shown that the app's state is visible
	for number := 1; length > 0 || unproven; number++ {
		if err := ctx.Err(); err != nil {
			return err
		}
		if unproven && number > unchangedMax {
			return fmt.Errorf("%w. Return your data from %s, and check that Apply accepts your commands", errUnchanged, opt.app.StateFunc())
		}
		t := newTrial(ctx, &opt, families, rand.New(rand.NewPCG(seed, uint64(number))))
		t.lingers = opt.serves() && number%lingerEvery == 1
		result, err := t.run()
		if err != nil {
			return err
		}
		result.Number = number
		unproven = unproven && !changesState(t.view()) && !slices.ContainsFunc(result.Found, func(d knownbugs.Diagnosis) bool { return d.Class.InApp() })
		each(result)
		length -= max(result.Virtual, time.Second) // a cluster may die at once
	}
	return nil
}
