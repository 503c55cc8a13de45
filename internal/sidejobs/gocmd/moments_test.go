package gocmd

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// newBugs is newShop, with the package in testdata/bugs.txt and moments.txt.
func newBugs(t *testing.T) shop {
	tier.Slow(t)
	testdata, err := filepath.Abs("testdata")
	s := newShop(t)
	s.check(err)
	for _, name := range []string{"bugs", "moments"} {
		s.write("bugs/"+name+"_test.go", s.read(filepath.Join(testdata, name+".txt")))
	}
	return s
}

// wantReports checks all that raftscope has said, with a pattern for each cluster.
func (s shop) wantReports(stderr string, want ...string) {
	s.Helper()
	text := strings.NewReplacer("raftscope:   ", "", "raftscope: ", "").Replace(stderr)
	got := regexp.MustCompile(`\sTo open its cluster.*\n`).Split(text, -1)
	if len(got) != len(want)+1 {
		s.Fatalf("want %d clusters, got:\n%s", len(want), stderr)
	}
	for i, pattern := range want {
		if !regexp.MustCompile(`(?s)^` + pattern + `$`).MatchString(got[i]) {
			s.Errorf("got\n%s\nwant %s", got[i], pattern)
		}
	}
}

// afterCleanup describes the nodes for a failure that comes after their shutdown.
const afterCleanup = "All nodes had stopped by then. Before that, a led."

func TestEachFailureIsToldOnce(t *testing.T) {
	s := newBugs(t)
	_, stderr := s.run(1, "test", "./bugs", "-run", "TestSuite")

	others := regexp.MustCompile(`raftscope:   The test had (.*)\. To open \w+, type: raftscope replay --worst ['"]?(.*TestSuite[\w-]*).*\n`)
	s.wantReports(others.ReplaceAllString(stderr, ""),
		`TestSuiteOnce failed at .* 4 writes: all ok.\n`+afterCleanup,
		`TestSuiteTwice failed at .* 4 writes: all ok.\nAt the failure, a led.`,
		`TestSuiteTwice failed at .* 6 writes: all ok.\nAt the failure, a led.`,
		`TestSuiteHarm failed at .* 7 writes: all ok.\n`+afterCleanup,
	)

	var got []string
	for _, line := range others.FindAllStringSubmatch(stderr, -1) {
		got = append(got, line[1])
		if len(recordingsIn(line[2])) == 0 {
			t.Errorf("%s is not kept", line[2])
		}
	}
	want := []string{"4 other clusters", "1 other cluster", "2 other clusters", "5 other clusters. The worst had errors of the FSM"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMomentsOfFailures(t *testing.T) {
	s := newBugs(t)
	stdout, stderr := s.run(1, "test", "./bugs", "-run", "Moment")
	s.wantText(stdout, "moments_test.go:73: got 2\n")
	s.wantReports(stderr,
		`TestMomentHeals failed at moments_test.go:38: "Not equal: 1 and 2".\nUntil then, raft did nothing notable. 3 writes: all ok.\n.*had not applied write 3.*`,
		`TestMomentLeaves failed at moments_test.go:48.\n.*\nAt the failure, a led.`,
		`TestMomentStopped failed at moments_test.go:55: "at once".\nUntil then, raft did nothing notable. 2 writes: all ok.\n`+afterCleanup,
		`TestMomentClosed failed at moments_test.go:63: "much later".\nUntil then, raft did nothing notable. 2 writes: all ok.\n`+afterCleanup,
		`TestMomentTable/counts failed at moments_test.go:73: "got 2".*Since the last test that passed.* 1 write: ok. Before that, there were errors of the FSM.*`,
		`TestMomentParent failed at an unknown moment.*`,
		`TestMomentShowsLater failed.* on c. That only showed after the failure.\n2 writes.*`,
		`TestMomentOuterT failed.*Since the last test that passed, raft did nothing notable. There were no writes.*`,
		`TestMomentLateFollower/adds failed.* 1 write: ok. Before that, there were errors of the FSM.*`,
		`TestMomentPanics panicked at moments_test.go:135, at an unknown moment.*During or after its deferred calls, a led.`,
	)

	_, stderr = s.run(1, "test", "./bugs", "-run", "Exits")
	s.wantReports(stderr, `TestExits failed at moments_test.go.*2 writes: all ok.*`)
}

func TestPassedTestWithAViolation(t *testing.T) {
	s := newBugs(t)
	_, stderr := s.run(0, "test", "./bugs", "-count=1", "-run", "PassesWithLoss|Mock")
	s.wantReports(stderr, `warning: TestPassesWithLoss passed. An invariant is broken: [^\n]*`)

	kept, _ := filepath.Glob(filepath.Join(s.temp, "raftscope-test-*", "bugs"))
	s.wantRecordings(strings.Join(kept, " "), "TestPassesWithLoss/a.rsc", "TestPassesWithLoss/b.rsc", "TestPassesWithLoss/c.rsc")
}

func TestUnknownPackageTesting(t *testing.T) {
	tier.FullOnly(t)
	s := newBugs(t)
	path := filepath.Join(s.plainGo("env", "GOROOT"), "src", "testing", "testing.go")
	s.write("testing.txt", strings.ReplaceAll(s.read(path), "frameSkip", "otherName"))
	s.write("overlay.json", fmt.Sprintf(`{"Replace": {%q: "testing.txt"}}`, path))

	_, stderr := s.run(1, "test", "./bugs", "-overlay", "overlay.json", "-run", "Leaves|Table")
	s.wantReports(stderr,
		`TestMomentLeaves failed at an unknown moment.\nUntil its end, .*\nAt the test's end, a led.`,
		`TestMomentTable/counts failed at an unknown moment.* 1 write: ok.*`,
	)
	s.wantText(stderr, errOtherTesting.Error())
}
