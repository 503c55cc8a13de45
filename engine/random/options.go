package random

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"raftscope/engine/grammar"
	"raftscope/sm"
)

// Limits of a run, in virtual time.
const (
	LengthMin = time.Second
	LengthMax = 366 * 24 * time.Hour
	// EpochMin is the shortest epoch with enough time for faults and rest.
	EpochMin = time.Minute
	// EpochMax limits the memory for an epoch: all its events are kept.
	EpochMax = time.Hour
	// EpochDefault is long enough for snapshots and several leaders.
	EpochDefault = 10 * time.Minute
)

// Options of a run.
type Options struct {
	Length   time.Duration   // virtual time of the whole run: LengthMin to LengthMax
	Epoch    time.Duration   // of one epoch; zero means EpochDefault
	Seed     uint64          // decides everything that happens
	Families []string        // of faults, see Families; none means AllFamilies
	Cluster  grammar.Cluster // provides the options that Given names
	Given    []string        // names of cluster options that are not random
	GoOn     bool            // continue after a violation
	AtOnce   int             // epochs that run at once; zero means 1, and Record always means 1

	// Dir is the folder for the scenarios of violations. "" is the current one.
	Dir string
	// Record returns a recording for an epoch's events, and closes it at the end. It may be nil.
	Record func(epoch int, seed uint64) (Recording, error)
	// Progress is called after each epoch. It may be nil.
	Progress func(Progress)

	// For tests.
	watch func() watcher // an additional watcher
	begun func(*epoch)   // called when the cluster has started
}

// Recording receives the events of one epoch.
type Recording interface {
	sm.Sink
	io.Closer
}

// Progress describes how far a run is.
type Progress struct {
	Epoch int // the last complete one
	Stats Stats
}

// EpochsMax returns the maximum number of epochs. A violation ends its epoch early, so with GoOn
// there can be more than Length/Epoch.
func (o Options) EpochsMax() int {
	epoch := cmp.Or(o.Epoch, EpochDefault)
	n := int((o.Length + epoch - 1) / epoch)
	if o.GoOn {
		n += foundMax
	}
	return n
}

// check fills in defaults and refuses invalid options.
func (o *Options) check() ([]*family, error) {
	o.Epoch = cmp.Or(o.Epoch, EpochDefault)
	switch {
	case o.Length < LengthMin || o.Length > LengthMax:
		return nil, fmt.Errorf("got a run of %s, expected %s to %s", o.Length, LengthMin, LengthMax)
	case o.Epoch < EpochMin || o.Epoch > EpochMax:
		return nil, fmt.Errorf("got an epoch of %s, expected %s to %s", o.Epoch, EpochMin, EpochMax)
	case slices.Contains(o.Given, "seed"):
		return nil, fmt.Errorf("the seed of a cluster cannot be set, because it is derived from the seed of the run")
	case o.Cluster.Wall:
		return nil, fmt.Errorf("random runs do not work on the wall clock, because it could not repeat what they find")
	case o.Cluster.NoSnapshotRestoreOnStart:
		return nil, fmt.Errorf("random runs do not work with NoSnapshotRestoreOnStart, because a restarted node would lack the data of its snapshot")
	}
	if len(o.Given) == 0 {
		o.Cluster = grammar.DefaultCluster()
	}
	if err := o.Cluster.Check(); err != nil {
		return nil, err
	}
	families, err := chosen(o.Families)
	if level := o.Cluster.LogLevel; err == nil && (level == "ERROR" || level == "OFF") && slices.ContainsFunc(families, func(f *family) bool { return f.panics }) {
		return nil, fmt.Errorf("random runs with disk faults do not work with LogLevel=%s, because the log shows which followers are stuck. Use WARN or a lower level", level)
	}
	return families, err
}
