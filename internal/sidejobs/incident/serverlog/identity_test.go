package serverlog

import (
	"fmt"
	"strings"
	"testing"
)

func logNames(s *Story) string {
	var names []string
	for _, v := range s.Servers {
		if v.HasLog() {
			names = append(names, v.Name)
		}
	}
	return strings.Join(names, " ")
}

func TestWhoWroteAFile(t *testing.T) {
	joins := func(prefixes ...string) (log string) {
		for i, prefix := range prefixes {
			for range 3 {
				log += fmt.Sprintf(prefix+"failed to %s: no leader\n", "2025/03/09 10:00:00", []string{"join", "write", "read"}[i])
			}
		}
		return log
	}
	timeout := func(prefix string, minute int) string {
		return fmt.Sprintf("%s2025-03-09T10:0%d:00.000Z [WARN]  raft: Election timeout reached, restarting election\n", prefix, minute)
	}
	opens := func(id string, minute int) string {
		return fmt.Sprintf("[store] 2025/03/09 10:0%d:00 opening store with node ID %s, listening on 10.1.0.1:7\n", minute, id) + timeout("", minute)
	}
	components := joins("[join] %s ", "[http] %s ", "[store] %s ")

	for _, c := range []struct{ name, east, west, want string }{
		{"the same lines of components", components, components, "east west"},
		{"a logger with a digit", joins("%s [ERROR] oauth2.client: "), follows, "east west"},
		{"words like a host and a tag", joins("%s ", "%s cluster join: ", "%s "), follows, "east west"},
		{"hosts before components", joins("[red] [join] %s ") + joins("[blue] [join] %s "), follows, "blue red west"},
		{"a program's name", timeout("kvd ", 1), timeout("kvd ", 2), "east west"},
		{"localhost", timeout("localhost | ", 1), timeout("localhost | ", 2), "east west"},
		{"one host", timeout("red | ", 1), timeout("red | ", 2), "red"},
		{"a reused address", opens("x", 1), opens("y", 2), "east west"},
		{"a restart", opens("x", 1), opens("x", 2), "west"},
	} {
		s, err := readFiles(t, Options{}, "east.log", c.east, "west.log", c.west)
		if err != nil {
			t.Fatal(c.name, err)
		}
		if got := logNames(s); got != c.want {
			t.Errorf("%s: got %q, expected %q", c.name, got, c.want)
		}
	}
}

func TestClonedID(t *testing.T) {
	const id, otherID = "11111111-1111-1111-1111-111111111111", "22222222-2222-2222-2222-222222222222"
	starts := func(id string, host, minute int) string {
		line := strings.NewReplacer("0.1:7", fmt.Sprintf("0.%d:7", host), "10:00", fmt.Sprint("10:0", minute)).Replace(follows)
		return "==> Starting Consul agent...\n  Node ID: '" + id + "'\n" + line
	}
	const stops = "2025-03-09T10:02:00.000Z [INFO]  agent.server: shutting down server\n"
	const leader = "2025-03-09T10:05:00.000Z [WARN]  raft: failed to contact: server-id=" + id + " time=1s\n"

	for _, c := range []struct {
		name, a, b, want string
		isClone          bool
	}{
		{"a member", starts(otherID, 1, 0) + starts(id, 1, 3), starts(id, 2, 1), "a b c", true},
		{"a new server", starts(id, 1, 3), starts(id, 2, 1), "a b c", true},
		{"a move", starts(id, 1, 3), starts(id, 2, 1) + stops, "b c", false},
	} {
		s, err := readFiles(t, Options{Known: []KnownServer{{"b", id, "10.1.0.2:7"}}}, "a.log", c.a, "b.log", c.b, "c.log", leader)
		if err != nil {
			t.Fatal(err)
		}
		checkStory(t, s)

		isTold := strings.Contains(firstLines(s), "a ran with the ID of b, so it may be a clone.")
		if logNames(s) != c.want || isTold != c.isClone || s.Server("b").Files[0] != "b.log" || eventList(s.Events).last().Peer != "b" {
			t.Errorf("%s: got\n%s", c.name, textOf(t, s))
		}
	}
}

func TestANamedHostIsNotTheUnnamedOne(t *testing.T) {
	log := "red | " + follows + strings.ReplaceAll(follows, ".1:7", ".2:7") + "blue | 2025-03-09T10:00:01.000Z panic: boom\n"
	s := readWithin(t, 1<<20, strings.NewReader(log))
	if e := eventList(s.Events).last(); e.Kind != Panicked || e.Server != "blue" {
		t.Errorf("got %s of %s, expected the panic of blue", e.Kind, e.Server)
	}
}
