package dialog

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/tui/internal/pane"
)

const settled = "run until leader ; run until logs equal and idle"

// standardOf returns the commands that the cockpit would run for one command of a line.
func standardOf(t *testing.T, s *engine.Session, c grammar.Command) []grammar.Command {
	t.Helper()
	all, err := resolve.Command(s.Timeline().View(), c)
	if err != nil {
		t.Fatalf("%s: %v", c, err)
	}
	return all
}

func parsedFor(t *testing.T, s *engine.Session, line string) []grammar.Command {
	t.Helper()
	all, err := grammar.Parser{Nodes: s.Timeline().View().Roster()}.Line(1, line)
	if err != nil {
		t.Fatalf("%q does not parse: %v", line, err)
	}
	return all
}

// enterLine runs a line that may have short forms.
func enterLine(t *testing.T, s *engine.Session, line string) {
	t.Helper()
	for _, typed := range parsedFor(t, s, line) {
		for _, c := range standardOf(t, s, typed) {
			if err := s.Do(c); err != nil {
				t.Fatalf("%s, of %q: %v", c, line, err)
			}
		}
	}
}

// itemsOf returns the choices of both pages of a group. The keys of the second page begin with M.
func itemsOf(s *engine.Session, nodes ...string) map[string]MenuItem {
	b := &menuBuilder{View: s.Timeline().View()}
	g := b.group(nodes...)

	all := map[string]MenuItem{}
	for prefix, page := range map[string]MenuPage{"": b.nodePage(g, 0), "M": b.more(g)} {
		for _, it := range NewMenu(page).items() {
			all[prefix+it.Key] = it
		}
	}
	return all
}

// groupsOf returns every group of a small cluster, and one group of each size of a large one.
func groupsOf(roster []string) (all [][]string) {
	const small = 5
	for bits := 1; bits < 1<<len(roster); bits++ {
		if isPrefix := bits&(bits+1) == 0; len(roster) > small && !isPrefix {
			continue
		}

		var nodes []string
		for i, node := range roster {
			if bits>>i&1 == 1 {
				nodes = append(nodes, node)
			}
		}
		all = append(all, nodes)
	}
	return all
}

func TestCommandsOfGroups(t *testing.T) {
	s := startCluster(t, "cluster nodes=5 leader=n1")
	carryOut(t, s, settled)
	two := itemsOf(s, "n2", "n3")
	all := itemsOf(s, s.Timeline().View().Roster()...)

	for key, want := range map[string][2]string{
		"c":  {"crash n2 n3", "crash all"},
		"!":  {"crash n2 n3 power", "crash all power"},
		"r":  {"start n2 n3", "start all"},
		"s":  {"stop n2 n3", "stop all"},
		"z":  {"freeze n2 n3", "freeze all"},
		"t":  {"timeout n2 n3", "timeout n2 n3 n4 n5"},
		"C":  {"snapshot n2 n3", "snapshot all"},
		"p":  {"cut n2 n3 | n1 n4 n5", "cut all"},
		"o":  {"cut n2 n3 > n1 n4 n5", ""},
		"i":  {"cut n1 n4 n5 > n2 n3", ""},
		"d":  {"delay message n2 n3>all by=20ms", "delay message all>all by=20ms"},
		"H":  {"hold append n2 n3", "hold append all"},
		"f":  {"fail append n2 n3 with=EIO count=1", "fail append n1 n2 n3 n4 n5 with=EIO count=1"},
		"a":  {"crash append n2 n3 after count=1", "crash append n1 n2 n3 n4 n5 after count=1"},
		"w":  {"delay disk n2 n3 by=20ms", "delay disk all by=20ms"},
		"$":  {"disk n2 n3 nosync", "disk all nosync"},
		"u":  {"disk n2 n3 unreadable 2", "disk all unreadable 2"},
		"e":  {"", ""},
		"MK": {"timeouts n2 n3 x2", "timeouts all x2"},
		"MV": {"recover n2 n3 peers=n2,n3", "recover n1 n2 n3 n4 n5 peers=n1,n2,n3,n4,n5"},
		"MS": {"start all", "start all"},
		"MH": {"hold append all", "hold append all"},
		"MW": {"delay disk all by=20ms", "delay disk all by=20ms"},
	} {
		if got := [2]string{two[key].Command, all[key].Command}; got != want {
			t.Errorf("%s runs %q, want %q", key, got, want)
		}
	}
}

