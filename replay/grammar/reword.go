package grammar

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

// rewordedMax is how many words a command can have if it is not in its standard form.
const rewordedMax = 40

// reword reads a command that the standard grammar has refused with an error. end is the column after its words.
func (s *scriptState) reword(typed []words.Word, end int, refusal *Error) ([]Command, error) {
	d := Deferred{Line: refusal.Line, Column: typed[0].Column, script: *s}
	for _, w := range typed {
		if w.Quoted {
			w.Text = w.Label + strconv.Quote(w.Text)
		}
		d.words = append(d.words, w.Text)
	}
	// The command is valid if it works with some leader.
	var first rewordAttempt
	for i := range min(len(s.scope.Nodes), NodesMax) {
		roles := &roleResolver{script: s, ClusterState: supposedState(s.scope.Nodes, i)}
		r := d.reword(roles)
		if r.err == nil && len(r.commands) > 0 {
			*s = r.after
			s.reworded = append(s.reworded, d.Pos)
			if call := d.asCall(); call != nil && operands(r.commands[0]) == nil {
				s.keyed = append(s.keyed, call)
			}
			if d.example = r.commands[len(r.commands)-1]; roles.asked {
				return []Command{d}, nil
			}
			return r.commands, nil
		}
		if i == 0 {
			first = r
		}
		if !roles.asked {
			break
		}
	}
	if s.inHint {
		return nil, refusal
	}
	first.Advice = s.usableHints(first.Advice)
	err := first.explain(typed, end, refusal)
	if call := d.asCall(); call != nil {
		if err == refusal { // it would say that set is no command
			err.Problem = "this short form does not work here"
		}
		err.Problem = err.Message() + ". For the key, type: " + Typed(call)
	}
	return nil, err
}

// asCall reads the words as an operation on a key, without any synonym. It returns nil if they are none.
func (d Deferred) asCall() Command {
	op := strings.ToLower(d.words[0])
	verb, ok := map[string]string{Get: "read", string(Set): "write", string(Del): "write"}[op]
	if !ok {
		return nil
	}
	d.script.strict, d.script.completing, d.script.at = true, false, d.Pos
	line := slices.Concat([]string{verb, synonym.Leader, op}, d.words[1:])
	if all, _ := d.script.attempt(d.Line, strings.Join(line, " ")); len(all) == 1 {
		return all[0]
	}
	return nil
}

// rewordAttempt is an attempt to give a command its standard form.
type rewordAttempt struct {
	synonym.Reading
	commands []Command
	after    scriptState
	err      *Error // its column is in the standard form
}

// reword first only replaces roles, so that a synonym never changes what a standard command means.
func (d Deferred) reword(roles *roleResolver) rewordAttempt {
	before := *roles
	var plain rewordAttempt
	if _, _, known := d.script.verb(words.Word{Text: d.words[0]}); known {
		if plain = d.parse(synonym.Reading{Commands: []string{d.String()}}, roles); plain.err == nil {
			return plain
		}
	}
	asked := roles.asked
	*roles = before
	r := d.parseSynonym(roles)
	if len(r.Commands) == 0 && asked {
		r.err, roles.asked = plain.err, true
	}
	return r
}

// parseSynonym returns the first valid reading of a short form. If there is none, it returns the first that takes no node for a keyword.
func (d Deferred) parseSynonym(roles *roleResolver) rewordAttempt {
	before := *roles
	read := func(start int) rewordAttempt {
		*roles = before
		return d.parse(readSynonym(d.words, start, roles), roles)
	}

	starts := conditionStarts(d.words, roles)
	if len(starts) == 1 {
		return read(starts[0])
	}
	for _, start := range starts {
		if r := read(start); r.err == nil && len(r.commands) > 0 {
			return r
		}
	}

	if roles.IsNode(untilWord) {
		return read(starts[len(starts)-1])
	}
	return read(starts[0])
}

