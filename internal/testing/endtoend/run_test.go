//go:build unix && slow

package endtoend

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// machine is what "raftscope events" says about a machine.
type machine struct {
	name, kind, node, subject, label string
	life                             int
	born                             time.Duration
	told                             any // of a write
	causes, effects                  []*machine
}

// run is the machines of a run, in the order of their births.
type run []*machine

func (p programs) read(t *testing.T, files ...string) (r run) {
	t.Helper()
	named := map[string]*machine{}
	for line := range strings.Lines(p.ask(t, append([]string{"events", "--json"}, files...)...)) {
		var e struct {
			Type, Machine, Kind, Node, Subject, Label, Cause, Key string
			Life                                                  int
			At                                                    time.Duration
			Value                                                 any
		}
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			t.Fatalf("%v in %s", err, line)
		}
		switch m := named[e.Machine]; {
		case e.Type == "born":
			m = &machine{name: e.Machine, kind: e.Kind, node: e.Node, subject: e.Subject, label: e.Label, life: e.Life, born: e.At}
			named[m.name], r = m, append(r, m)
		case e.Type == "linked":
			cause := named[e.Cause]
			m.causes, cause.effects = append(m.causes, cause), append(cause.effects, m)
		case e.Type == "attributed" && e.Key == "told":
			m.told = e.Value
		}
	}
	return r
}

// only returns the machines of a kind.
func only(all []*machine, kind *sm.Kind) []*machine {
	return slices.DeleteFunc(slices.Clone(all), func(m *machine) bool { return m.kind != kind.Name() })
}

// entries returns the log entries that m has caused, on all nodes, each before those that it has caused.
func (m *machine) entries() (all []*machine) {
	for _, effect := range m.effects {
		if effect.kind == catalog.Entry.Name() {
			all = append(all, effect)
		}
		all = append(all, effect.entries()...)
	}
	return all
}

// index returns the index of an entry.
func (m *machine) index() int {
	_, text, _ := strings.Cut(m.subject, "/")
	index, _ := strconv.Atoi(text)
	return index
}

// answered returns the writes that were answered with ok, with their entries on the leader.
func (r run) answered() map[write]*machine {
	all := map[write]*machine{}
	for _, exec := range only(r, catalog.Exec) {
		if exec.told == "ok" {
			entry := exec.entries()[0]
			all[write{entry.node, entry.index()}] = entry
		}
	}
	return all
}

// deliveries returns the AppendEntries requests that have brought entries to a follower.
func (r run) deliveries() []*machine {
	return slices.DeleteFunc(only(r, catalog.AppendFollower), func(m *machine) bool { return len(only(m.effects, catalog.Entry)) == 0 })
}

// identities names machines so that the names do not depend on the order in which the servers' events are merged.
func (r run) identities() map[*machine]string {
	names, seen := map[*machine]string{}, map[string]int{}
	for _, m := range r {
		name := fmt.Sprintf("%s %s %q on %s in life %d", m.kind, m.subject, m.label, m.node, m.life)
		seen[name]++
		names[m] = fmt.Sprint(name, ", number ", seen[name])
	}
	return names
}
