package prompt

import (
	"flag"
	"math/rand"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

var long = flag.Bool("long", false, "type every line of every scenario, not a sample")

// zoom stands for the cockpit's commands. Package tui has their table, and tests their completions.
var zoom = grammar.Verb{Name: "zoom", Read: func(r *grammar.Reader) grammar.Command { return grammar.Step{Pos: r.At} }}

var parser = grammar.Parser{Nodes: grammar.Cluster{Nodes: grammar.NodesMax}.NodeNames(), Kinds: grammar.Kinds(), More: []grammar.Verb{zoom}}

// corpus returns all valid lines from the scenarios and the documentation. They cover new parts of
// the grammar too.
func corpus(t testing.TB) (lines []string) {
	t.Helper()
	builtIn := parser
	builtIn.App = new("") // the commands of an app are only offered with one
	for _, line := range golden.Lines(t) {
		if _, err := builtIn.Line(1, line); err == nil {
			lines = append(lines, line)
		}
	}
	return lines
}

// TestNoPrefixIsWrongAndEveryWordIsFound types valid lines character by character. There must never
// be an error. At each position, a candidate must lead to the rest of the word, unless it is free
// text.
func TestNoPrefixIsWrongAndEveryWordIsFound(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	lines := corpus(t)
	if len(lines) < 300 {
		t.Fatalf("only %d lines", len(lines))
	}
	if !*long {
		lines = sample(lines)
	}
	tried := map[string]bool{}
	walk(t, "crash leader", tried) // the sample has this word in another place
	for i, line := range lines {
		if !tier.Has(i) {
			continue
		}
		walk(t, line, tried)
	}
}

// sample returns the first line for each word of the language.
func sample(lines []string) (out []string) {
	seen := map[string]bool{}
	for _, line := range lines {
		before := len(seen)
		for _, span := range SplitLine(line) {
			for _, w := range span.Words {
				if w.Quoted || w.Rest {
					continue
				}
				for _, part := range strings.FieldsFunc(w.Text, func(r rune) bool { return r != '-' && !unicode.IsLetter(r) }) {
					seen[part] = true
				}
			}
		}
		if len(seen) > before {
			out = append(out, line)
		}
	}
	return out
}

// walk types a line, and skips prefixes that were already tried.
func walk(t *testing.T, line string, tried map[string]bool) {
	t.Helper()
	runes, prompt := []rune(line), parser
	prompt.Roles = true // as in the cockpit
	for _, span := range SplitLine(line) {
		for _, w := range span.Words {
			for at := w.From; at <= w.To; at++ {
				if inner := at - w.From; inner > 1 && w.To-at > 1 && inner != 5 && !strings.ContainsRune(splitRunes+".", runes[at-1]) {
					continue // in long words, a few positions are enough
				}
				if at < w.To {
					if begin := string(runes[span.From:at]) + "|" + string(runes[at:w.To]); tried[begin] {
						continue
					} else {
						tried[begin] = true
					}
				}
				r := Complete(string(runes[:at]), at, CompletionScope{Parser: prompt})
				if r.Err != nil {
					t.Errorf("%q is wrong: %v", string(runes[:at]), r.Err)
				}
				if r.From > at || r.To != at {
					t.Fatalf("%q: %d..%d", string(runes[:at]), r.From, r.To)
				}
				if at == w.From && needsFirstLetter(span.Words[0].Text, w.Text) {
					continue
				}
				if at < w.To && !r.Free && (at == w.From || !strings.ContainsRune("()<>=!|,", runes[at])) && !reaches(r, string(runes[r.From:w.To]), at-r.From) {
					t.Errorf("%q: none of %v begins %q", string(runes[:at]), texts(r), string(runes[r.From:w.To]))
				}
			}
		}
	}
}

// needsFirstLetter reports whether a word is only offered once it is begun, because it would hide likelier ones.
func needsFirstLetter(verb, word string) bool {
	isOperation := strings.ContainsAny(word, "@#")
	return strings.HasPrefix(word, "for=") || slices.Contains(groups, word) || verb == "truncate" && isOperation
}

func TestTruncateOffersOperationsAfterOneLetter(t *testing.T) {
	for typed, want := range map[string]string{"truncate ": "n1", "truncate e": "exec@last"} {
		offered := texts(Complete(typed, len(typed), CompletionScope{Parser: parser}))
		if !slices.Contains(offered, want) {
			t.Errorf("%q offers %v, without %s", typed, offered, want)
		}
	}
}

// reaches reports whether a candidate leads to a word.
func reaches(r Completions, word string, typed int) bool {
	for _, c := range r.Candidates {
		if len(c.Text) > typed && strings.HasPrefix(strings.ToLower(word), strings.ToLower(c.Text)) {
			return true
		}
	}
	return false
}

func texts(r Completions) (out []string) {
	for _, c := range r.Candidates {
		out = append(out, c.Text)
	}
	return out
}

// TestWhatIsOfferedParses builds lines from candidates only.
func TestWhatIsOfferedParses(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	rnd := rand.New(rand.NewSource(1))
	whole := map[string]int{}
	for range 150 {
		line := ""
		for range 14 {
			r := Complete(line, len([]rune(line)), CompletionScope{Parser: parser})
			if r.Err != nil {
				t.Errorf("%q is wrong: %v", line, r.Err)
			}
			all, err := parser.Line(1, line)
			if err == nil && len(all) == 1 {
				whole[strings.Fields(line)[0]]++
				if len(r.Candidates) == 0 || rnd.Intn(3) == 0 {
					break
				}
			}
			next, from := "", r.From
			if n := len(r.Candidates); n > 0 {
				next = r.Candidates[rnd.Intn(n)].Text
			} else if from = len([]rune(line)); !r.Free {
				t.Fatalf("%q: nothing may follow, and it is %v", line, err)
			} else if next = freeWord(line); next == "" {
				break
			}
			line = string([]rune(line)[:from]) + next
			if !strings.HasSuffix(next, "=") && !strings.HasSuffix(next, ":") && !strings.HasSuffix(next, ">") {
				line += " "
			}
		}
	}
	if len(whole) < 25 {
		t.Errorf("only %d commands became whole: %v", len(whole), whole)
	}
}

// freeWord returns a free value that can end the line, or "".
func freeWord(line string) string {
	for _, w := range []string{"1", "5", "1ms", "x2", "0.5", "a", "n1:1/1", "1/1", "@1", "kind#1"} {
		_, err := parser.Line(1, line+w)
		if e := err; e == nil || asError(e).Column > len([]rune(line+w)) {
			return w
		}
	}
	return ""
}
