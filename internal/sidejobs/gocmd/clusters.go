package gocmd

import (
	"context"
	"errors"
	"fmt"

	"raftscope/engine/record/ledger"
	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/join"
)

// testCluster is a cluster of a test.
type testCluster struct {
	ledger.Entry
	source join.Recordings // its run
	number int             // for --cluster; 0 if it has its directory to itself
}

// args returns the arguments that open the cluster, as you type them.
func (c testCluster) args() string {
	if c.number == 0 {
		return human.ShellWord(c.Dir)
	}
	return fmt.Sprint(human.ShellWord(c.Dir), " --cluster ", c.number)
}

// collectClusters sorts the recordings of a run into directories by cluster. It continues after an error.
func collectClusters(ctx context.Context, runDir string) (all []testCluster, err error) {
	entries, err := ledger.Read(runDir)

	var order []string
	families := map[string][]ledger.Entry{}
	for _, e := range entries {
		if families[e.Family] == nil {
			order = append(order, e.Family)
		}
		families[e.Family] = append(families[e.Family], e)
	}

	for _, family := range order {
		dirs, unsorted := regroup(ctx, families[family])
		err = errors.Join(err, unsorted)
		for _, e := range dirs {
			all = append(all, clustersIn(ctx, e)...)
		}
	}
	return all, err
}

// clustersIn returns the clusters in a directory, with the numbers that all commands give them.
func clustersIn(ctx context.Context, e ledger.Entry) (all []testCluster) {
	paths := recordingsIn(e.Dir)
	found, _ := join.Clusters(ctx, paths, join.Options{}) // reading the source reports the error
	if len(found) <= 1 {
		return []testCluster{{Entry: e, source: join.Recordings{Paths: paths}}}
	}

	for _, c := range found {
		all = append(all, testCluster{e, join.Recordings{Paths: c.Paths, Options: join.Options{Cluster: c}}, c.Number})
	}
	return all
}
