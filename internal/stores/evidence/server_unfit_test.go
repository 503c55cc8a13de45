package evidence_test

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/stores/evidence"
)

func TestServerThatDiedOfItsFilesIsLeftOut(t *testing.T) {
	f := files(store("a", three, "1 2x9"), store("b", three, "1 2x9"), store("c", three, "1 2x9"))
	appended := f.Stores[0].Entries[9].Time()
	for at, want := range map[time.Time]string{
		{}:                       "b c",
		appended:                 "b c",
		appended.Add(-time.Hour): "a b c", // it has got entries since
	} {
		f.Known = []evidence.Identity{{Name: "a", Death: &evidence.Death{At: at}}}
		r, err := evidence.New(f).Recover(nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(r.Names(), " "); got != want {
			t.Errorf("a died at %v: got %s, expected %s", at, got, want)
		}
	}
}

func TestRecoveryNamesUnverifiedSnapshots(t *testing.T) {
	noChecksum := func(s *evidence.Store) { s.Snapshots[0].SetChecksum(evidence.NoChecksum) }
	c := cluster(
		store("a", five, "1 2x9", snapshot(5, 2), noChecksum),
		store("b", five, "1 2x9", from(6)), // its snapshot was not copied
		store("c", five, "1 2x9", snapshot(5, 2)),
		store("d", five, "1 2x9"),
	)
	for keep, want := range map[string]bool{"a": true, "b": true, "c": false, "d": false} {
		r, err := c.Recover([]string{keep})
		if err != nil {
			t.Fatal(err)
		}

		_, more := r.Headline()
		for _, text := range []string{more, strings.Join(r.Notices(), " ")} {
			if strings.Contains(text, "could not verify the snapshot of "+keep) != want {
				t.Errorf("keep %s: expected unverified to be %t in %q", keep, want, text)
			}
		}
	}
}
