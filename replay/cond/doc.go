// Package cond parses and prints conditions like "commit n2 >= 5", and names of operations.
//
// [Parse] reads a condition, and [raftscope/replay.View.Holds] says whether it holds at a moment of a run.
// The other names serve raftscope itself.
//
// "run until", "expect", breakpoints and filters use conditions. A condition is a plain value. If
// its text is wrong, the error says where. It prints as text that parses to the same value.
//
// The grammar, loosest first:
//
//	condition = conjunction { "or" conjunction }
//	conjunction = negation { "and" negation }
//	negation = "not" negation | "(" condition ")" | simple
package cond
