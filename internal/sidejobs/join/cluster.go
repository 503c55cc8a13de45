package join

import (
	"cmp"
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"raftscope/internal/base/nodename"
	"raftscope/internal/explain/unjoined"
)

// Cluster is one of the clusters in some files. Options.Cluster opens it.
type Cluster struct {
	Number   int      // from 1, by directory and start
	Dir      string   // of the server that started first, as Options.Name calls it
	Paths    []string // its files, which can also have other clusters
	Nodes    []string // those with a recording
	From, To time.Time

	Replaced bool       // a later cluster has taken over its directory and IDs
	Apart    []*Cluster // they ran next to it, and one of each pair is a single node that never joined
	Unjoined unjoined.Nodes

	owners map[lifeKey]*Cluster // of all lives in the files
}

// excludes reports whether a life is known to be of another cluster. A nil Cluster excludes none.
func (c *Cluster) excludes(key lifeKey) bool { return c != nil && cmp.Or(c.owners[key], c) != c }

// How much Clusters reads at least at each end of a life. A test writes many tiny batches.
const (
	endBatches = 48
	endBytes   = 512 << 10
)

// Clusters lists the clusters in some files. It only reads both ends of long lives. Of the options, it uses Name, Home and Watch.
func Clusters(ctx context.Context, paths []string, opt Options) ([]*Cluster, error) {
	r := newRun(Options{Name: opt.Name, Home: opt.Home, Watch: opt.Watch})
	r.roster.unlimited = true
	defer r.Close()
	if err := r.scanAll(ctx, paths); err != nil {
		return nil, err
	}

	files := map[*serverLife][]string{}
	for _, l := range r.lives {
		for i, e := range l.found {
			if i == 0 || e.file != l.found[i-1].file {
				files[l] = append(files[l], e.file.path)
			}
		}
		l.keepEnds()
	}
	if err := r.surveyAll(ctx); err != nil {
		return nil, err
	}

	found, err := r.partition(ctx)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(found, func(c, d *lifeCluster) int { return nodename.Compare(c.dir(), d.dir()) })
	return r.describe(found, files), nil
}

// keepEnds spares the survey the middle of a life.
func (l *serverLife) keepEnds() {
	found := l.takeFound()
	first, last := found[0].number, found[len(found)-1].number
	var bytes uint64
	for _, e := range found {
		bytes += uint64(e.length)
	}

	kept := max(endBatches, endBytes*uint64(len(found))/max(bytes, 1))
	l.found = slices.DeleteFunc(found, func(e batchInfo) bool { return min(e.number-first, last-e.number) >= kept })
}

func (r *Run) describe(found []*lifeCluster, files map[*serverLife][]string) (all []*Cluster) {
	owners := map[lifeKey]*Cluster{}
	described := map[*lifeCluster]*Cluster{}
	replaced := replacedOf(found)
	for i, c := range found {
		d := &Cluster{Number: i + 1, Dir: c.dir(), From: date(c.lives[0].born()), To: date(c.died()), Replaced: replaced[c], owners: owners}
		d.Nodes = nodesOf(c.lives)
		d.Unjoined = c.unjoined(found)
		for _, l := range c.lives {
			d.Paths = append(d.Paths, files[l]...)
		}
		d.Paths = slices.Compact(slices.Sorted(slices.Values(d.Paths)))
		described[c] = d
		all = append(all, d)
	}

	for i, c := range found {
		for _, other := range c.apart(found) {
			all[i].Apart = append(all[i].Apart, described[other])
		}
	}
	for key, l := range r.lifeOf {
		owners[key] = described[l.cluster]
	}

	// A file without calls goes with a cluster next to it, which then warns of it.
	for _, f := range r.files {
		if f.batches == 0 && len(all) > 0 {
			i := max(0, slices.IndexFunc(all, func(c *Cluster) bool { return c.Dir == filepath.Dir(f.name) }))
			all[i].Paths = append(all[i].Paths, f.path)
		}
	}
	return all
}

// furtherDir matches the directories in which a program from "raftscope go" records IDs that are in use.
var furtherDir = regexp.MustCompile(`^cluster-\d+$`)

// homeOf returns the directory that a life shares with the other servers of its program or test.
func (r *Run) homeOf(l *serverLife) string {
	dir := filepath.Dir(l.path())
	switch name := filepath.Base(dir); {
	case r.options.Home != nil:
		return r.options.Home(l.first().file.path)
	case name == string(l.server.ID) || furtherDir.MatchString(name):
		return filepath.Dir(dir)
	}
	return dir
}

func (c *lifeCluster) dir() string { return filepath.Dir(c.lives[0].path()) }

func (c *lifeCluster) died() (last time.Duration) {
	for _, l := range c.lives {
		last = max(last, l.died())
	}
	return last
}

func nodesOf(lives []*serverLife) (names []string) {
	for _, l := range lives {
		names = append(names, l.server.Node)
	}
	slices.SortFunc(names, nodename.Compare)
	return slices.Compact(names)
}

func haveOneID(a, b *serverLife) bool { return a.server == b.server }

// soleMember returns a life of the only member that the cluster ever had, or nil.
func (c *lifeCluster) soleMember() (only *serverLife) {
	for _, l := range c.lives {
		switch {
		case l.isEmpty():
		case len(l.members) != 1 || !l.members[l.server] || len(l.peers) > 0:
			return nil
		default:
			only = l
		}
	}
	return only
}

// apart returns the clusters that c could have been one with, see Cluster.Apart. Clusters with an ID in common are meant to be two.
func (c *lifeCluster) apart(all []*lifeCluster) []*lifeCluster {
	return slices.DeleteFunc(slices.Clone(all), func(other *lifeCluster) bool {
		hasLoner := c.soleMember() != nil || other.soleMember() != nil
		return !hasLoner || !c.has(other, ranTogether) || c.has(other, haveOneID)
	})
}

// unjoined returns the nodes in c or next to it that never joined.
func (c *lifeCluster) unjoined(all []*lifeCluster) unjoined.Nodes {
	joined := map[*knownServer]bool{}
	for _, l := range c.lives {
		joined[l.server] = joined[l.server] || !l.isEmpty() || !l.evidence.started
	}
	empty := slices.DeleteFunc(slices.Clone(c.lives), func(l *serverLife) bool { return joined[l.server] })

	var alone []*serverLife
	for _, other := range c.apart(all) {
		alone = append(alone, c.soleMember(), other.soleMember())
	}
	alone = slices.DeleteFunc(alone, func(l *serverLife) bool { return l == nil })
	return unjoined.Nodes{Empty: nodesOf(empty), Alone: nodesOf(alone)}
}

// replacedOf returns the clusters that a later one has replaced. It only compares the wall clock of a server with itself.
func replacedOf(all []*lifeCluster) map[*lifeCluster]bool {
	sharePlace := func(a, b *serverLife) bool { return haveOneID(a, b) && areNeighbors(a, b) }
	outlasts := func(a, b *serverLife) bool { return haveOneID(a, b) && (a.born() >= b.born() || a.isTwinOf(b)) }

	replaced := map[*lifeCluster]bool{}
	for _, c := range all {
		if !slices.ContainsFunc(all, func(later *lifeCluster) bool { return c.has(later, sharePlace) && !c.has(later, outlasts) }) {
			continue
		}
		replaced[c] = true

		for _, older := range all { // whatever ended there before it began is old too
			if older.died() < c.lives[0].born() && older.has(c, areNeighbors) && !older.has(c, haveOneID) {
				replaced[older] = true
			}
		}
	}
	return replaced
}
