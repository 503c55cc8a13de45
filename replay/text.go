package replay

import (
	"raftscope/internal/base/human"
	"raftscope/sm"
)

// Plural returns a number with its noun: "1 event", "2 events", "2 entries".
func Plural[N int | uint64](n N, thing string) string { return human.Plural(n, thing) }

// JoinAnd joins names: "n1", "n1 and n2", "n1, n2 and n3".
func JoinAnd(names []string) string { return human.JoinAnd(names) }

// JoinNumbers joins numbers: "1, 2, 3".
func JoinNumbers[N int | uint64](all []N) string { return human.JoinNumbers(all) }

// Clip shortens s to n characters and adds an ellipsis if it was longer.
func Clip(s string, n int) string { return human.Clip(s, n) }

// Wrap breaks a text into lines, at spaces where it can. It keeps a number and its unit together.
func Wrap(text string, width int) (lines []string) { return human.Wrap(text, width) }

// Duration returns d with all digits down to the microsecond: 0, 312µs, 7.841ms, 1.318420s.
func Duration(d sm.Time) string { return human.Exact(d) }

// Plus is Duration with a sign: +3.120ms, +0.
func Plus(d sm.Time) string { return human.Plus(d) }

// Seconds returns a virtual time in seconds, padded so that times align in a column.
func Seconds(at sm.Time) string { return human.Seconds(at) }
