package grammar

import (
	"strings"
	"testing"
)

func TestMarks(t *testing.T) {
	for text, want := range map[string]string{
		"#? a\n#? b\nstep\n# c\nexpect idle":  "",
		"#!/usr/bin/env raftscope\nstep":      "",
		"write n1 set x \"a #? b\" # c #! d":  "",
		"step\n#? a\nstep":                    "f:2:1: this question has no expect after it, which would be its answer",
		"#!a":                                 "f:1:1: this task has no expect after it, which would be its goal",
		"#! a\n#? b\nexpect idle":             "f:1:1: this task has no expect after it, which would be its goal",
		"#? a\n\n#? b\nexpect idle":           "f:1:1: this question has no expect after it, which would be its answer",
		"#?\nexpect idle":                     "f:1:1: this question has no text",
		"step exec#1 #? a\nexpect idle":       "f:1:13: a question or a task needs a line of its own",
		"write n1 del \"é\"\t#!\nexpect idle": "f:1:18: a question or a task needs a line of its own",
	} {
		wantError(t, text, want)
	}
}

func TestBackMark(t *testing.T) {
	const task = "crash n1\n#! a\n"
	for text, want := range map[string]string{
		task + "# b\n#< undo 2 ; step\n#< expect idle\n# c\n#< print logs": "",
		task + "#< expect idle":                    "",
		task + "#< undo":                           "f:2:1: this task has no expect after it, which would be its goal",
		task + "#< undo\nexpect idle":              "f:4:1: after a task that goes back, every command needs the mark #<",
		task + "step\n#< undo\n#< expect idle":     "f:4:1: the mark #< must begin at the first command after a task (#!)",
		"#? a\n#< expect idle":                     "f:2:1: the mark #< must begin at the first command after a task (#!)",
		task + "#< expect idle\n#! b\nexpect idle": "f:4:1: this task follows a task that goes back, which must be the last one",
		task + "#< step\n#< expect idle":           "f:3:1: a solution with the mark #< must begin with undo",
		task + "#< undo\n#< undo ; expect idle":    "f:4:1: only the first command of a solution can be undo. To go back further, write undo 2",
		task + "#<":                                "f:3:1: this #< has no command after it",
		task + "#< undo ; crash n4":                `f:3:17: got "n4", expected a node: one of n1, n2, n3; or a disk operation like append`,
	} {
		wantError(t, text, want)
	}
}

func wantError(t *testing.T, text, want string) {
	t.Helper()
	got := ""
	if _, err := ParseFile("f", strings.NewReader(text)); err != nil {
		got = err.Error()
	}
	if got != want {
		t.Errorf("%q: got %q, expected %q", text, got, want)
	}
}
