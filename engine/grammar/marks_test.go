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
		got := ""
		if _, err := ParseFile("f", strings.NewReader(text)); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%q: got %q, expected %q", text, got, want)
		}
	}
}
