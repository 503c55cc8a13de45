package cli

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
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

// A fault that ended on a false verdict now lasts longer. A wait still repeats, because it ends where the next command begins.
func TestPromiseCorrectedVerdicts(t *testing.T) {
	needsReleasedRuns(t)
	succeeds(t, "share", released(ninthRelease, "recordings/run-safe.rsc"))

	for name, want := range map[string]string{
		"until-safe": "In release 0.9.0, it could be safe while a rival",
		"until-fate": "In release 0.9.0, a write that a power cut had taken",
	} {
		journal, err := engine.JournalOf(timelinetest.Recorded(t, released(ninthRelease, "recordings/"+name+".rsc")).View())
		if err != nil {
			t.Fatal(err)
		}

		s, err := engine.Resume(t.Context(), journal, engine.SessionOptions{})
		if s != nil {
			s.Close()
		}
		if !errors.Is(err, engine.ErrDiverged) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want the correction", name, err)
		}
	}
}