func TestEffectsOfGroups(t *testing.T) {
	tier.Slow(t)
	s := startCluster(t, "cluster nodes=5 leader=n1")
	for _, c := range []struct{ before, nodes, key, want string }{
		{settled, "n1 n2", "p", "n1 and n2 are cut off from the others. n3, n4 and n5 can elect a new leader."},
		{"", "n4 n5", "p", "n4 and n5 are cut off from the others. n1, n2 and n3 still have a majority."},
		{"", "n1 n2 n3", "p", "n1, n2 and n3 are cut off from the others. n1, n2 and n3 still have a majority."},
		{"", "n3 n4 n5", "p", "n3, n4 and n5 are cut off from the others. n3, n4 and n5 can elect a new leader."},
		{"", "n3 n4 n5", "s", "n3, n4 and n5 stop cleanly. No majority is left."},
		{"", "n1 n2", "m", "Raft changes one member at a time. Choose one node."},
		{"", "n1 n2", "r", "This works on none of these nodes. n1 is already running."},
		{"", "n1 n2", "!", "The disks of n1 and n2 sync, so this is only a crash. To lose writes, first press $."},
		{"disk n1 n2 nosync ; write n1 set x 1 wait ; advance 50ms", "n1 n2", "!", "n1 and n2 lose power. Each one loses entry 3."},
		{"", "n1 n2 n3", "!", "n1, n2 and n3 lose power. Each of n1 and n2 loses entry 3. n3 loses nothing that it has stored: its disk syncs."},
		{"crash n5", "n4 n5", "s", "n4 stops cleanly. n1, n2 and n3 still have a majority. This skips n5."},
		{"", "n1 n2", "p", "n1 and n2 are cut off from the others. n5 is not running, so no majority is left."},
	} {
		enterLine(t, s, c.before)
		it := itemsOf(s, strings.Fields(c.nodes)...)[c.key]
		got := it.Effect
		if it.Refused != "" {
			got = it.Refused
		}
		if got != c.want {
			t.Errorf("%s on %s: got %q, want %q", c.key, c.nodes, got, c.want)
		}
	}
}

// Every choice of every group parses, can be undone at once, and only hits chosen nodes.
func TestEveryGroup(t *testing.T) {
	tier.Slow(t)
	for size := 1; size <= grammar.NodesMax; size++ {
		s := startCluster(t, fmt.Sprintf("cluster nodes=%d leader=n1", size))
		roster := s.Timeline().View().Roster()
		for _, line := range []string{settled, "disk n1 nosync ; crash " + roster[size-1]} {
			carryOut(t, s, line)
			for _, nodes := range groupsOf(roster) {
				checkGroup(t, s, nodes)
			}
		}
	}
}

func checkGroup(t *testing.T, s *engine.Session, nodes []string) {
	t.Helper()
	for key, it := range itemsOf(s, nodes...) {
		if text := it.Label + it.Effect + it.Refused; it.Label == text || strings.Contains(text, "NODE") {
			t.Errorf("%s on %v says %q", key, nodes, text)
		}
		endsFault := "0" <= key && key <= "9"
		if it.Refused != "" || it.does == nil || endsFault {
			continue
		}

		if strings.Contains(it.Command, ";") {
			t.Errorf("%s on %v needs several undos: %s", key, nodes, it.Command)
		}
		for _, typed := range parsedFor(t, s, it.Command) {
			for _, c := range standardOf(t, s, typed) {
				if node := grammar.NodeOf(c); node != "" && key != "+" && !slices.Contains(nodes, node) {
					t.Errorf("%s on %v runs %s", key, nodes, c)
				}
			}
		}
	}
}

// The cluster accepts every choice that a group is offered, while its nodes run and while some are down.
func TestGroupsTellTheTruth(t *testing.T) {
	tier.Slow(t)
	for _, before := range []string{settled, settled + " ; disk n2 nosync ; crash n2 ; crash n3"} {
		for _, nodes := range [][]string{{"n2", "n3"}, {"n1", "n2", "n3"}} {
			start := func(t *testing.T) *engine.Session {
				s := startCluster(t, "cluster leader=n1")
				carryOut(t, s, before)
				return s
			}
			for _, it := range itemsOf(start(t), nodes...) {
				if it.Refused == "" && it.does != nil {
					t.Run(it.Command, func(t *testing.T) { enterLine(t, start(t), it.Command) })
				}
			}
		}
	}
}

// In a list of nodes, the word power would be one more node.
func TestNodeWithTheNameOfAKeyword(t *testing.T) {
	s := startCluster(t, "cluster names=a,b,power")
	enterLine(t, s, settled+" ; disk all nosync")

	var got []grammar.Command
	for _, c := range parsedFor(t, s, itemsOf(s, "a", "b")[powerCutKey].Command) {
		got = append(got, standardOf(t, s, c)...)
	}
	if line := resolve.Line(got); line != "crash a power=off ; crash b power=off" {
		t.Errorf("the power cut of a and b is %q", line)
	}
}

func TestPowerCutOfAllLosesAWrite(t *testing.T) {
	s := startCluster(t, "cluster leader=n1")
	onAll := func(key string) {
		menu := FaultMenu(&pane.Scene{View: s.Timeline().View()})
		enterLine(t, s, press(t, menu, "*", key).Action.(pane.RunCommand).Line)
	}

	carryOut(t, s, settled)
	onAll(noSyncKey)
	carryOut(t, s, "write n1 set x 1 wait")
	onAll(powerCutKey)
	onAll("r")
	carryOut(t, s, "advance 20ms")

	v := s.Timeline().View()
	for _, node := range v.Roster() {
		if is := v.Node(node); !is.Up || is.Last != 2 {
			t.Errorf("%s: up is %t, and the last entry is %d", node, is.Up, is.Last)
		}
	}
}
