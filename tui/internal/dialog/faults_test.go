package dialog

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// startCluster starts a cluster for the duration of a test.
func startCluster(tb testing.TB, line string) *engine.Session {
	tb.Helper()
	s, err := engine.Start(parsed(tb, line)[0].(grammar.Cluster), engine.SessionOptions{})
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if err := s.Close(); err != nil {
			tb.Error(err)
		}
	})
	return s
}

func parsed(tb testing.TB, line string) []grammar.Command {
	tb.Helper()
	all, err := grammar.ParseLine(1, line)
	if err != nil {
		tb.Fatalf("%q does not parse: %v", line, err)
	}
	return all
}

func carryOut(tb testing.TB, s *engine.Session, lines ...string) {
	tb.Helper()
	for _, line := range lines {
		for _, c := range parsed(tb, line) {
			if err := s.Do(c); err != nil {
				tb.Fatalf("%s: %v", c, err)
			}
		}
	}
}

// everything returns all items of all menus at a moment.
func everything(v replay.View) (all []MenuItem) {
	b := &menuBuilder{View: v}
	add := func(pages ...MenuPage) {
		for _, p := range pages {
			for _, c := range p.Columns {
				all = append(all, c.Items...)
			}
		}
	}
	for _, p := range v.Pending() {
		if m := standsFor(&pane.Scene{View: v}, v.Of(p.Machine)); m.Known() {
			add(b.operation(m)...)
		}
	}
	for _, n := range v.Roster() {
		var entry uint64
		if log := v.Log(n); len(log) > 0 {
			_, entry, _ = log[len(log)/2].Position()
		}
		add(b.nodePage(b.group(n), entry), b.members(n), b.more(b.group(n)), b.variables(n))
	}
	return slices.DeleteFunc(all, func(it MenuItem) bool {
		isPlan := strings.HasPrefix(it.Command, "truncate") || it.Key == needSnapshotKey || it.Key == addBySnapshotKey
		return it.Menu != nil || isPlan // other faults can stop a plan
	})
}

// TestMenusTellTheTruth runs clusters and injects faults from the menus. The cluster must accept
// everything that a menu offers, and refuse everything that a menu shows as impossible.
func TestMenusTellTheTruth(t *testing.T) {
	tier.FullOnly(t)
	done := map[string]int{}
	for seed := range 8 {
		if !tier.Has(seed + 1) { // one cluster of each kind
			continue
		}
		line, first := "cluster nodes=3", "run until leader"
		if seed >= 6 { // with nodes that have not started, a non-voter, and nodes that are not members
			line, first = "cluster nodes=6 voters=3 nonvoters=1 start=off", "start n1 n2 n3 n5 ; run until leader"
		}
		s := startCluster(t, fmt.Sprintf("%s seed=%d", line, seed+1))
		carryOut(t, s, first, "client rate=300 retry=on")
		for i := range 150 {
			v := s.Timeline().View()
			items := everything(v)
			if i%10 == 0 {
				checkItems(t, items)
				checkRefused(t, s, items)
				items = everything(s.Timeline().View())
			}
			offered := slices.DeleteFunc(items, func(it MenuItem) bool { return it.Refused != "" })
			it := slices.MinFunc(offered, func(a, b MenuItem) int { return done[sortOf(a)] - done[sortOf(b)] })
			done[sortOf(it)]++
			began := s.Now()
			var err error
			for _, c := range parsed(t, it.Command) {
				err = errors.Join(err, s.Do(c))
			}
			if race.Enabled && errors.As(err, new(*engine.CommandError)) {
				continue // the race detector makes each run different, so a request may already have arrived
			}
			_, isTimeout := it.does.(grammar.Timeout)
			isOvertaken := isTimeout && s.Now() > began && errors.As(err, new(*engine.CommandError)) // a fault hit while it waited for raft
			if err != nil && !isStopping(err) && !isOvertaken {
				t.Fatalf("seed %d, at %s, after %d: %q: %v", seed+1, human.Seconds(v.Now()), i, it.Command, err)
			}
			err = s.Do(parsed(t, "step")[0])
			if d := s.Death(); d != nil {
				t.Fatalf("seed %d, after %d: %q, then a step: %v\n%s", seed+1, i, it.Command, err, d.Stacks)
			}
			if err != nil { // nothing moves any more
				carryOut(t, s, "heal", "advance 200ms")
			}
		}
	}
	for want := range strings.FieldsSeq("c r s z e C p o i d D H f a w $ n u A O P U R L K y J F E S W 0 1 # d# H# D# T# Y# b# f# a# J#") {
		if want != "#" && done[want] == 0 && tier.Full() {
			t.Errorf("%s was never offered", want)
		}
	}
	t.Log(done)
}

// checkItems checks that all commands print as they are shown, and that nothing is left unsaid.
func checkItems(t *testing.T, items []MenuItem) {
	t.Helper()
	for _, it := range items {
		var lines []string
		for _, c := range parsed(t, it.Command) {
			lines = append(lines, c.String())
		}
		if got := strings.Join(lines, " ; "); got != it.Command || it.Label == "" || it.Effect+it.Refused == "" || len(it.Key) != 1 {
			t.Fatalf("%+v prints as %q", it, got)
		}
	}
}

