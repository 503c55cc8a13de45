package evidence_test

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/stores/evidence"
)

func predicted(t *testing.T, c *evidence.Cluster, keep string) *evidence.Recovery {
	t.Helper()
	r, err := c.Recover(strings.Fields(keep))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// betterText returns the better choices, like "a b, c".
func betterText(r *evidence.Recovery) string {
	var choices []string
	for _, choice := range r.Better {
		var names []string
		for _, s := range choice.Keep {
			names = append(names, s.Name)
		}
		choices = append(choices, strings.Join(names, " "))
	}
	return strings.Join(choices, ", ")
}

func TestUnverifiedServersRankLower(t *testing.T) {
	flaws := map[string]option{
		"no checksum": func(s *evidence.Store) { s.Snapshots[0].SetChecksum(evidence.NoChecksum) },
		"partial":     func(s *evidence.Store) { s.Snapshots[0].SetChecksum(evidence.ChecksumPartial) },
		"missing":     func(s *evidence.Store) { from(3)(s); s.Snapshots = nil },
		"log":         func(s *evidence.Store) { s.NoteLog(evidence.LogUncertain) },
	}
	const behind, committed, ahead = "1 2x4", "1 2x9", "1 2x11"
	for _, c := range []struct {
		logs                 [3]string
		flawed, keep         string
		wantKeep, wantBetter string
	}{
		{[3]string{behind, committed, ahead}, "", "a", "a", "c, b"},
		{[3]string{behind, committed, ahead}, "c", "a", "a", "b, c"},
		{[3]string{behind, committed, ahead}, "c", "c", "c", "b"},
		{[3]string{behind, committed, ahead}, "c", "b c", "b c", "b"},
		{[3]string{behind, committed, ahead}, "c", "", "a b", ""},
		{[3]string{behind, committed, ahead}, "b c", "a", "a", "c, b"}, // a is verified, but loses more
		{[3]string{behind, committed, committed}, "b c", "", "a b c", ""},
		{[3]string{behind, committed, committed}, "b", "a", "a", "c, b"},
		{[3]string{committed, committed, committed}, "a", "", "b c", ""},
		{[3]string{committed, committed, committed}, "a b c", "", "a b c", ""},
	} {
		for flawName, flaw := range flaws {
			if flawName == "missing" && c.flawed == "a b c" {
				continue // no file would have the members
			}

			var stores []*evidence.Store
			for i, name := range []string{"a", "b", "c"} {
				stores = append(stores, store(name, three, c.logs[i], snapshot(2, 2)))
				if strings.Contains(c.flawed, name) {
					flaw(stores[i])
				}
			}

			r := predicted(t, cluster(stores...), c.keep)
			if strings.Join(r.Names(), " ") != c.wantKeep || betterText(r) != c.wantBetter {
				t.Errorf("%s, %+v: keeps %v, and %q is better", flawName, c, r.Names(), betterText(r))
			}
		}
	}
}

// Leaving out an unverified server must not make a recovery seem necessary.
func TestOutrankedServerCanStillStart(t *testing.T) {
	r := predicted(t, cluster(store("a", three, "1 2x9", snapshot(5, 2)), store("b", three, "1 2x9", from(6))), "")
	text, more := r.Headline()
	isNamed := strings.HasPrefix(more, "If you recover a anyway,") && strings.Contains(more, "b is left out, because a verified server loses no more.")
	if text != "You need no recovery if you can start a and b." || !isNamed {
		t.Errorf("got %s %s", text, more)
	}
}

func TestWithheldPeers(t *testing.T) {
	failed := func(s *evidence.Store) { s.Snapshots[0].Problem = "its state.bin is missing" }
	differing := files(store("a", three, "1 2x4"), store("b", three, "1 2x9"), store("c", three, "1 2x11"))
	listed, cutOff := differing, files(store("a", three, "1 2x9"))
	listed.Peers = []evidence.Peers{{Path: "peers.json", Members: three}}
	cutOff.Unused = []evidence.UnusedFile{{Path: "all.tar", What: "cut off", Partly: true}}
	seven := members("a", "b", "c", "d", "e", "f", "g")
	moved := files(store("a", three, "1 2x9"), store("b", three, "1 2x9"))
	moved.Known = []evidence.Identity{{Name: "b", ID: "b", OwnAddress: "10.0.0.9:8300"}}

	for name, c := range map[string]struct {
		files      evidence.Files
		keep, want string // want is a part of the remedy; empty if nothing is withheld
	}{
		"alike":          {files(store("a", three, "1 2x9"), store("b", three, "1 2x9")), "", "To recover anyway, type: keep a b"},
		"survivor":       {files(store("a", three, "1 2x9")), "", "If they are gone, type: keep a"},
		"named survivor": {files(store("a", three, "1 2x9")), "a", ""},
		"half":           {files(store("a", five[:4], "1 2x9"), store("b", five[:4], "1 2x9")), "", "If they are gone, type: keep a b"},
		"moved":          {moved, "", ""},
		"differing":      {differing, "", "To recover anyway, type: keep c"},
		"three of seven": {files(store("a", seven, "1 2x9"), store("b", seven, "1 2x6"), store("c", seven, "1 2x6")), "", "Instead, type: keep a"},
		"named":          {differing, "a b c", ""},
		"listed":         {listed, "", ""},
		"split":          {files(vaultSplit()...), "", "Choose a side, and type one of these: keep "},
		"only damaged":   {files(store("a", three, "1 2x9", snapshot(5, 2), failed)), "", "To take the risk, type: keep a"},
		"cut off":        {cutOff, "", "Collect the files again. To use these anyway, type: keep a"},
	} {
		r := predicted(t, evidence.New(c.files), c.keep)
		got := ""
		if r.Withheld() != "" {
			got = r.Remedy(func(keep []string) string { return "keep " + strings.Join(keep, " ") })
		}
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got %q, expected %q", name, got, c.want)
		}
	}
}

func TestFilesOlderThanTheirLog(t *testing.T) {
	f := files(store("a", three, "1 2x9"), store("b", three, "1 2x9"), store("c", three, "1 2x9"))
	appended := f.Stores[0].Entries[9].Time()
	for reached, want := range map[evidence.LoggedProgress]bool{
		{Term: 2, Snapshot: 10}:                 false,
		{Term: 3}:                               true,
		{Term: 2, Snapshot: 11}:                 true,
		{Term: 3, At: appended.Add(time.Hour)}:  true,
		{Term: 3, At: appended.Add(-time.Hour)}: false, // the log is of an earlier cluster
	} {
		f.Known = []evidence.Identity{{Name: "a", Reached: reached}}
		r := predicted(t, evidence.New(f), "")
		report := r.Report(1000)
		isTold := strings.HasPrefix(report, "! The files of a are older than its server log.")
		if isTold != want || strings.Contains(report, "log keeps") == want || strings.Contains(r.Withheld(), "out of date") != want {
			t.Errorf("%+v: expected the files to be outdated: %t:\n%s", reached, want, report)
		}
	}
}
