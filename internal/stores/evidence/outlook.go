package evidence

import "raftscope/internal/base/human"

// Outlook says in sentences whether a server can win the next election, and what is lost if it does.
func (c *Cluster) Outlook(s *Server) string {
	e := s.Election
	text := "Can " + s.Name + " win an election? " + human.Capital(e.Text) + "."
	if len(e.Lost) == 0 {
		return text
	}
	var lost []string
	all := EntryRun{Range: e.Lost[0].Range, Standing: Uncommitted}
	for _, part := range e.Lost {
		lost = append(lost, part.Entries()+" of "+list(part.Servers))
		all.First, all.Last = min(all.First, part.First), max(all.Last, part.Last)
		if part.Standing != Uncommitted {
			all.Standing = part.Standing
		}
	}
	if len(lost) > choicesMax {
		lost = append(lost[:choicesMax], "more")
	}
	return text + " Then " + human.JoinAnd(lost) + pick(all.Range, " is", " are") + " lost. " + all.clientKnowledge()
}
