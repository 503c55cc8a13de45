// Package savetest makes investigations with several branches, without running a cluster.
package savetest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/replay"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/sm"
)

// Run returns a run with a note and a write for each letter of a story. Stories that begin alike give runs that begin alike, and
// stories of equal length give equally many events.
func Run(t testing.TB, story string) replay.View {
	t.Helper()
	c := recordertest.NewCluster()
	for _, letter := range story {
		c.Add(sm.Event{Type: sm.Note, Text: string(letter) + " is the letter"})
		c.Write()
	}

	run := replay.NewTimeline()
	if err := errors.Join(run.AddKinds(recordertest.Kinds()), run.Append(c.Events)); err != nil {
		t.Fatal(err)
	}
	return run.View()
}

// Investigation returns one with a branch for each story. A branch forks from the earlier one that begins most like it.
func Investigation(t testing.TB, recorded int, stories ...string) save.Investigation {
	t.Helper()
	v := save.Investigation{Recorded: recorded, Current: recorded}
	for i, story := range stories {
		b := save.Branch{Number: i + 1, Run: Run(t, story)}
		b.End = notes.MomentOf(b.Run)

		longest := 0
		for k, earlier := range stories[:i] {
			if n := commonLetters(story, earlier); n >= longest {
				longest = n
				b.Parent = k + 1
				b.Fork = notes.MomentOf(Run(t, story[:n]))
			}
		}
		v.Branches = append(v.Branches, b)
	}
	return v
}

func commonLetters(a, b string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// Stories returns one to five stories of two letters, so that many of them begin alike.
func Stories(random *rand.Rand) (all []string) {
	for range 1 + random.IntN(5) {
		var story strings.Builder
		for range 1 + random.IntN(4) {
			fmt.Fprintf(&story, "%c", 'a'+random.IntN(2))
		}
		all = append(all, story.String())
	}
	return all
}
