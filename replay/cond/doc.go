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
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - cond: a condition, and its combinations with and, or and not
//   - parse: the parser, and the check for conditions that can never hold
//   - keyword: conditions about the state of a run, like "commit n2 >= 5"
//   - event: conditions about one event, like "kind:append"
//   - filter: filters, which can also be plain text
//   - ref: the names of operations
//   - scope: the nodes, kinds and states that a condition can name
//   - value: numbers, texts and the operators that compare them
package cond
