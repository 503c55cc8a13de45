package draw

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/sequence"
	"raftscope/sm"
)

// sentencesMax limits the description of a picture.
const sentencesMax = 400

// describe returns the picture in words: a sentence for each event, in order.
func (p *messagesPicture) describe() string {
	type sentence struct {
		at   sm.Time
		text string
	}
	var all []sentence
	for _, f := range p.faults {
		all = append(all, sentence{f.At, f.Text})
	}
	for _, n := range p.notes {
		all = append(all, sentence{n.At, n.sentence})
	}
	for _, m := range p.Messages {
		text := fmt.Sprintf("%s sends %q to %s", clean(m.From), m.Text, clean(m.To))
		if m.Answer {
			text = fmt.Sprintf("%s answers %s %q", clean(m.From), clean(m.To), m.Text)
		}
		switch m.Fate {
		case sequence.Arrived:
			text += ", which takes " + human.Duration(m.Arrives-m.Sent)
		case sequence.Flying:
			text += ", which is still on its way at the end"
		case sequence.Held:
			text += ", which is held"
		case sequence.Unseen:
			text += ", whose arrival is not recorded"
		case sequence.Lost:
			text += ", which is lost"
		}
		all = append(all, sentence{m.Sent, text})
	}
	slices.SortStableFunc(all, func(a, b sentence) int { return cmp.Compare(a.at, b.at) })
	var b strings.Builder
	for _, s := range all[:min(len(all), sentencesMax)] {
		fmt.Fprintf(&b, "%s: %s. ", seconds(s.at, 3), s.text)
	}
	if more := len(all) - sentencesMax; more > 0 {
		fmt.Fprintf(&b, "%d more events follow.", more)
	}
	return strings.TrimSpace(b.String())
}

// noteSentence returns a note as a sentence.
func noteSentence(n *sequence.NodeNote) string {
	node := clean(n.Node)
	switch n.Sign {
	case sequence.Asks:
		return "a client asks " + node + ": " + n.Text
	case sequence.Answers:
		return "a client of " + node + " gets the response: " + n.Text
	case sequence.Fault:
		return n.Text + " on " + node
	}
	return node + " " + n.Text
}
