package prompt

import (
	"slices"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

// groups stand for several nodes. They are short forms, like a list of nodes, so the parser offers neither them nor what follows.
var groups = []string{synonym.All, synonym.Followers, synonym.Majority, synonym.Minority}

func isNodeOffer(o words.Offer) bool { return o.Doc == cond.NodeDoc }

// expectsNode reports whether the word at the cursor can be a node.
func (p *wordPlace) expectsNode(offers []words.Offer) bool {
	return slices.ContainsFunc(offers, func(o words.Offer) bool { return isNodeOffer(o) && o.Column == p.at+1 })
}

// completeGroup adds the groups that fit here. They need their first letter, because a single node is likelier.
func (p *wordPlace) completeGroup(r *Completions) {
	typed := string(p.line[p.at:])
	othersBeginLater := len(r.Candidates) > 0 && r.From != p.at
	if typed == "" || othersBeginLater {
		return
	}

	for _, group := range groups {
		rest, isBegun := strings.CutPrefix(group, typed)
		if !isBegun || p.definiteError(string(p.line)+rest) != nil {
			continue
		}

		r.From = p.at
		r.Err = nil
		isOffered := slices.ContainsFunc(r.Candidates, func(c Candidate) bool { return c.Text == group })
		if rest != "" && !isOffered {
			r.Candidates = append(r.Candidates, Candidate{Text: group})
		}
	}
}

// completeAfterNodes completes a command for several nodes like that for one. So "disk all n" gets the candidates of "disk n1 n".
func (p *wordPlace) completeAfterNodes(r *Completions) {
	from, to, found := p.severalNodes()
	if !found || p.definiteError(string(p.line[:p.at])) != nil {
		return
	}

	upToOne := string(p.line[:from]) + p.s.Parser.Nodes[0]
	if p.takesList(upToOne) {
		return
	}

	forOne := []rune(upToOne + string(p.line[to:]))
	one := Complete(string(forOne), len(forOne), p.s)
	if one.Err != nil {
		return
	}

	r.From = one.From + len(p.line) - len(forOne)
	r.Candidates = one.Candidates
	r.Free = one.Free
	r.Hint = one.Hint
	r.Err = nil
}

// takesList reports whether another node can follow the one that ends a line, as in cut. Such a command is not repeated for
// each node, so what may follow depends on all of them.
func (p *wordPlace) takesList(line string) bool {
	next, _ := p.s.Parser.Complete(line + " ")
	return slices.ContainsFunc(next.All, isNodeOffer)
}

// severalNodes returns the runes of the first group or list of nodes before the word at the cursor.
func (p *wordPlace) severalNodes() (from, to int, found bool) {
	if len(p.s.Parser.Nodes) == 0 {
		return 0, 0, false
	}

	before := LastCommand(string(p.line[:p.at])).Words
	for i := 1; i < len(before); i++ {
		end := i
		for end < len(before) && p.namesNodes(before[end].Text) {
			end++
		}
		if end-i > 1 || p.isGroup(before[i].Text) {
			return before[i].From, before[end-1].To, true
		}
	}
	return 0, 0, false
}

// isGroup reports whether a word is a group. It is not if a node has that name.
func (p *wordPlace) isGroup(word string) bool {
	return slices.Contains(groups, word) && !slices.Contains(p.s.Parser.Nodes, word)
}

// namesNodes reports whether a word stands for one or more nodes.
func (p *wordPlace) namesNodes(word string) bool {
	return word == synonym.Leader || word == synonym.Follower || p.isGroup(word) || slices.Contains(p.s.Parser.Nodes, word)
}
