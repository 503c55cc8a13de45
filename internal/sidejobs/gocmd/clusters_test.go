package gocmd

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"raftscope/engine/record/ledger"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/tier"
)

// newGroups is newShop, with the package in testdata/groups.txt.
func newGroups(t *testing.T) shop {
	tier.Slow(t)
	tests, err := os.ReadFile("testdata/groups.txt")
	s := newShop(t)
	s.check(err)
	s.write("groups/groups_test.go", string(tests))
	t.Setenv("GOPROXY", "off")
	return s
}

// groupsIn returns the groups that the lives of a cluster are truly of.
func (s shop) groupsIn(c testCluster) (tags []int) {
	run, err := join.Open(s.Context(), c.source.Paths, c.source.Options)
	s.check(err)
	defer run.Close()

	for step, err := range run.Steps(s.Context()) {
		s.check(err)
		if step.Phase == join.Begins {
			tags = append(tags, int(step.Stretch.Head.Server.CommitTimeout%time.Millisecond))
		}
	}
	slices.Sort(tags)
	return slices.Compact(tags)
}

func TestEachGroupIsOneCluster(t *testing.T) {
	s := newGroups(t)
	dir := s.keep()
	seeds := tier.Size(60)
	s.run(0, "test", "./groups", "-run", "Random", fmt.Sprint("-count=", seeds))

	found := map[int]int{}
	dirs, err := filepath.Glob(filepath.Join(dir, "groups/*"))
	s.check(err)
	for _, dir := range dirs {
		for _, c := range clustersIn(t.Context(), ledger.Entry{Dir: dir}) {
			tags := s.groupsIn(c)
			if len(tags) > 1 {
				t.Errorf("%s mixes the groups %d", c.args(), tags)
			}
			for _, tag := range tags {
				found[tag]++
			}
		}
	}

	for seed := range seeds {
		for group := range 3 {
			if n := found[10*seed+group]; n != 1 {
				t.Errorf("seed %d: group %d is in %d clusters", seed, group, n)
			}
		}
	}
}

func TestFailedTestsKeepAllClusters(t *testing.T) {
	s := newGroups(t)
	_, stderr := s.run(1, "test", "./groups", "-run", "Fails|Passes")

	var dir string
	var got []string
	for _, line := range regexp.MustCompile(`raftscope replay --worst ['"]?(.*)[/\\](Test[\w.-]+)['"]?( --cluster \d)?`).FindAllStringSubmatch(stderr, -1) {
		dir = line[1]
		got = append(got, line[2]+line[3])
	}
	want := []string{"TestFailsInSteps.start", "TestFailsApart --cluster 2", "TestFailsApart --cluster 1", "TestChild"}
	if !slices.Equal(got, want) {
		t.Fatalf("the lines open %q, want %q:\n%s", got, want, stderr)
	}

	s.wantText(stderr, "TestFailsInSteps/write failed at groups_test.go")
	s.wantText(stderr, "TestFailsAfterChild failed at an unknown moment")
	s.wantRecordings(dir, "TestChild/child.rsc", "TestFailsApart/a.rsc", "TestFailsApart/b.rsc", "TestFailsInSteps.start/a.rsc", "TestFailsInSteps.start/b.rsc")
	s.wantWrites(filepath.Join(dir, "TestFailsInSteps.start/a.rsc"), 2)
}
