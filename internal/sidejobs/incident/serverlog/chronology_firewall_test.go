package serverlog

import (
	"slices"
	"strings"
	"testing"
)

func TestNoLeaderSaysIfItRestsOnRefusals(t *testing.T) {
	const missed = "0 b follows; 10 b misses a; 10 b campaigns 3"
	const quits = "0 a follows; 0 b follows; 0 c follows; 1 a wins 2 2; 1 a leads; 9 a quits; 20 b wins 3 2; 25 b pipes a"
	const works = "0 a follows; 0 c follows; 1 a wins 2 2; 1 a leads; 1 a pipes b; 2 a pipes c; "
	for lines, want := range map[string]bool{works + missed + stuck(12, 30, "connection refused"): true, quits: false} {
		s := sketch(t, lines)
		if !slices.ContainsFunc(s.Chronology.Rows, func(p Period) bool { return p.NoLeader }) {
			t.Fatalf("no row lacks a leader:\n%s", textOf(t, s))
		}

		isMarked := slices.ContainsFunc(s.Chronology.Rows, func(p Period) bool { return p.AssumesDown })
		if isMarked != want || strings.Contains(s.Page().More, "If a firewall refused") != want {
			t.Errorf("expected the assumption to be stated: %t:\n%s", want, textOf(t, s))
		}
	}
}
