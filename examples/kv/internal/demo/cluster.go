package demo

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// patience limits every wait. It is long because the computer may be busy.
const patience = time.Minute

// cluster is the servers that share a folder.
type cluster struct {
	dir     string
	servers []*server
}

// newCluster prepares the servers in dir. If dir is empty, it creates a temporary folder.
func newCluster(dir string, details bool) (*cluster, error) {
	var err error
	if dir == "" {
		dir, err = os.MkdirTemp("", "kv-")
	} else {
		dir, err = filepath.Abs(dir)
	}
	if err != nil {
		return nil, err
	}
	members, err := setUp(dir)
	if err != nil {
		return nil, err
	}
	c := &cluster{dir: dir}
	for _, id := range slices.Sorted(maps.Keys(members)) {
		c.servers = append(c.servers, &server{
			id:      id,
			address: members[id].HTTP,
			log:     filepath.Join(dir, id+".log"),
			args:    []string{"serve", "-launched", "-dir", dir, "-id", id, fmt.Sprint("-details=", details)},
		})
	}
	return c, nil
}

// pattern matches the recordings.
func (c *cluster) pattern() string { return filepath.Join(c.dir, "*.rsc") }

// start starts all servers, and returns their leader.
func (c *cluster) start(ctx context.Context) (*server, error) {
	for _, s := range c.servers {
		if err := s.start(); err != nil {
			return nil, err
		}
	}
	return c.settled(ctx)
}

// stop stops all servers that are running.
func (c *cluster) stop() error {
	errs := make(chan error)
	for _, s := range c.servers {
		go func() { errs <- s.stop() }()
	}
	var err error
	for range c.servers {
		err = errors.Join(err, <-errs)
	}
	return err
}

// settled waits until there is a leader and all servers have applied its whole log. It returns the leader.
func (c *cluster) settled(ctx context.Context) (*server, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, patience, fmt.Errorf("the servers do not agree after %v, see their logs in %s", patience, c.dir))
	defer cancel()
	for {
		var leader *server
		var all []status
		for _, s := range c.servers {
			if !s.running() && ctx.Err() == nil {
				return nil, s.failure()
			}
			if now, err := s.status(ctx); err == nil {
				all = append(all, now)
				if now.State == "Leader" {
					leader = s
				}
			}
		}
		behind := func(s status) bool { return s.Term != all[0].Term || s.Last != all[0].Last || s.Applied != s.Last }
		if leader != nil && len(all) == len(c.servers) && !slices.ContainsFunc(all, behind) {
			return leader, nil
		}
		if err := sleep(ctx, 50*time.Millisecond); err != nil {
			return nil, err
		}
	}
}
