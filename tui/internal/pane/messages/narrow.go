package messages

import (
	"strings"

	"raftscope/internal/explain/sequence"
)

// shorter has the beginnings of texts that do not fit between narrow lanes, with their replacements.
var shorter = [...][2]string{
	{"would you vote?", "prevote"}, {"vote for me", "vote?"}, {"campaign now", "elect"}, {"heartbeat", "beat"}, {"rejected", "no"},
	{"do you have entry ", "has "}, {"entries ", ""}, {"becomes leader", "leads"}, {"stops campaigning", "follows"},
	{"votes for itself", "own vote"}, {"voted for itself", "own vote"}, {"votes for ", "votes "}, {"voted for ", "voted "},
	{"stores term ", "term "}, {"stored term ", "term "},
}

// abbreviate shortens the texts of a sequence, except for those of the user.
func abbreviate(s *sequence.Sequence) {
	for i := range s.Messages {
		s.Messages[i].Text = short(s.Messages[i].Text)
	}
	for i := range s.Notes {
		if n := &s.Notes[i]; n.Sign == sequence.Does || n.Sign == sequence.Will {
			n.Text = short(n.Text)
		}
	}
}

func short(text string) string {
	for _, s := range shorter {
		if rest, ok := strings.CutPrefix(text, s[0]); ok {
			return s[1] + rest
		}
	}
	if index, ok := strings.CutSuffix(text, " is committed"); ok {
		return "commit " + index
	}
	return text
}
