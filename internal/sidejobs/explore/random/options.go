package random

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"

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

// shapes returns lists of cluster options. Each cluster gets one item of each list. Many items are
// empty, so that a scenario names few options.
func shapes() [][]string {
	return [][]string{
		{"", "", "", "", "", "", "nodes=2", "nodes=4", "nodes=4 nonvoters=1", "nodes=5", "nodes=5", "nodes=5 nonvoters=2"},
		{"", "", "", "", "net=5ms..40ms disk=3ms..30ms", "net=200us..1ms disk=100us..2ms"},
		{"", "", "", "", "HeartbeatTimeout=500ms ElectionTimeout=500ms"},
		{"", "", "PreVoteDisabled=true"},
		{"", "", "", "", "disk-mode=pipelined"},
		{"", "", "", "", "inflight=1", "inflight=64", "BatchApplyCh=true"},
		{"", "", "MaxAppendEntries=1", "MaxAppendEntries=2"},
		{"", "", "", "", "rpc-timeout=10s"},
	}
}

// clusterOf draws the options of a cluster for these actions. The user's options keep their values.
// If they do not fit the drawn ones, only the seed and the schedule are drawn.
func clusterOf(rnd *rand.Rand, opt *Options, actions []*faultAction) grammar.Cluster {
	c := grammar.DefaultCluster()
	for _, of := range shapes() {
		set(&c, pick(rnd, of...))
	}
	if opt.app == nil { // an app decides these itself
		set(&c, pick(rnd, "", "", "", "log-store=monotonic", "ShutdownOnRemove=false", "ShutdownOnRemove=false"))
	}
	for _, a := range actions {
		if a.shape != nil {
			a.shape(rnd, &c)
		}
	}
	for _, o := range grammar.Options() {
		if slices.Contains(opt.Given, o.Name) {
			o.Set(&c, o.Value(opt.Cluster)) // cannot fail: the value comes from a valid cluster
		}
	}
	if c.Check() != nil {
		c = opt.plainCluster()
	}
	c = opt.configured(c)
	if c.Retransmits() && !slices.Contains(opt.Given, "retransmit") {
		c.Retransmit = false // a trial cuts links to make nodes miss messages, and delays messages with other faults
	}
	c.Seed = 1 + rnd.Uint64N(9999)
	if !slices.Contains(opt.Given, "schedule") {
		c.Schedule = rnd.Uint64N(10)
	}
	return c
}

// set sets options in the notation of a cluster command.
func set(c *grammar.Cluster, options string) {
	for word := range strings.FieldsSeq(options) {
		name, value, _ := strings.Cut(word, "=")
		o, _ := grammar.OptionNamed(name)
		if err := o.Set(c, value); err != nil {
			panic("random: " + word + ": " + err.Error())
		}
	}
}
