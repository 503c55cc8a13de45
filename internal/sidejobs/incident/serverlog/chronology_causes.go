package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// StoreProblem is something that is wrong in the data directories.
type StoreProblem struct {
	Text    string
	IsCause bool // it is no mere effect of an outage, or of how the files were copied
}

// headlineCause is a problem that belongs above the chronology.
type headlineCause struct {
	text     string
	sort     string // the same for the same fault on several servers
	isCaveat bool   // it is about the input, not about the cluster
}

// causesMax is how many causes come before the chronology, besides the caveats.
const causesMax = 4

// caveats are the topics about what the input lacks.
var caveats = []Topic{TopicUnread, TopicLevels}

// causes returns the caveats, and the first problems that are no effect of another one. It leaves out a finding, which may be nil.
func (s *Story) causes(except *Finding) []headlineCause {
	var warnings, faults, effects []headlineCause
	for _, p := range s.StoreProblems {
		if p.IsCause {
			faults = append(faults, headlineCause{text: p.Text})
		}
	}

	for i := range s.Findings {
		f := &s.Findings[i]
		c := headlineCause{text: f.Headline, sort: string(f.Topic), isCaveat: slices.Contains(caveats, f.Topic)}
		switch {
		case c.isCaveat:
			warnings = append(warnings, c)
		case f.Topic == TopicRecovery: // it is no problem, but can lose writes
			effects = append(effects, c)
		case f == except, f.Severity != Problem, f.Topic == TopicSealed: // the headline names the sealed servers
		case f.Topic.precedes(TopicReplication):
			faults = append(faults, c)
		case f.Topic.precedes(TopicLostLeader):
			effects = append(effects, c)
		}
	}
	return append(warnings, varied(slices.Concat(faults, s.tellingErrors(), effects))...)
}

func (t Topic) precedes(other Topic) bool {
	return slices.Index(importance, t) < slices.Index(importance, other)
}

// varied returns at most causesMax causes. Repeats go first, so that one fault on many servers cannot hide another.
func varied(all []headlineCause) []headlineCause {
	for i := len(all) - 1; i > 0 && len(all) > causesMax; i-- {
		if slices.ContainsFunc(all[:i], func(c headlineCause) bool { return c.sort == all[i].sort }) {
			all = slices.Delete(all, i, i+1)
		}
	}
	return all[:min(len(all), causesMax)]
}

// tellingWords has a row for each fault that an error can name. A timeout or a refused connection names none.
// Nor does "tls: internal error", with which every sealed Vault answers.
var tellingWords = [][]string{
	{"no space left", "disk quota", "disk is full", "not enough space", "file too large"},
	{"read-only file system", "input/output error", "permission denied"},
	{"too many open files"},
	{"cannot allocate memory"},
	{"x509: ", "certificate", "tls: handshake failure", "tls: first record", "tls: protocol version", "tls: oversized"},
	{"no such host", "server misbehaving"},
}

// tellingErrors quotes a line for each fault that the errors of a problem name, unless a finding about that fault comes first anyway.
func (s *Story) tellingErrors() (all []headlineCause) {
	for _, words := range tellingWords {
		for _, f := range s.Findings {
			i := slices.IndexFunc(f.Events, func(e Event) bool { return hasAny(strings.ToLower(cmp.Or(e.Err, e.Line.Text)), words) })
			if i < 0 || f.Severity != Problem {
				continue
			}

			if !f.Topic.precedes(TopicReplication) {
				all = append(all, headlineCause{text: s.errorText(&f.Events[i]), sort: words[0]})
			}
			break
		}
	}
	return all
}

func (s *Story) errorText(e *Event) string {
	place := fmt.Sprintf("%s:%d", s.shortPath(e.Line.File), e.Line.Number)
	if e.Kind == RequestFailed {
		return fmt.Sprintf("A request from %s to %s failed (%s)%s", e.Server, e.value("peer"), place, withError(e))
	}
	return fmt.Sprintf("%s logged (%s): %s", e.Server, place, quoteOf(e))
}
