package inspect_test

import (
	"testing"

	"raftscope/internal/explain/inspect"
)

func TestNarrowTableCutsNothing(t *testing.T) {
	table := inspect.NodeTable{
		{Name: "field", Cells: []string{"n1", "n2"}},
		{Name: "after entry", Cells: []string{"7", "7"}},
		{Name: "Owner", Cells: []string{"a long name", "a long game"}, Differs: true},
		{Name: "Accounts[1].Balance", Cells: []string{"100", "100"}},
		{Name: "Note", Cells: []string{"the same text", "the same text"}},
	}
	got := "\n"
	for line := range table.Lines(24) {
		got += line + "\n"
	}
	const want = `
  field        n1   n2
  after entry  7    7
! Owner
    n1  a long name
    n2  a long game
  Accounts[1].Balance
               100  100
  Note
    all the same text
`
	if got != want {
		t.Errorf("got%s\nexpected%s", got, want)
	}
}
