package cli

// 1.0.0 is the first release that moves branches to disk, and saves them from there.

import (
	"reflect"
	"slices"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/save"
	"raftscope/sm"
)

const keptOfTenthRelease = "kept/20270104-194537-3814357327.rsc"

// savedBranch is what a file must still say about a branch.
type savedBranch struct {
	Events int
	Digest string
	Notes  []string
}

// releasedInvestigation opens a saved run, and returns its branches by number.
func releasedInvestigation(t *testing.T, release, name string) (save.Investigation, map[int]savedBranch) {
	t.Helper()
	file, err := save.Open(released(release, name))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := file.ReadBranches(); err != nil || file.Unreadable != nil {
		t.Fatalf("%s: %v, %v", name, err, file.Unreadable)
	}

	all := map[int]savedBranch{}
	for _, b := range file.Investigation.Branches {
		all[b.Number] = summaryOfBranch(t, b)
	}
	return file.Investigation, all
}

func summaryOfBranch(t *testing.T, b save.Branch) (summary savedBranch) {
	t.Helper()
	var digest sm.Digest
	err := b.Events(t.Context(), func(events []sm.Event) error {
		for i := range events {
			digest.Add(&events[i])
		}
		summary.Events += len(events)
		return nil
	})
	if err != nil {
		t.Fatalf("branch %d: %v", b.Number, err)
	}

	summary.Digest = digest.String()
	for _, note := range b.Notes {
		summary.Notes = append(summary.Notes, note.Text)
	}
	return summary
}

func TestPromiseBranchesFromDisk(t *testing.T) {
	want := map[int]savedBranch{
		1: {8951, "d22063d5c5f3031e", []string{"medlar", "quince", "açaí ✓ 桃"}},
		2: {8466, "e6c5ecbf05ad1c7f", []string{"medlar", "rowan"}},
		3: {8939, "5596b21b8891793c", []string{"medlar", "sloe"}},
		5: {8191, "615697a8acce8835", []string{"medlar", "yuzu"}},
		6: {17251, "ac71aec17685d1b0", []string{"medlar", "tamarind"}},
		7: {11379, "1f09f853484efeec", []string{"medlar", "wolfberry"}},
	}
	work, got := releasedInvestigation(t, tenthRelease, "recordings/branches.rsc")
	if !reflect.DeepEqual(got, want) || work.Current != 6 {
		t.Errorf("the saved run is on branch %d, and has\n%v, want\n%v", work.Current, got, want)
	}
	if breaks := work.Main().Breaks; len(breaks) != 1 || breaks[0].Cond != "kind:truncate" {
		t.Errorf("got the breakpoints %+v, want kind:truncate", breaks)
	}

	last := want[7]
	last.Notes = append(last.Notes, "xigua")
	want[7] = last
	work, got = releasedInvestigation(t, tenthRelease, keptOfTenthRelease)
	if !reflect.DeepEqual(got, want) || work.Current != 7 {
		t.Errorf("the kept run is on branch %d, and has\n%v, want\n%v", work.Current, got, want)
	}
}

func TestPromiseBranchesOfAHeldTruncation(t *testing.T) {
	for name, lastNotes := range map[string][]string{
		"recordings/branches.rsc":             {"loquat", "persimmon"},
		"kept/20270108-102319-1360328806.rsc": {"loquat", "persimmon", "rambutan"},
	} {
		want := map[int]savedBranch{
			1: {4167, "2428e16a729793ce", []string{"loquat", "nectarine"}},
			2: {4114, "567e059ed78396c7", []string{"loquat", "ólífa ✓ 梨"}},
			3: {5848, "6d3b0bcab2f791da", lastNotes},
		}
		work, got := releasedInvestigation(t, eleventhRelease, name)
		if !reflect.DeepEqual(got, want) || work.Current != 3 {
			t.Errorf("%s is on branch %d, and has\n%v, want\n%v", name, work.Current, got, want)
		}
		if breaks := work.Main().Breaks; len(breaks) != 2 || breaks[0].Cond != "kind:truncate" || !breaks[1].Disabled {
			t.Errorf("%s has the breakpoints %+v, want kind:truncate and a disabled one", name, breaks)
		}
	}
}

func TestPromiseFilesOfOneBranch(t *testing.T) {
	for name, want := range map[string]struct {
		events       int
		digest, note string
	}{
		"recordings/one-of-all.rsc": {8466, "e6c5ecbf05ad1c7f", "rowan"},
		"recordings/unreported.rsc": {12567, "ba40d076624f8a72", "zucchini"},
		"recorded/rec.rsc":          {466, "b6ce0aacfa6da71f", "acerola"},
		"recorded/rec-2.rsc":        {489, "0d829482d1c1295a", "acerola"},
	} {
		work, branches := releasedInvestigation(t, tenthRelease, name)
		got := branches[work.Recorded]
		if got.Events != want.events || got.Digest != want.digest || !slices.Contains(got.Notes, want.note) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}

func TestPromiseRecordingHasLaterBranches(t *testing.T) {
	work, branches := releasedInvestigation(t, tenthRelease, "recorded/rec.rsc")
	if len(branches) != 6 || work.Current != 6 || work.Recorded == work.Current {
		t.Errorf("got %d branches, of which %d is current and %d recorded", len(branches), work.Current, work.Recorded)
	}
	if got := branches[2]; got.Events != 489 || got.Digest != "0d829482d1c1295a" {
		t.Errorf("branch 2 is %v, want the events of rec-2.rsc", got)
	}
}

func TestPromiseUnreportedCluster(t *testing.T) {
	work, _ := releasedInvestigation(t, tenthRelease, "recordings/unreported.rsc")
	if got := work.Main().Cluster; !reflect.DeepEqual(got, &save.Cluster{Unreported: true}) {
		t.Errorf("got %+v, want an unreported cluster without rules", got)
	}
}

func TestPromiseWritesLostLater(t *testing.T) {
	tier.Slow(t)
	type period struct {
		LostLater int `json:"lost_later"`
	}
	got := decode[struct{ Periods []period }](t, succeeds(t, "slow", "--json", released(tenthRelease, "recordings/branches.rsc")))
	if !slices.Contains(got.Periods, period{LostLater: 4}) {
		t.Errorf("got %+v, want a period that has lost 4 writes later", got.Periods)
	}
}

func TestPromiseNotesKeepTheirPages(t *testing.T) {
	pages := []string{"medlar", "sapote ✓ 柿", "feijoa", "jujube", "tamarind"}
	for name, lastNotes := range map[string][]string{"recordings/talk.rsc": nil, "kept/20270110-064246-647298113.rsc": {"longan"}} {
		work, branches := releasedInvestigation(t, twelfthRelease, name)
		want := savedBranch{1601, "4d78309ced20b543", slices.Concat(pages, lastNotes)}
		if got := branches[2]; !reflect.DeepEqual(got, want) || len(branches) != 2 || !slices.Contains(branches[1].Notes, "quince") {
			t.Errorf("%s has the branches\n%v, want as the second\n%v", name, branches, want)
		}

		places := map[string]bool{}
		for _, note := range work.Main().Notes[:len(pages)] {
			places[note.Place.String()] = true
		}
		if len(places) != len(pages) {
			t.Errorf("%s: got the places %v, want another one for each note", name, places)
		}
	}
}
