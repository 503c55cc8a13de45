package gocmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/engine/record/ledger"
	"raftscope/engine/record/spool"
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

// A node needs its file before anything shows which cluster it will join. So the files of tests are sorted afterwards.

// regroup gives the clusters in some directories one each, and returns the directories that have recordings then. A cluster stays
// where its first node is, unless an earlier cluster does.
func regroup(ctx context.Context, family []ledger.Entry) ([]ledger.Entry, error) {
	var paths []string
	entryOf := map[string]ledger.Entry{}
	for _, e := range family {
		for _, path := range recordingsIn(e.Dir) {
			paths = append(paths, path)
			entryOf[path] = e
		}
	}

	clusters, err := join.Clusters(ctx, paths, join.Options{Home: func(path string) string { return entryOf[path].Stem }})
	if err != nil || len(clusters) == 0 {
		return family, err
	}

	var sorted []ledger.Entry
	targets := map[string]string{}
	for _, b := range bundlesOf(clusters) {
		e := b.entry(entryOf)
		if slices.ContainsFunc(sorted, func(earlier ledger.Entry) bool { return earlier.Dir == e.Dir }) {
			e.Dir, err = ledger.NewDir(e.Stem)
			if err != nil {
				return slices.Concat(sorted, family), err
			}
		}
		sorted = append(sorted, e)

		for _, path := range b.paths {
			targets[path] = filepath.Join(e.Dir, filepath.Base(path))
		}
	}

	err = moveAll(paths, targets)
	for _, e := range family {
		removeIfUnused(e.Dir)
	}
	return sorted, err
}

// clusterBundle is clusters that stay in one directory. They share a file, or it takes all of them to see that a node never joined.
type clusterBundle struct {
	clusters []*join.Cluster // the first one started first
	paths    []string
}

func bundlesOf(rest []*join.Cluster) (all []clusterBundle) {
	slices.SortStableFunc(rest, func(a, b *join.Cluster) int { return a.From.Compare(b.From) })
	for len(rest) > 0 {
		var b clusterBundle
		for i := 0; i >= 0; i = slices.IndexFunc(rest, b.needs) {
			b.clusters = append(b.clusters, rest[i])
			b.paths = append(b.paths, rest[i].Paths...)
			rest = slices.Delete(rest, i, i+1)
		}
		all = append(all, b)
	}
	return all
}

func (b *clusterBundle) needs(c *join.Cluster) bool {
	return intersect(b.paths, c.Paths) || intersect(b.clusters, c.Apart)
}

func intersect[T comparable](a, b []T) bool {
	return slices.ContainsFunc(a, func(x T) bool { return slices.Contains(b, x) })
}

// entry returns the directory of the first node. If its test has passed, that of another node stands in.
func (b *clusterBundle) entry(entryOf map[string]ledger.Entry) ledger.Entry {
	first := slices.IndexFunc(b.paths, func(path string) bool { return filepath.Dir(path) == b.clusters[0].Dir })
	e := entryOf[b.paths[max(0, first)]]
	for _, path := range b.paths {
		if other := entryOf[path]; e.Result == ledger.Passed && other.Result != ledger.Passed {
			e.Test = other.Test
			e.Result = other.Result
		}
	}
	return e
}

// moveAll moves files to their targets. It takes two rounds, because two files can swap places.
func moveAll(paths []string, targets map[string]string) (err error) {
	now := slices.Clone(paths)
	for range 2 {
		for i, path := range paths {
			target, ok := targets[path]
			if !ok {
				continue
			}
			if free := freePath(target, now[i]); free != now[i] {
				err = errors.Join(err, os.Rename(now[i], free))
				now[i] = free
			}
		}
	}
	return err
}

// freePath returns the first of a.rsc, a-2.rsc and so on that is free, or is own.
func freePath(wanted, own string) string {
	stem, _ := spool.Stem(wanted)
	ending := strings.TrimPrefix(filepath.Base(wanted), stem)
	path := wanted
	for number := 2; ; number++ {
		if _, err := os.Lstat(path); err != nil || path == own {
			return path
		}
		path = filepath.Join(filepath.Dir(wanted), fmt.Sprint(stem, "-", number, ending))
	}
}

// removeIfUnused removes a directory that has at most the locks of killed recorders.
func removeIfUnused(dir string) {
	files, err := os.ReadDir(dir)
	if err == nil && !slices.ContainsFunc(files, func(f os.DirEntry) bool { return filepath.Ext(f.Name()) != ".lock" }) {
		os.RemoveAll(dir)
	}
}

// recordingsIn leaves out empty files, which a process leaves if it is killed at its start.
func recordingsIn(dir string) (paths []string) {
	files, _ := os.ReadDir(dir) // a test may have deleted it
	for _, f := range files {
		if info, err := f.Info(); err == nil && info.Size() > 0 && filepath.Ext(f.Name()) == ".rsc" {
			paths = append(paths, filepath.Join(dir, f.Name()))
		}
	}
	return paths
}
