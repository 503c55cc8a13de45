package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/join"
	"raftscope/replay/load"
	"raftscope/tui"
)

// This file chooses among the clusters in the recordings of servers.

func (f *cutFlags) addCluster(c *cobra.Command) {
	addNumber(c.Flags(), &f.cluster, "cluster", 1, math.MaxInt, "open cluster `N`, if your servers' recordings have several")
}

// clusterWords returns the flag that chooses a cluster, after a space. It is empty for 0.
func clusterWords(number int) string {
	if number == 0 {
		return ""
	}
	return fmt.Sprint(" --cluster ", number)
}

// withClusters finds the clusters of the input, and applies --cluster.
func (in *runFiles) withClusters(ctx context.Context) (*runFiles, error) {
	number := in.cut.cluster
	if in.servers == nil && number > 0 {
		return nil, fmt.Errorf("--cluster: %s is one run, and only the recordings of servers can have several clusters", in)
	}

	all, _ := join.Clusters(ctx, in.servers, join.Options{Name: in.copies.Shown}) // the join reports what is wrong with the files
	switch {
	case len(all) > 0 && number > len(all):
		return nil, fmt.Errorf("--cluster: got %d, but found only %s in %s", number, human.Plural(len(all), "cluster"), in)
	case len(all) <= 1:
	case number > 0:
		return in.forCluster(all[number-1]), nil
	default:
		in.clusters = all
	}
	return in, ctx.Err()
}

// forCluster returns the input for one of its clusters.
func (in *runFiles) forCluster(c *join.Cluster) *runFiles {
	one := *in
	one.clusters = nil
	one.cluster = c
	one.cut.cluster = c.Number
	one.servers = c.Paths
	return &one
}

// isAmbiguous reports whether the user must choose a cluster. If one has replaced all others, that is the default.
func (in *runFiles) isAmbiguous() bool {
	return len(slices.DeleteFunc(slices.Clone(in.clusters), func(c *join.Cluster) bool { return c.Replaced })) > 1
}

// eachCluster returns an input for each cluster. A period is for one cluster, which the join then picks.
func (in *runFiles) eachCluster() (all []*runFiles) {
	if in.clusters == nil || in.cut.given() {
		return []*runFiles{in}
	}
	for _, c := range in.clusters {
		all = append(all, in.forCluster(c))
	}
	return all
}

// warnIfReplaced says what a check of each cluster on its own cannot see.
func (in *runFiles) warnIfReplaced(w io.Writer) {
	if c := in.cluster; c != nil && c.Replaced {
		say(w, "a later cluster has the IDs of cluster %d, but none of its data. If it should have kept that data, it is lost. No invariant checks that", c.Number)
	}
}

func (in *runFiles) mustChoose() error {
	return fmt.Errorf("there are %d clusters in %s. To choose one, add --cluster N. To list them, type: raftscope check %s", len(in.clusters), in, in.shellArgs())
}

// failedSource is a load.Source that cannot be read.
type failedSource struct{ err error }

// Read implements load.Source.
func (s failedSource) Read(context.Context, load.Sink) error { return s.err }

// needsList reports whether the cockpit asks for a cluster. With --follow or a period, it takes the default if there is one.
func (in *runFiles) needsList(follow bool) bool {
	if follow || in.cut.given() {
		return in.isAmbiguous()
	}
	return in.clusters != nil
}

// replayClusters shows the list of clusters and the chosen one in turn, until the user quits the list. The list of followed
// servers also ends once there is nothing left to choose.
func replayClusters(c *cobra.Command, s streams, look cockpitFlags, in *runFiles, follow bool) error {
	p, err := s.newCockpit(look, "raftscope check "+in.shellArgs())
	if err != nil {
		return err
	}

	at := max(0, slices.IndexFunc(in.clusters, func(c *join.Cluster) bool { return !c.Replaced }))
	ctx := c.Context() // cleanly leaves the command with one that has ended
	for {
		var isChosen bool
		err := withCleanup(c, s, func() (err error) {
			at, isChosen, err = p.showClusters(c.Context(), in, at)
			return err
		})
		c.SetContext(ctx)

		continues := errors.Is(err, errRegrouped) || err == nil && isChosen
		if !continues {
			return err
		}

		if isChosen {
			if err := replayFiles(c, s, look, in.forCluster(in.clusters[at]), follow); err != nil {
				return err
			}
			c.SetContext(ctx)
		}

		if in.followed != nil {
			in = in.regrouped(ctx)
		}
		switch {
		case in.needsList(follow):
		case isChosen: // the user has quit the only cluster that is left
			return nil
		default:
			return replayFiles(c, s, look, in, follow)
		}
	}
}

// showClusters shows the list with the cursor on a row, and returns the cursor's last row. It fails with errRegrouped if followed
// servers form other clusters meanwhile.
func (p *cockpit) showClusters(ctx context.Context, in *runFiles, at int) (row int, isChosen bool, err error) {
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, leave := context.WithCancelCause(ctx)
	defer leave(nil)
	if in.followed != nil {
		watching.Go(func() {
			in.awaitRegrouping(ctx)
			leave(errRegrouped)
		})
	}

	title := fmt.Sprintf("%d clusters in %s", len(in.clusters), in)
	heads := []string{"N", "DIRECTORY", "START (UTC)", "LENGTH", "NODES"}
	list := tui.NewChooser(title, heads, in.clusterRows(), min(at, len(in.clusters)-1))
	err = p.show(ctx, tui.Source{Name: in.title(), Cover: list})
	row, isChosen = list.Chosen()
	return row, isChosen, err
}

func (in *runFiles) clusterRows() (rows [][]string) {
	for _, c := range in.clusters {
		dir, err := filepath.Rel(in.paths[0], c.Dir)
		if err != nil || !filepath.IsLocal(dir) {
			dir = c.Dir
		}

		nodes := strings.Join(c.Nodes, " ")
		length := human.Lasting(c.To.Sub(c.From))
		switch {
		case in.followed != nil && !c.Replaced: // its servers can still run and join
			length = "at least " + length
		case !c.Unjoined.IsZero():
			nodes += fmt.Sprintf(" (%d never joined)", c.Unjoined.Count())
		}
		rows = append(rows, []string{fmt.Sprint(c.Number), dir, c.From.Format(time.Stamp), length, nodes})
	}
	return rows
}
