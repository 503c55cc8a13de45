package html

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm/catalog"
)

// retriedLoad has writes and reads that need several attempts, and all succeed.
const retriedLoad = `cluster nodes=3 seed=34 leader=n1
run until leader
client rate=20 set=80 get=20 retry=on
advance 500ms
hold disk n1
advance 1s
crash n1
advance 5s
client stop
advance 3s`

// lostLoad has a harmless fault, and long after it a power cut that takes acknowledged writes and entries that survive elsewhere.
const lostLoad = `cluster nodes=3 seed=11 leader=n1
run until leader
client rate=30 set=1
delay disk n3 by=5ms for=1s
advance 4s
disk n2 nosync flush=60s
advance 2s
note n3 goes next
cut n3 for=2s
advance 1s
crash n1 for=6s
crash n2 power for=1s
advance 12s
client stop
advance 1s
expect violation acknowledged-write; expect violation leader-completeness; expect violation state-machine-safety`

func groupOf(t *testing.T, p *Page, title string) *treeGroup {
	t.Helper()
	i := slices.IndexFunc(p.content.Groups, func(g *treeGroup) bool { return g.Title == title })
	if i < 0 || len(p.content.Groups[i].Trees) == 0 {
		t.Fatalf("the page has no trees under %q", title)
	}
	return p.content.Groups[i]
}

func TestTreeOfARetriedWriteIsAboutTheWholeCall(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, retriedLoad)
	p, page := written(t, run, Budget/5)
	v := run.View()

	for _, tree := range groupOf(t, p, "The slowest writes that succeeded").Trees {
		call := facts.CallOf(v, run.Machine(tree.Ref.id))
		var shown time.Duration
		for _, part := range tree.Parts {
			took, err := time.ParseDuration(strings.Join(strings.Fields(part.Value), ""))
			if err != nil {
				t.Fatal(err)
			}
			shown += took
		}
		// Parts below a hundredth are left out, and each has three digits.
		if took := time.Duration(call.Took); shown < took*95/100 || shown > took*101/100 {
			t.Errorf("%s took %v, but its parts add up to %v", tree.Ref.Name, took, shown)
		}
		if tree.Mark != markGood || tree.Root.Mark != markBad || tree.Attempts != len(call.Attempts) {
			t.Errorf("%s is %s in %d attempts, and the first one is %s", tree.Ref.Name, tree.Mark, tree.Attempts, tree.Root.Mark)
		}
	}

	if got, want := groupOf(t, p, "Attempts to read").Total(), len(v.ByKind(catalog.Read)); got != want {
		t.Errorf("the page counts %d attempts to read, want %d", got, want)
	}
	if got, want := groupOf(t, p, "Attempts to write").Total(), len(v.ByKind(catalog.Exec)); got != want {
		t.Errorf("the page counts %d attempts to write, want %d", got, want)
	}
	if strings.Contains(page, "<h3>Reads</h3>") {
		t.Error("the page calls attempts reads")
	}
}

func TestPageOfLostWritesAgreesWithItsHeadline(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, lostLoad)
	p, _ := written(t, run, Budget/2)
	c, v := &p.content, run.View()

	lost := groupOf(t, p, "Acknowledged writes that were lost")
	if want := strconv.Itoa(lost.Total()) + " acknowledged writes were lost."; c.Headline != want || lost.Above() == 0 {
		t.Errorf("the headline is %q, and the list has %d writes, with %d in earlier lists", c.Headline, lost.Total(), lost.Above())
	}
	for _, tree := range slices.Concat(lost.Trees, groupOf(t, p, "Involved in a violation").Trees) {
		if tree.Mark != markBad {
			t.Errorf("%q has the mark %s", tree.Headline, tree.Mark)
		}
	}

	index := facts.IndexOf(v.Outcome(run.Machine(c.First.Ref.id)).Entry)
	if !hasBox(string(c.First.Picture), index) {
		t.Errorf("the first picture has no box for the lost entry %d: %s", index, text(string(c.First.Picture)))
	}
	if messages := text(string(c.Messages)); !strings.Contains(messages, "n2 loses power") || strings.Contains(messages, "delay disk") {
		t.Errorf("the messages are not those of the power cut: %.300s", messages)
	}
}

// hasBox reports whether an entry is in none of the ranges that a picture of logs folds into one box.
func hasBox(picture string, index uint64) bool {
	folds := regexp.MustCompile(`>(\d+)–(\d+)</text>`).FindAllStringSubmatch(picture, -1)
	return len(folds) > 0 && !slices.ContainsFunc(folds, func(fold []string) bool {
		first, _ := strconv.ParseUint(fold[1], 10, 64)
		last, _ := strconv.ParseUint(fold[2], 10, 64)
		return first <= index && index <= last
	})
}

func TestNotesLeadToTheirTrees(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader\nclient rate=200 set=1\nadvance 1s\nnote <b>halfway</b>\n"+
		"advance 1s\nclient stop\nadvance 1s\ntruncate plan")
	v := run.View()
	opened, named, selected := v.Exec(300).Machine, v.Exec(301).Machine, v.Newest(catalog.Append, "n2").Machine
	note := notes.Note{
		Moment: notes.MomentOf(v), Text: fmt.Sprintf("like %s, unlike exec#999999 and append#%d", named.Name(), named.ID()),
		Place: grammar.Place{Page: grammar.PageTree, Subject: opened.Ref(), Row: selected.Ref()},
	}
	p, err := newPage(t.Context(), v, Source{Notes: notes.List{note}}, Budget/10)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := p.Write(&b); err != nil {
		t.Fatal(err)
	}

	_, section, _ := strings.Cut(b.String(), `<section id="notes">`)
	section, _, _ = strings.Cut(section, "</section>")
	if len(p.content.Notes) != 2 || !strings.Contains(section, "&lt;b&gt;halfway") || !strings.Contains(text(section), note.Text) {
		t.Errorf("want the scenario's note and the user's, and no plan: %s", text(section))
	}
	var want, got []string
	for _, m := range []*replay.Machine{named, opened, selected} {
		want = append(want, "#"+anchor(m))
		if !strings.Contains(b.String(), `<details class="tree" id="`+anchor(m)+`">`) {
			t.Errorf("%s has no tree", m.Name())
		}
	}
	for _, href := range hrefs.FindAllStringSubmatch(section, -1) {
		got = append(got, href[1])
	}
	if !slices.Equal(got, want) {
		t.Errorf("the notes link to %q, want %q", got, want)
	}
}
