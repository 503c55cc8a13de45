//go:build unix

package cli

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
	"raftscope/tui"
)

// The cockpit opens before the join has begun.
func TestServersInTheCockpit(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	for line, name := range map[string]string{"replay n1.rsc n2.rsc n3.rsc": "n1.rsc +2", "open n1.rsc n2.rsc": "n1.rsc +1", "open n2.rsc": "n2.rsc", "open .": "001"} {
		status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
			if l := src.Loading(); l.Read > 0 || src.Name != name {
				t.Errorf("%s: %q, before it was read: %+v", line, src.Name, l)
			}
			err := src.Load(ctx)
			if l := src.Loading(); !l.Complete || l.Damage.String() != "" || l.Size == 0 || l.Read != l.Size || !src.Timeline.Joined() {
				t.Errorf("%s: after it was read: %+v", line, l)
			}
			if err := src.Pool.Check(src.Timeline.View()); !errors.Is(err, engine.ErrReal) {
				t.Errorf("%s: acting gives %v", line, err)
			}
			return err
		}, strings.Fields(line)...)
		if status != 0 || errs != "" {
			t.Errorf("%s: status %d, errors %q", line, status, errs)
		}
	}
}

func TestServersChosenFromAList(t *testing.T) {
	recordLoners(t)
	presses := [][]string{{"down", "enter"}, {"q"}}
	var opened []string
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		if src.Cover == nil {
			err := src.Load(ctx)
			opened = append(opened, src.Timeline.View().Roster()...)
			return err
		}
		for _, key := range presses[0] {
			src.Cover.Key(key, "")
		}
		presses = presses[1:]
		return nil
	}, "replay", ".")
	if status != 0 || len(presses) > 0 || strings.Join(opened, " ") != "b" {
		t.Errorf("it has opened %q, and the keys %q are left. Status %d, errors %q", opened, presses, status, errs)
	}
}

// The cockpit waits for servers, lists the two that appear, and opens them once their files show that they talk.
func TestListOfFollowedClustersUpdates(t *testing.T) {
	tier.Slow(t)
	alone := servertest.Options{IDs: []string{"a", "b"}, Bootstrap: map[string][]string{"a": {"a"}, "b": {"b"}}}
	apart := servertest.Record(t, alone, func(c *servertest.Cluster) { c.Sleep(2 * time.Second) })
	joined := servertest.Record(t, alone, func(c *servertest.Cluster) {
		b := c.Servers[1].Member()
		c.Sleep(2 * time.Second)
		c.Servers[0].Raft().AddVoter(b.ID, b.Address, 0, 0)
		c.Sleep(4 * time.Second)
	})

	dir := t.TempDir()
	publish := func(paths []string) error { // both files at once
		link := filepath.Join(t.TempDir(), "link")
		return errors.Join(os.Symlink(filepath.Dir(paths[0]), link), os.Rename(link, filepath.Join(dir, "rec")))
	}
	if err := os.Symlink(t.TempDir(), filepath.Join(dir, "rec")); err != nil {
		t.Fatal(err)
	}

	var lists []bool
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) (err error) {
		lists = append(lists, src.Cover != nil)
		switch {
		case len(lists) == 1:
			err = publish(apart)
			src.Load(ctx)
		case src.Cover != nil:
			err = publish(joined)
			until(t, "the list ends", func() bool { return ctx.Err() != nil })
		default:
			go src.Load(ctx)
			until(t, "both servers run", func() bool { return src.Timeline.View().Node("a").Up && src.Timeline.View().Node("b").Up })
		}
		return err
	}, "replay", "--follow", filepath.Join(dir, "rec"))
	if status != 0 || !slices.Equal(lists, []bool{false, true, false}) {
		t.Errorf("the screens that were lists: %v. Status %d, errors %q", lists, status, errs)
	}
}

func TestServersFollowed(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		go src.Load(ctx) // never canceled
		until(t, "all writes were read", func() bool { return src.Loading().Following && src.Timeline.View().Calls() == 10 })
		if l := src.Loading(); l.Complete {
			t.Errorf("the servers still run: %+v", l)
		}
		return nil
	}, "replay", "--follow", ".")
	if status != 0 || errs != "" {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

func TestFollowWaitsForServers(t *testing.T) {
	tier.Slow(t)
	recordServers(t)
	dir := t.TempDir()
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		go src.Load(ctx)
		until(t, "it waits", func() bool { return src.Loading().Awaited == "a server to record" })
		if err := os.Rename("n1.rsc", filepath.Join(dir, "n1.rsc")); err != nil {
			return err
		}
		until(t, "all writes were read", func() bool { return src.Timeline.View().Calls() == 10 })
		return nil
	}, "replay", "--follow", dir)
	if status != 0 || errs != "" {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

func TestFollowedServersBeginAgainWithoutRoom(t *testing.T) {
	tier.Slow(t)
	recordLongServers(t)
	windowtest.Tiny(t, 4000)
	for _, name := range []string{"XDG_CACHE_HOME", "TMPDIR", "HOME"} {
		t.Setenv(name, "/dev/null")
	}
	var notices []string
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		notices = append(notices, src.Notice)
		src.Load(ctx)
		return nil
	}, "replay", "--follow", ".")
	// All of this run is in its last minute, so a third try would not get further.
	if len(notices) != 2 || !strings.Contains(notices[1], "begins again") || status == 0 || !strings.Contains(errs, window.ErrDisk.Error()) {
		t.Errorf("the cockpits said %q. Status %d, errors %q", notices, status, errs)
	}
}