// parse parses standard commands. Wherever the grammar stumbles over leader or follower, it tries that node's name.
func (d Deferred) parse(reading synonym.Reading, roles *roleResolver) rewordAttempt {
	r := rewordAttempt{Reading: reading, after: d.script}
	r.after.strict, r.after.completing, r.after.at = true, false, d.Pos
	for _, text := range reading.Commands {
		all, err := r.after.attempt(d.Line, text)
		for tries := 0; err != nil; tries++ {
			wrong, _ := errors.AsType[*Error](err)
			if r.err == nil || wrong.Column != r.err.Column { // otherwise no node fits there either
				r.err = wrong
			}
			head := string([]rune(text)[:min(wrong.Column-1, len([]rune(text)))])
			tail, found := strings.CutPrefix(text[len(head):], wrong.Word)
			if !found || wrong.Word != synonym.Leader && wrong.Word != synonym.Follower || tries == rewordedMax || ClassOf(text) == SetupClass {
				return r
			}
			text = head + roles.Nodes(wrong.Word)[0] + tail
			all, err = r.after.attempt(d.Line, text)
		}
		r.commands, r.err = append(r.commands, all...), nil
	}
	r.after.strict, r.after.completing, r.after.at = false, d.script.completing, Pos{}
	return r
}

// explain returns the error of the reading that has understood more of the typed words.
func (r rewordAttempt) explain(typed []words.Word, end int, refusal *Error) *Error {
	last, unknownVerb := typed[len(typed)-1], refusal.Column == typed[0].Column && refusal.Problem == ""
	if r.Advice != "" {
		return &Error{Line: refusal.Line, Column: typed[0].Column, Problem: human.Clip(r.Advice, 4*shownMax), Unfinished: true}
	}
	if r.err != nil && refusal.Problem == "" && (unknownVerb || refusal.Suggestion() == "") {
		e := *r.err
		isCockpitVerb := e.Column == 1 && e.Problem == ""

		// The standard grammar sets for= and until= aside. So if it misses a word, it has only understood what is before them.
		understood := refusal.Column
		ending := endingColumn(typed)
		stopsAtEnding := refusal.Word == "" && ending > 0 && e.Expected != refusal.Expected
		if stopsAtEnding {
			understood = ending
		}

		e.Column = columnOf(e.Word, typed, end, understood)
		switch option, isTyped := unfinishedOption(typed); {
		case e.Word != `""`:
		case stopsAtEnding:
			e.Column = end
		case isTyped && e.Problem == "":
			e.Column = option.Column + len([]rune(option.Label+option.Text))
			e.Problem = option.Label + option.Text + " needs " + e.Expected
		}
		switch {
		case isCockpitVerb:
			return refusal
		case e.Column > understood && (refusal.Word != "" || stopsAtEnding):
			if e.Unfinished = e.Column >= last.Column; r.Example != "" && !namesLine(e.Expected) {
				e.Expected += forExample + r.Example
			}
			return &e
		}
	}
	switch {
	case r.Example == "":
	case unknownVerb:
		return &Error{Line: refusal.Line, Column: refusal.Column, Unfinished: true, Problem: "the arguments do not fit this command" + forExample + r.Example}
	case strings.HasPrefix(refusal.Expected, human.NodeMark): // the form is right
	case refusal.Word != "" && refusal.Column == typed[min(1, len(typed)-1)].Column && !namesLine(refusal.Expected):
		refusal.Expected += forExample + r.Example // not even the first argument fits
	}
	return refusal
}

// unfinishedOption returns the first option that has no value, like "for=".
func unfinishedOption(typed []words.Word) (_ words.Word, ok bool) {
	for _, w := range typed[1:] {
		if !w.Quoted && strings.HasSuffix(w.Label+w.Text, "=") {
			return w, true
		}
	}
	return words.Word{}, false
}

// columnOf returns where a text was typed, from a column on, or 0. A missing word is at the end.
func columnOf(text string, typed []words.Word, end, from int) int {
	if text == "" {
		return end
	}
	i := slices.IndexFunc(typed[1:], func(w words.Word) bool { return w.Column+len(w.Text) > from && strings.Contains(w.Text, text) })
	if i < 0 {
		return 0
	}
	before, _, _ := strings.Cut(typed[1+i].Text, text)
	return typed[1+i].Column + len([]rune(before))
}
