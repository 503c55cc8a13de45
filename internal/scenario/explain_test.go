package scenario

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// long is the longest scenario.
const long = "stress"

// explained are the scenarios with a golden explanation. For the others, the sentences are only
// checked.
var explained = []string{
	"election", "leader-write", "truncation", "truncation-pipelined", "disk-queue", "follower-batch", "clients", "hold-follower", "hold-quorum", "message-faults",
	"disk-errors", "freeze", "told-error-applied", "lost-write", "snapshot-install",
}

// TestExplained checks the sentence for each instant of every scenario, and compares the golden
// explanations.
func TestExplained(t *testing.T) {
	tier.SlowSweep(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	for i, path := range golden.Scenarios(t) {
		name := strings.TrimSuffix(filepath.Base(path), ".txt")
		t.Run(name, func(t *testing.T) {
			tier.SampleFew(t, i-2) // the first scenarios are long
			t.Parallel()
			r := runOnce(t, path)
			if r.err != nil {
				t.Fatal(r.err)
			}
			checkSentences(t, r.verdict.Kept)
			if !slices.Contains(explained, name) || isLesson(path) {
				return
			}
			var out bytes.Buffer
			if v, err := Run(context.Background(), parse(t, path), &out, Options{Explain: true}); err != nil || v.Digest != r.verdict.Digest {
				t.Fatalf("%v, digest %s, without sentences %s", err, v.Digest, r.verdict.Digest)
			}
			golden.Same(t, strings.TrimSuffix(path, ".txt")+".explained", out.String())
		})
	}
}

// unexplained matches words that no sentence may contain: states in capitals and technical names of
// the catalog.
func unexplained() *regexp.Regexp {
	words := []string{"prev-index", "prev-term", "new-entries", "last-index", "last-term", "sent-before"}
	for _, k := range catalog.All() {
		for _, s := range k.States() {
			if s.Name == strings.ToUpper(s.Name) || strings.Contains(s.Name, "-") {
				words = append(words, regexp.QuoteMeta(s.Name))
			}
		}
	}
	return regexp.MustCompile(`\b(` + strings.Join(words, "|") + `|PENDING)\b|state-\d|  |; ;|\(\)|%!`)
}

// emptyClause matches punctuation or a space where words are missing: "entry 3: ; the client". A
// comma alone is allowed, because the values of random clients end with one.
var emptyClause = regexp.MustCompile(`^[ :;,]|[:;(] *[:;,)]|, +[:;,)]|[:;,] \.( |$)|[ :;]$`)

// checkSentences checks that each visible instant has a readable sentence that is not too long.
func checkSentences(t *testing.T, tl *replay.Timeline) {
	t.Helper()
	const tooLong = 440
	bad := unexplained()
	for from, to := 0, 0; from < tl.Events(); from = to {
		if _, to = narrate.StepBounds(tl, from); to <= from {
			t.Fatalf("the instant of event %d ends at %d", from, to)
		}
		for part := range narrate.InstantParts(tl, from, to) {
			text := narrate.TellInstant(tl, part.From, part.To)
			at := human.Seconds(tl.Event(part.From).At)
			switch {
			case text == "" && visible(tl, part):
				t.Errorf("%s: nothing is told of %s", at, tl.Describe(part.From, false))
			case bad.MatchString(text) && !breaksCatalogue(tl, part):
				t.Errorf("%s: %q in %q", at, bad.FindString(text), text)
			case emptyClause.MatchString(text):
				t.Errorf("%s: an empty clause at %q in %q", at, emptyClause.FindString(text), text)
			case len(text) > tooLong:
				t.Errorf("%s: %d characters in %q", at, len(text), text)
			}
			checkNext(t, tl, part, text)
		}
	}
}

// breaksCatalogue reports whether a machine made a move that its kind does not have. The sentence
// then uses the technical names.
func breaksCatalogue(tl *replay.Timeline, part narrate.InstantPart) bool {
	for i := part.From; i < part.To; i++ {
		if tl.Event(i).Type == sm.Violation {
			return true
		}
	}
	return false
}

// TestExplainedPlan: the commands of a plan are printed as if the user had typed them, and the plan
// itself is printed once.
func TestExplainedPlan(t *testing.T) {
	out, _, err := runText(t, "cluster nodes=3 seed=7\ntimeouts n3 x0.5\nrun until leader n3\nrun until idle\ntruncate n1", Options{Explain: true})
	if err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(out, "plan: "); n == 0 || strings.Contains(out, "note: plan") {
		t.Errorf("the plan is told %d times, or as a note:\n%s", n, out)
	}
	for _, want := range []string{"  > cut n3 | n1 n2\n", "  > drop prevote-rpc n2>all\n", "  > run until count truncate n1 DONE > 0 timeout=1m\n",
		" ; heal ; run until count truncate n1 DONE > 0 timeout=1m\n", "; an injected fault (rule 1) drops it: n2 will notice only after its RPC timeout\n"} {
		if strings.Count(out, want) < 1 {
			t.Errorf("nothing says %q", want)
		}
	}
}

func visible(tl *replay.Timeline, part narrate.InstantPart) bool {
	for i := part.From; i < part.To && !part.Command; i++ {
		switch tl.Event(i).Type {
		case sm.Born, sm.Moved, sm.Failed, sm.Violation:
			return true
		}
	}
	return false
}

var (
	nextSaid   = regexp.MustCompile(`learns that .* rejected .* will try from (\d+)`)
	nextLogged = regexp.MustCompile(`appendEntries rejected, sending older logs: .*next=(\d+)`)
)

// checkNext compares the entry at which a leader will retry with raft's own log.
func checkNext(t *testing.T, tl *replay.Timeline, part narrate.InstantPart, text string) {
	t.Helper()
	said := nextSaid.FindStringSubmatch(text)
	for i := part.From; i < part.To && said != nil; i++ {
		if e := tl.Event(i); e.Type == sm.Log {
			if logged := nextLogged.FindStringSubmatch(e.Text); logged != nil {
				if logged[1] != said[1] {
					t.Errorf("%q, but raft says %q", text, e.Text)
				}
				return
			}
		}
	}
	if said != nil {
		t.Errorf("raft says nothing that fits %q", text)
	}
}

// BenchmarkExplain measures the time per sentence, over all instants of the longest scenario. The
// screen needs one per frame.
func BenchmarkExplain(b *testing.B) {
	in, err := os.Open(filepath.Join(scenarios, long+".txt"))
	if err != nil {
		b.Fatal(err)
	}
	defer in.Close()
	f, err := grammar.ParseFile(long, in)
	if err != nil {
		b.Fatal(err)
	}
	v, err := Run(context.Background(), f, io.Discard, Options{})
	if err != nil {
		b.Fatal(err)
	}
	var starts []int
	for i := 0; i < v.Kept.Events(); _, i = narrate.StepBounds(v.Kept, i) {
		starts = append(starts, i)
	}
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		from, to := narrate.StepBounds(v.Kept, starts[i%len(starts)])
		narrate.TellInstant(v.Kept, from, to)
	}
}
