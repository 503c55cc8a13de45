package scenario

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/stores/evidence"
)

// storeOf returns the store of a server of a cluster with the voters a, b and c, and the non-voter d.
func storeOf(id string, change func(*evidence.Store)) *evidence.Store {
	s := &evidence.Store{Path: "/" + id, ID: id, Term: 2, Entries: []evidence.Entry{{Index: 1, Term: 1, Type: evidence.Config}, {Index: 2, Term: 2}}}
	s.Configurations = []evidence.Configuration{{Index: 1, Members: []evidence.Member{{ID: "d", Nonvoter: true}, {ID: "a"}, {ID: "b"}, {ID: "c"}}}}
	if change != nil {
		change(s)
	}
	return s
}

func TestFromFiles(t *testing.T) {
	damaged := func(s *evidence.Store) { s.Damaged, s.Problems = true, []string{"Entry 3 is \x1bdamaged."} }
	stores := []*evidence.Store{storeOf("d", nil), storeOf("b", damaged), storeOf("a", nil)}
	var many []*evidence.Store
	for i := range 10 {
		many = append(many, storeOf(fmt.Sprint("s", i), nil))
	}
	const forged = `cluster names=a,b,c,d nonvoters=1 start=off
forge a from=/a servers=a,b,c,d
forge b empty
note b stays down, and is empty here: a part of its log cannot be read. Entry 3 is damaged
forge c empty
forge d from=/d servers=a,b,c,d
`
	for _, c := range []struct {
		stores     []*evidence.Store
		keep, want string
	}{
		{stores, "", forged + "start a d\nadvance 20ms"},
		{stores, "d", forged + "recover d\nstart d\nadvance 20ms"},
		{stores, "c", "the files of c are not here, expected a, b or d"},
		{stores[1:2], "", `b cannot start: a part of its log cannot be read. Entry 3 is damaged`},
		{many, "", "there are files of 10 servers, but at most 9 can start. Open fewer of them"},
	} {
		cluster, commands, err := FromFiles(evidence.New(evidence.Files{Stores: c.stores}), strings.Fields(c.keep))
		got := cluster.String()
		for _, command := range commands {
			got += "\n" + command.String()
		}
		if err != nil {
			got = err.Error()
		}
		if root, _ := filepath.Abs("/"); strings.ReplaceAll(got, root, "/") != c.want {
			t.Errorf("keep %q:\n%s\nwant:\n%s", c.keep, got, c.want)
		}
	}
}
