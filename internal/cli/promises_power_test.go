package cli

import (
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestPromiseDiskFaultsKeepTheirDigests(t *testing.T) {
	tier.Slow(t)
	needsReleasedRuns(t)
	for scenario, digest := range map[string]string{
		released(ninthRelease, "power.txt"):          "9bc7cb29037cfc9c",
		released(ninthRelease, "growth.txt"):         "ba5daa791a781a71",
		released(ninthRelease, "homework/fsync.txt"): "23a79d23273233d3",

		"fsync":            "23a79d23273233d3",
		"power-cut":        "e6d323e9a58cb6e8",
		"forgotten-vote":   "95a6160d9a3306d5",
		"free-list":        "323c9e0e36a28e59",
		"disk-cannot-grow": "2bda23a4e49b89d3",
	} {
		if out := succeeds(t, "run", scenario); !strings.Contains(out, " digest "+digest+"\n") {
			t.Errorf("%s has lost its digest:\n%s", scenario, out)
		}
	}
}

func TestPromiseLessonOnSyncs(t *testing.T) {
	tier.Slow(t)
	needsReleasedRuns(t)
	for _, lesson := range []string{"fsync", released(ninthRelease, "homework/fsync.txt")} {
		if out := succeeds(t, "learn", "--check", lesson, released(ninthRelease, "homework/fsync.rsc")); !strings.Contains(out, "solved with 6 actions") {
			t.Errorf("%s: %s", lesson, out)
		}
	}
}

// Only the sentences of a disk's notes say what it has cached and forgotten.
func TestPromiseNotesOfACache(t *testing.T) {
	for _, name := range []string{"power", "stripped"} {
		path := released(ninthRelease, "recordings/"+name+".rsc")
		for write, field := range map[string]string{"exec@3": `"lost": ?2967626\b`, "exec@4": `"cached": ?true`} {
			if out := succeeds(t, "tree", "--json", path, write); !regexp.MustCompile(field).MatchString(out) {
				t.Errorf("%s: the tree of %s lacks %s", name, write, field)
			}
		}

		if _, out, _ := command(t, "check", path); strings.Count(strings.Join(strings.Fields(out), " "), "lost power") < 5 {
			t.Errorf("%s: want five violations that name the power cut:\n%s", name, out)
		}
	}
}
