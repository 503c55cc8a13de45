package grammar

import (
	"slices"
	"strconv"
	"strings"
)

// backMark begins a line whose commands belong to a task in which the learner goes back in time. Only the cockpit can
// do that, so the line is a comment when the file runs.
const backMark = "#<"

// Undo starts a branch before the last commands that changed the cluster. Only the cockpit can carry it out.
type Undo struct {
	Pos
	N int // how many, at least 1
}

const undoMax = 9999

// ReadUndo reads the arguments of undo.
func ReadUndo(r *Reader) Command {
	if r.Done() {
		return Undo{Pos: r.At, N: 1}
	}
	return Undo{Pos: r.At, N: int(r.Uint("a number of commands", 1, undoMax))}
}

// String returns the command as text.
func (c Undo) String() string { return "undo" + optional(c.N != 1, strconv.Itoa(c.N)) }

// backCommands returns the commands after the mark #<. It returns nil for a line without that mark.
func (s scriptState) backCommands(l Line) ([]Command, error) {
	if !strings.HasPrefix(strings.TrimSpace(l.Text), backMark) {
		return nil, nil
	}
	s.begun, s.more = true, []Verb{{Name: "undo", Read: ReadUndo}}
	all, _, err := s.parse(l.Number, strings.Replace(l.Saved, backMark, "  ", 1)) // the columns stay
	if err == nil && len(all) == 0 {
		return nil, l.problem("this #< has no command after it")
	}
	return all, err
}

// checkBack checks that the mark #< begins right after the last task, and that all later commands have it. Without
// the mark, they would run in one future in the cockpit, and in another one in raftscope run.
func checkBack(lines []Line) error {
	inTask, back := false, false // no command has followed the last task; a line had the mark
	for _, l := range lines {
		switch mark, _ := l.Comment(); {
		case len(l.Commands) > 0 && back:
			return l.problem("after a task that goes back, every command needs the mark #<")
		case len(l.Commands) > 0:
			inTask = false
		case mark != Text && back:
			return l.problem("this " + mark.String() + " follows a task that goes back, which must be the last one")
		case mark != Text:
			inTask = mark == Task
		case l.Back != nil && !inTask:
			return l.problem("the mark #< must begin at the first command after a task (#!)")
		case l.Back != nil:
			rest := l.Back
			if !back {
				if !is[Undo](rest[0]) && !is[Expect](rest[0]) {
					return l.problem("a solution with the mark #< must begin with undo")
				}
				rest, back = rest[1:], true
			}
			if slices.ContainsFunc(rest, is[Undo]) {
				return l.problem("only the first command of a solution can be undo. To go back further, write undo 2")
			}
		}
	}
	return nil
}

func is[T Command](c Command) bool { _, ok := c.(T); return ok }
