package latency

import (
	"fmt"
	"strconv"

	"raftscope/internal/base/human"
)

// Because completes a sentence about slow writes, without the last period: "mostly because of n1's disk and n3's disk. A commit
// needs one of these followers".
func (b Blame) Because() string {
	if len(b.Causes) == 0 {
		return "mostly because " + b.limit()
	}
	text := "mostly because of " + b.Name()
	if b.Needs > 0 && b.Needs < len(b.Causes) {
		text += ". A commit needs " + human.Pick(b.Needs, "one", strconv.Itoa(b.Needs)) + " of these followers"
	}
	if limit := b.limit(); limit != "" {
		text += ". " + human.Capital(limit)
	}
	return text
}

// Name returns the causes as a noun.
func (b Blame) Name() string {
	if len(b.Causes) == 0 {
		return "MaxAppendEntries=" + strconv.Itoa(b.Limit.MaxAppendEntries)
	}
	names := make([]string, len(b.Causes))
	for i, c := range b.Causes {
		if names[i] = c.Name(); i > 0 && c.Resource == OnBandwidth && b.Causes[i-1].Resource == OnBandwidth {
			names[i] = c.Node
		}
	}
	return human.JoinAnd(names) + inParentheses(b.Payload)
}

func (b Blame) limit() string {
	l, depth := b.Limit, ""
	if l.MaxRPCsInFlight > 0 {
		depth = "MaxRPCsInFlight=" + strconv.Itoa(l.MaxRPCsInFlight)
	}
	switch {
	case l.MaxAppendEntries == 0 && depth == "":
		return ""
	case l.MaxAppendEntries == 0:
		return "entries wait to be sent, because the pipeline is full (" + depth + ")"
	case depth != "":
		depth = " with " + depth
	}
	batch := "AppendEntries"
	if l.OnLeader {
		batch = "batch that it stores"
	}
	return fmt.Sprintf("every %s is full (MaxAppendEntries=%d), which allows about %s a second%s", batch, l.MaxAppendEntries, human.Count(twoDigits(l.Rate), "write"), depth)
}

// Sentences says for each slow phase how long writes took, when and why, the worst first.
func (all Phases) Sentences() (texts []string) {
	for _, i := range all.worstFirst() {
		if all[i].Blame.Known() {
			texts = append(texts, all.Sentence(i))
		}
	}
	return texts
}

// Sentence words the slow phase at a position.
func (all Phases) Sentence(i int) string {
	p, last := all[i], i == len(all)-1
	from, to := p.ends()
	text := p.took() + " from " + from + " to " + to
	if i == 1 && !all[0].Blame.Known() {
		if text = all[0].took() + " until " + from + ", then " + p.took(); !last {
			text += " until " + to
		}
	}
	text = "Writes took " + text + ", " + p.Blame.Because() + "."
	if !last && !all[i+1].Blame.Known() {
		text += " After that, writes took " + all[i+1].took() + "."
	}
	return text
}

// took gives a median only two digits, because it comes from a sample.
func (p Phase) took() string {
	if p.Drifts {
		return "up to " + human.Duration(p.Longest)
	}
	about := twoDigits(p.Median)
	return human.UnitOf(about).Tick(about, 10*precision(group(about)))
}

func twoDigits[N ~int | ~int64](n N) N {
	unit := N(1)
	for n/unit >= 100 {
		unit *= 10
	}
	return (n + unit/2) / unit * unit
}

// ends returns the limits of a span, with enough digits to tell them apart.
func (s Span) ends() (from, to string) {
	if s.To-s.From < 500e6 {
		return moment(s.From), moment(s.To)
	}
	return human.Rounded(s.From, 1), human.Rounded(s.To, 1)
}
