package window_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

func TestOldEntriesAfterMissingEvents(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, tiny)
	intact := scenariotest.Lines(t, "cluster leader=n1 SnapshotInterval=2s SnapshotThreshold=100 TrailingLogs=300\n"+
		"run until leader\nclient rate=100 set=1 concurrency=4\nadvance 9s\n")
	path := windowtest.Save(t, intact)
	rewrite(t, path, func(b []byte) []byte { return flipIn(b, len(b)/8) })
	whole := timelinetest.Recorded(t, path)
	r, _ := open(t, path)

	gap := 0
	for whole.At(gap+1).Missing() == 0 {
		gap++
	}
	before := whole.At(gap).ByKind(catalog.Entry)
	after := whole.View().ByKind(catalog.Entry)[len(before):]

	d, outdated := differences{t, map[string]int{}}, 0
	for _, events := range []int{gap + 3*tiny, whole.Events()} {
		w := whole.At(events)
		v, err := r.Run().At(t.Context(), events)
		if err != nil {
			t.Fatal(err)
		}
		d.compare(fmt.Sprint(events), entryCounts(w), entryCounts(v))
		if logs := text(func(out io.Writer) error { return v.LogsText(out, 80) }); !strings.Contains(logs, replay.OutdatedWords) {
			t.Errorf("the logs do not say that events are missing:\n%s", logs)
		}

		for _, entry := range append(before[len(before)-6:len(before):len(before)], after[:6]...) {
			ref := cond.Ref{Form: cond.ByID, Kind: catalog.Entry.Name(), ID: uint64(entry.ID())}
			with, _, err := window.WithLifetime(t.Context(), v, ref)
			if err != nil {
				t.Fatal(entry.Name(), err)
			}
			answers := ofMachine(with, ref)
			d.compare(fmt.Sprint(entry.Name(), " at ", events), ofMachine(w, ref), answers)

			if m := with.Find(ref); m.StateName() != intact.AtSeq(w.Seq()).Find(ref).StateName() {
				outdated++
				saysSo := strings.Contains(answers["tree"].(string), replay.OutdatedWords) && strings.Contains(answers["json"].(string), "may_be_outdated")
				if !saysSo || !m.EntryJSON().Outdated {
					t.Errorf("%s is not really %s, but its tree is\n%s", m.Name(), m.StateName(), answers["tree"])
				}
			} else if m.StateName() == catalog.Compacted && m.MayBeOutdated() {
				t.Errorf("%s is in its last state, but may be outdated", m.Name())
			}
		}
	}
	if outdated == 0 {
		t.Error("no entry has missed a change of its state")
	}
}

// entryCounts returns how many entries are in each state.
func entryCounts(v replay.View) map[string]any {
	all := map[string]any{}
	for _, s := range v.Timeline().Kind(catalog.Entry.Name()).States() {
		all["entries "+s.Name] = v.CountOn(catalog.Entry, "", s.Name)
	}
	return all
}
