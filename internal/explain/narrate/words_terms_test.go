package narrate_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// rivals returns a scenario in which leaders lose batches of entries, while some messages and disk operations are late or fail.
func rivals(seed uint64, mode string) string {
	r := rand.New(rand.NewPCG(seed, 4))
	var b strings.Builder
	say := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }

	say("cluster seed=%d disk-mode=%s HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=100ms", seed, mode)
	for round := range 3 {
		say("run until leader\nadvance 50ms")
		faults := []string{"delay truncate all by=30ms", "fail truncate all count=1", "delay append all by=20ms count=3", "delay append-rpc all>all by=600ms count=2"}
		say("%s", faults[r.IntN(len(faults))])
		say("write leader set early%d 1\nadvance %dms", round, 1+r.IntN(4))
		say("cut leader\nwrite leader set lost%d 1 x%d\nadvance 500ms\nrun until leader", round, 2+r.IntN(3))
		say("write leader set won%d 1 x%d\nadvance 50ms\nheal\nadvance 700ms\nclear all", round, 2+r.IntN(3))
	}
	return b.String()
}

// rawOperation is what the events say about a disk operation or a request, without its links.
type rawOperation struct {
	kind, entries, terms string
	firstTerm            uint64
	ended                int // the position of its last move
}

// rawOperations takes the terms from the newest entries that a node had when the operation was born. Failed ones do not count.
func rawOperations(run *replay.Timeline) map[sm.ID]*rawOperation {
	type place struct {
		node  string
		index uint64
	}
	terms := map[place][]uint64{}
	places := map[sm.ID]place{}
	newest := func(at place) uint64 { return terms[at][len(terms[at])-1] }
	all := map[sm.ID]*rawOperation{}
	for i := range run.Events() {
		e := run.Event(i)
		if op := all[e.Machine]; op != nil && (e.Type == sm.Moved || e.Type == sm.Failed || e.Type == sm.Abandoned) {
			op.ended = i
		}
		if at, isEntry := places[e.Machine]; isEntry && e.Type == sm.Failed {
			terms[at] = terms[at][:len(terms[at])-1]
		}
		if e.Type != sm.Born {
			continue
		}

		r, _ := catalog.ParseRange(e.Key)
		switch e.Kind {
		case catalog.Entry.Name():
			entry, _ := catalog.ParsePosition(e.Key)
			at := place{e.Node, entry.Index}
			places[e.Machine] = at
			terms[at] = append(terms[at], entry.Term)
		case catalog.AppendRPC.Name():
			r = catalog.ParseLabel(e.Text).Entries
		}
		if r.Last == 0 {
			continue
		}

		first, last := newest(place{e.Node, r.First}), newest(place{e.Node, r.Last})
		words := fmt.Sprintf("terms %d–%d", first, last)
		if first == last {
			words = fmt.Sprint("term ", first)
		}
		all[e.Machine] = &rawOperation{kind: e.Kind, entries: r.Entries(), terms: words, firstTerm: first}
	}
	return all
}

const spanWithTerms = `(entr(?:y|ies) [\d–]+) of (terms? [\d–]+)`

// termClaims has the phrases that name the terms of an operation's entries, by its kind.
var termClaims = map[string]*regexp.Regexp{
	"truncate":   regexp.MustCompile(`truncated? ` + spanWithTerms + `|(?i:` + spanWithTerms + `) (?:is|are) removed`),
	"append":     regexp.MustCompile(`(?:write|writing|written|write of) ` + spanWithTerms + `|(?i:` + spanWithTerms + `) (?:is|are) on`),
	"append-rpc": regexp.MustCompile(`(?:that it has|rejected) ` + spanWithTerms + `|(?i:` + spanWithTerms + `) (?:reach|already)`),
}

// checkTerms checks a text about the events from one position to another. It returns how many claims about truncations it has.
func checkTerms(t *testing.T, run *replay.Timeline, all map[sm.ID]*rawOperation, from, to int, text string) (truncations int) {
	for kind, phrase := range termClaims {
		for _, match := range phrase.FindAllStringSubmatch(text, -1) {
			entries, terms := strings.ToLower(match[1]+match[3]), match[2]+match[4]
			var want []string
			for id, op := range all {
				isUnderway := op.ended >= from || run.View().Machine(id).Open()
				if op.kind == kind && op.entries == entries && isUnderway && run.At(to).Machine(id).Known() {
					want = append(want, op.terms)
				}
			}
			if !slices.Contains(want, terms) {
				t.Errorf("at event %d, %q: the %s has %q", from, text, kind, want)
			}
			if kind == "truncate" {
				truncations++
			}
		}
	}
	return truncations
}

func TestTermsAreThoseOfTheOperation(t *testing.T) {
	for seed := range uint64(16) {
		for _, mode := range []string{"sync", "pipelined"} {
			t.Run(fmt.Sprint(mode, seed), func(t *testing.T) {
				tier.SlowIf(t, seed > 0)
				tier.SlowAfterFirst(t)
				run := scenariotest.Lines(t, rivals(seed, mode))
				all := rawOperations(run)
				truncations := 0
				for from := 0; from < run.Events(); from = run.EndOfInstant(from) {
					to := run.EndOfInstant(from)
					truncations += checkTerms(t, run, all, from, to, narrate.TellInstant(run, from, to))
					for _, next := range narrate.Forecast(run.At(to), 8) {
						checkTerms(t, run, all, to, to, next.Text)
					}
					checkConflicts(t, run.At(to), all)
				}
				if truncations == 0 {
					t.Error("no sentence names the term of a truncation")
				}
			})
		}
	}
}

// checkConflicts checks the reasons of the open truncations.
func checkConflicts(t *testing.T, v replay.View, all map[sm.ID]*rawOperation) {
	for _, m := range v.Unfinished(catalog.Truncate) {
		first, _, _ := m.Range()
		want := fmt.Sprintf("%s's entry %d is of term %d,", m.Node(), first, all[m.ID()].firstTerm)
		if got := narrate.Explain(v, m.Machine); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q in it", got, want)
		}
	}
}
