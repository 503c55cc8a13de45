package random

import (
	"errors"
	"slices"

	"raftscope/engine/grammar"
)

// Options say what a seed tries. The zero value tries everything.
type Options struct {
	Families []string        // of faults, see Families; none means AllFamilies
	Cluster  grammar.Cluster // provides the options that Given names
	Given    []string        // names of cluster options that are not random
	From     []string        // paths of real servers' files, which trials may start from

	blind bool // turns steering off, to measure what it gains
}

// Check returns an error if Run would refuse the options.
func (o Options) Check() error {
	if _, err := chosen(o.Families); err != nil {
		return err
	}
	c := o.plainCluster()
	switch {
	case slices.Contains(o.Given, "seed"):
		return errors.New("the seed of a cluster cannot be set, because each trial draws its own")
	case slices.Contains(o.Given, "start"):
		return errors.New("start cannot be set, because each trial starts its own nodes")
	case c.Wall:
		return errors.New("random runs do not work on the wall clock, because it could not repeat what they find")
	case c.NoSnapshotRestoreOnStart:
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
