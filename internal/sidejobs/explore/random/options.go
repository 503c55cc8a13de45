package random

import (
	"context"
	"errors"
	"slices"

	"raftscope/engine/app"
	"raftscope/replay/grammar"
)

// Options say what a seed tries. The zero value tries everything.
type Options struct {
	Families []string        // of faults, see Families; none means AllFamilies
	Cluster  grammar.Cluster // provides the options that Given names
	Given    []string        // names of cluster options that are not random
	From     []string        // paths of real servers' files, which all trials then start from

	Scenarios bool // every trial gets a Scenario, even if it found nothing
	Runs      bool // every trial gets its Run

	// Jobs returns how many trials may run at once, which can change during a seed. The app's functions must then be
	// safe for concurrent use. With nil, the trials run one by one, on the caller's goroutine.
	Jobs func() int

	app   *app.RegisteredApp // that Cluster names; nil for the built-in store
	first []grammar.Command  // start the nodes from these files; see withFiles
}

// Check returns an error if Run would refuse the options. It reads the files in From.
func (o Options) Check() error {
	_, err := o.prepare(context.Background())
	return err
}

// prepare checks the options, and returns those that trials use.
func (o Options) prepare(ctx context.Context) (Options, error) {
	if err := o.check(); err != nil {
		return o, err
	}
	o, err := o.withApp()
	if err != nil {
		return o, err
	}
	return o.withFiles(ctx)
}

func (o Options) check() error {
	if _, err := familiesNamed(o.Families); err != nil {
		return err
	}
	c := o.plainCluster()
	switch {
	case slices.Contains(o.Given, "seed"):
		return errors.New("the seed of a cluster cannot be set, because each trial draws its own")
	case slices.Contains(o.Given, "start"):
		return errors.New("start cannot be set, because each trial starts its own nodes")
	case c.Leader != "":
		return errors.New("leader cannot be set, because some trials start from logs with which that node cannot win")
	case c.Wall:
		return errors.New("random runs do not work on the wall clock, because it could not reproduce what they find")
	case c.NoSnapshotRestoreOnStart && c.App == "":
		return errors.New("random runs do not work with NoSnapshotRestoreOnStart, because a restarted node would lack the data of its snapshot")
	}
	return c.Check()
}

// plainCluster returns the default cluster with the given options.
func (o Options) plainCluster() grammar.Cluster {
	if len(o.Given) == 0 {
		return grammar.DefaultCluster()
	}
	return o.Cluster
}
