package pane

import (
	"raftscope/internal/explain/facts"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// AnswerSign returns the sign for a voter's answer. A request that has failed is no answer either.
func AnswerSign(a facts.VoteAnswer) (rune, grid.Style) {
	switch a {
	case facts.Granted:
		return theme.Done, theme.Good | grid.Strong
	case facts.Denied:
		return theme.Refused, theme.Bad
	}
	return theme.Waiting, theme.Soft
}