// checkRefused checks that the cluster refuses what the menus show as impossible.
func checkRefused(t *testing.T, s *engine.Session, items []MenuItem) {
	t.Helper()
	began := s.Now()
	for _, it := range items {
		if s.Now() != began { // a command has waited for a node to stop before it was refused, so the items are outdated
			return
		}
		switch c := parsed(t, it.Command)[0].(type) {
		case grammar.Cut: // cutting a link again changes nothing
			continue
		case grammar.Transfer: // the leader takes the request, and raft refuses it
			if s.Timeline().View().Suffrage(c.Node) == replay.Nonvoter {
				continue
			}
		}
		if it.Refused == "" {
			continue
		}
		if err := s.Do(parsed(t, it.Command)[0]); !errors.As(err, new(*engine.CommandError)) {
			t.Fatalf("at %s, %q is impossible (%s), but the cluster does it: %v", human.Seconds(s.Timeline().View().Now()), it.Command, it.Refused, err)
		}
	}
}

// sortOf returns the key of an item, with a # if it is about one operation.
func sortOf(it MenuItem) string {
	if it.Key >= "1" && it.Key <= "9" {
		return "1"
	}
	if words := strings.Fields(it.Command); len(words) > 1 && strings.Contains(words[1], "#") {
		return it.Key + "#"
	}
	return it.Key
}

// isStopping reports whether a command was refused because a node is stopping. There is no event
// for that.
func isStopping(err error) bool {
	var refused *engine.CommandError
	return errors.As(err, &refused) && strings.Contains(refused.Message, "is stopping")
}

// When a request arrives at a node that is down, the answer leaves at the same instant. What is
// held then is the answer, so it cannot be duplicated or reordered.
func TestAnswerIsNoRequest(t *testing.T) {
	s := startCluster(t, "cluster nodes=3 start=off")
	carryOut(t, s, "timeouts n3 x0.5 ; start all ; run until leader n3 ; run until idle ; crash n1 ; write n3 set x 1")
	carryOut(t, s, "run until count append-rpc n3 sent = 2 ; freeze n3")
	v := s.Timeline().View()
	calls := v.ByKind(catalog.AppendRPC)
	request := calls[slices.IndexFunc(calls, func(m *replay.Machine) bool { return m.Subject() == "n3>n1" && v.Of(m).IsHeld() })]
	offered := func() (keys string) {
		v := s.Timeline().View()
		for _, it := range (&menuBuilder{View: v}).onThis(v.Of(request)) {
			if it.Refused == "" {
				keys += it.Key
			}
		}
		return keys
	}
	if got := offered(); got != "HDdTYb" {
		t.Errorf("of a request: %s", got)
	}
	release := grammar.Release{Machine: request.Ref()}.String()
	for _, line := range []string{release + " ; step", release} { // first held, then released
		carryOut(t, s, line)
		if got := offered(); got != "HDdb" {
			t.Errorf("of its response: %s", got)
		}
	}
}

// The copy of a lost request cannot be duplicated or reordered, whatever hits it afterwards.
func TestCopyIsNoRequest(t *testing.T) {
	s := startCluster(t, "cluster leader=n3")
	carryOut(t, s, "run until leader n3 ; advance 300ms ; write n3 set x 1 ; run until append-rpc@n3 sent ; freeze n3")
	request := s.Timeline().View().Held()[0].Machine
	for _, line := range []string{"duplicate NAME", "drop NAME", "delay NAME by=20ms"} {
		carryOut(t, s, strings.ReplaceAll(line, "NAME", request.Name()))
	}
	if v := s.Timeline().View(); operationOf(v, v.Of(request)) != requestCopy {
		t.Errorf("%s is operation %d", request.Name(), operationOf(v, v.Of(request)))
	}
}

// What the menu says about an election comes true.
func TestElections(t *testing.T) {
	tier.Slow(t)
	said := map[string]int{}
	for _, lines := range []string{
		"run until idle",
		"run until idle ; write leader set x 1 ; run until append@n1 DONE",
		"run until idle ; cut n3 | n1 n2 ; write leader set x 1 wait ; heal",
		"run until idle ; crash n3",
		"run until idle ; cut n1 | n3",
		"run until idle ; crash n2 ; write leader set x 1 ; run until append@n1 DONE",
	} {
		for _, node := range []string{"n1", "n2", "n3"} {
			s := startCluster(t, "cluster seed=7")
			carryOut(t, s, "run until leader", lines)
			b := &menuBuilder{View: s.Timeline().View()}
			it := b.elect(node, b.state(node))
			if it.Refused != "" {
				continue
			}
			carryOut(t, s, it.Command, "advance 100ms")
			won := s.Timeline().View().Node(node).Role == catalog.Leader
			if won && strings.Contains(it.Effect, "cannot") || !won && strings.Contains(it.Effect, "can win") {
				t.Errorf("%s: %q, but won is %t", lines, it.Effect, won)
			}
			if _, says, _ := strings.Cut(it.Effect, ". "); says != "" {
				said[says]++
			}
		}
	}
	if len(said) < 4 {
		t.Errorf("only these outcomes were foreseen: %v", said)
	}
}

func BenchmarkMenu(b *testing.B) {
	s := startCluster(b, "cluster nodes=9 seed=7")
	carryOut(b, s, "run until leader ; client rate=1000 ; advance 2s ; cut n1 | n2 n3")
	scene := pane.Scene{View: s.Timeline().View(), Node: "n1"}
	for b.Loop() {
		FaultMenu(&scene)
	}
}
