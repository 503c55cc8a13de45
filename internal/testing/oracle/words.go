package oracle

import (
	"regexp"
	"slices"
	"strings"
)

const (
	cutWords  = `\bcut\b|unreachable|(cannot|could not) (hear|reach)`
	downWords = `(is|are|was|were|went) down\b`
)

// faultWords has the words that name a fault, by the first two words of its command, or else by its verb.
var faultWords = map[string]*regexp.Regexp{
	"add":          regexp.MustCompile(`\badd(ed|ing)?\b`),
	"bandwidth":    regexp.MustCompile(`bandwidth|[KM]bit`),
	"corrupt":      regexp.MustCompile(`corrupt|wrong`),
	"corrupt raft": regexp.MustCompile(`corrupt raft|[Yy]ou set|(was|were) set to`),
	"crash":        regexp.MustCompile(`crash|` + downWords),
	"cut":          regexp.MustCompile(cutWords),
	"delay":        regexp.MustCompile(`delay|slow disk`),
	"demote":       regexp.MustCompile(`demot|lost its vote`),
	"disk":         regexp.MustCompile(`\bfull\b|no space|unreadable|(cannot|could not) read`),
	"drop":         regexp.MustCompile(`drop`),
	"duplicate":    regexp.MustCompile(`duplicate|twice`),
	"elect":        regexp.MustCompile(`elect n|transfer|told to campaign`),
	"fail":         regexp.MustCompile(`\bfail |input/output|reset by peer|connection reset\)|failed to apply`),
	"fail append":  regexp.MustCompile(`fail append|input/output`),
	"fail meta":    regexp.MustCompile(`fail meta|input/output`),
	"freeze":       regexp.MustCompile(`freez|froze|paused process`),
	"hold":         regexp.MustCompile(`\b(hold|held)\b`),
	"remove":       regexp.MustCompile(`remove n|n\d was removed|removal of n`),
	"reorder":      regexp.MustCompile(`reorder|overt(ak|ook)`),
	"restart":      regexp.MustCompile(`restart|stopped|shut ?down|` + downWords),
	"snapshot":     regexp.MustCompile(`snapshot`),
	"stop":         regexp.MustCompile(`\bstop|shut ?down|` + downWords),
	"timeout":      regexp.MustCompile(`timeout n|timers? (\w+ )?expire`),
	"timeouts":     regexp.MustCompile(`timeouts`),
	"transfer":     regexp.MustCompile(`transfer|hand(s|ed|ing)? (its leadership )?over`),
	"truncate":     regexp.MustCompile(cutWords + `|injected truncation`),
}

// HasWords reports whether the oracle can recognize a fault in a sentence.
func HasWords(line string) bool { return wordsFor(line) != nil }

var stopsSyncs = regexp.MustCompile(`^disk \w+ nosync`)

func wordsFor(line string) *regexp.Regexp {
	switch {
	case stopsSyncs.MatchString(line):
		return noSyncWords
	case powerCut.MatchString(line):
		return powerWords
	}

	verb, object := verbAndObject(line)
	if words, ok := faultWords[verb+" "+object]; ok {
		return words
	}
	return faultWords[verb]
}

func verbAndObject(line string) (verb, object string) {
	verb, rest, _ := strings.Cut(line, " ")
	object, _, _ = strings.Cut(rest, " ")
	return verb, object
}

var takesNodeAway = regexp.MustCompile(`^(crash|stop|restart|freeze) n\d`)

// names reports whether a text names a fault. If the fault takes nodes away, the same sentence must have one of them.
// Otherwise, one crash would stand for another.
func names(text, line string) bool {
	words := wordsFor(line)
	if !takesNodeAway.MatchString(line) {
		return words.MatchString(text)
	}
	return slices.ContainsFunc(nodeName.FindAllString(line, -1), func(node string) bool { return saysOf(text, node, words) })
}

// saysOf reports whether one sentence has both a node and some words.
func saysOf(text, node string, words *regexp.Regexp) bool {
	return slices.ContainsFunc(sentences(text), func(s string) bool { return strings.Contains(s, node) && words.MatchString(s) })
}

var wrongDataWords = regexp.MustCompile(`diverge|wrong|fail(ed)? to apply|differ`)

// fateClaims has the words for a write's fate, and the fates that make them true.
var fateClaims = []struct {
	words *regexp.Regexp
	fates []string
}{
	{regexp.MustCompile(`(set \w \d|It|and) (is|are|was|were) lost|× lost|[(,] ?(\d )?lost[,)]`), []string{lost}},
	{regexp.MustCompile(`(set \w \d|It) (was|were) applied|applied anyway|✓ applied`), []string{applied}},
	{regexp.MustCompile(`(set \w \d|It) is committed|✓ committed`), []string{committed, applied}},
	{regexp.MustCompile(`Nothing was stored|(was |were |○ |\d |\()never stored([.,)]| ─|  |$)`), []string{neverStored}},
	{regexp.MustCompile(`may still take|will take effect|○ committed|not committed yet|can no longer take effect|(set \w \d|It) can still be lost`), []string{undecided}},
}

// falseFate returns words of a text that are true of none of the writes, or "".
func falseFate(text string, writes ...*write) string {
	for _, claim := range fateClaims {
		said := claim.words.FindString(text)
		isTrue := slices.ContainsFunc(writes, func(w *write) bool {
			// With a changed variable, a write can be both committed and lost.
			return slices.Contains(claim.fates, w.Fate) || w.hasRival && w.isCommitted && slices.Contains(claim.fates, lost)
		})
		if said != "" && !isTrue {
			return said
		}
	}
	return ""
}
