package prompt

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/paper"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/search"
)

// numberMax is the largest number of a branch or a note.
const numberMax = 9999

// BranchArgs names a branch to go to, or to drop.
type BranchArgs struct {
	Number int
	Drop   bool
}

// ReadBranch reads N [drop].
func ReadBranch(r *grammar.Reader) BranchArgs {
	return BranchArgs{branchNumber(r), r.Word("drop", "remove it")}
}

// ReadDiff reads the number of a branch. Without one, it returns 0.
func ReadDiff(r *grammar.Reader) int {
	if r.Done() {
		return 0
	}
	return branchNumber(r)
}

func branchNumber(r *grammar.Reader) int { return int(r.Uint("the number of a branch", 1, numberMax)) }

// NotesArgs names a note to go to, or to change.
type NotesArgs struct {
	Number int // 0: list them
	Delete bool
	Text   string // the new one, or empty
}

// ReadNotes reads [N [delete | edit TEXT]].
func ReadNotes(r *grammar.Reader) (c NotesArgs) {
	if r.Done() {
		return c
	}
	c.Number = int(r.Uint("the number of a note", 1, numberMax))
	if c.Delete = r.Word("delete", "delete the note"); c.Delete || !r.Word("edit", "replace its text") {
		return c
	}
	for r.Err == nil && (c.Text == "" || !r.Done()) {
		w := r.Peek()
		r.OfferFree(w, words.AnyText)
		if c.Text = strings.TrimSpace(c.Text + " " + human.Clean(w.Text)); c.Text == "" {
			r.Fail(w, "the new text")
		}
		r.Take()
	}
	return c
}

// ReadFilter reads a condition, a text, or nothing.
func ReadFilter(r *grammar.Reader) replay.Filter { return replay.Filter{Cond: r.Filter()} }

// ReadSearch reads a condition or a text.
func ReadSearch(r *grammar.Reader) search.Query {
	if r.Done() {
		r.Fail(r.Peek(), "a condition like kind:append, or text to find")
	}
	typed := CommandText("", *r.Cursor)
	return search.QueryOf(ReadFilter(r), typed)
}

// ReadUntil reads until CONDITION.
func ReadUntil(r *grammar.Reader) cond.Cond {
	r.Choose("", []words.Choice{{Text: "until", Doc: "go back to when a condition became true"}})
	return r.Condition()
}

// ReadServers reads the names of some of the servers, each at most once.
func ReadServers(r *grammar.Reader, servers []words.Choice) (names []string) {
	for left := slices.Clone(servers); r.Err == nil && !r.Done() && len(left) > 0; {
		name := r.Choose("a server to keep: ", left)
		names = append(names, name)
		left = slices.DeleteFunc(left, func(s words.Choice) bool { return s.Text == name })
	}
	return names
}

// ReadGoroutines reads [NODE], and returns the command that prints its goroutines.
func ReadGoroutines(r *grammar.Reader) grammar.Command {
	c := grammar.Print{Pos: r.At, What: grammar.PrintGoroutines, Node: grammar.LeaderNode}
	if LacksArgument(r) {
		c.Node = r.DefaultNode()
	} else if !r.Word(grammar.LeaderNode, "the leader at that time") {
		c.Node = r.Node()
	}
	return c
}

// LacksArgument reports whether an optional argument is left out, and is not being completed either.
func LacksArgument(r *grammar.Reader) bool { return r.Done() && !r.Completes(r.Peek()) }

// KeysTopic is the topic of the help that explains the keys.
const KeysTopic = "KEYS"

// ReadTopic reads KeysTopic, paper.Topic, a verb of the language, one of more, or nothing.
func ReadTopic(r *grammar.Reader, more []grammar.Verb) string {
	if r.Done() {
		return ""
	}
	if w := r.Peek(); !w.Quoted && strings.EqualFold(w.Text, KeysTopic) {
		r.Take()
		return KeysTopic
	}
	r.Word(KeysTopic, "what the keys do")
	if r.Word(paper.Topic, paper.Title) {
		return paper.Topic
	}
	names := []string{paper.Topic}
	for _, v := range append(grammar.Verbs(), more...) {
		if v.Name == grammar.RunBackVerb { // the page of run has it
			continue
		}
		if r.Word(v.Name, v.Doc) {
			if v.Name == "run" {
				r.Word("back", "the same page")
			}
			return v.Name
		}
		names = append(names, v.Name)
	}
	r.Err = r.Unknown(r.Peek(), KeysTopic+", "+paper.Topic+" or a command", names)
	return ""
}
