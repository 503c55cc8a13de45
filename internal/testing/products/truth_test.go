//go:build linux && slow

package products

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// The truth is what the test did to a cluster, and what the servers answered.
type truth struct {
	actions      []action
	observations []observation
	acknowledged []string // keys
	collected    time.Time
}

type verb string

const (
	started    verb = "started"
	unsealed   verb = "began to unseal"
	leftSealed verb = "did not unseal"
	stopped    verb = "stopped (SIGTERM)"
	killed     verb = "killed (SIGKILL)"
	frozen     verb = "froze (SIGSTOP)"
	resumed    verb = "resumed (SIGCONT)"
	wiped      verb = "wiped"
	damaged    verb = "damaged the snapshots of"
	moved      verb = "moved"
)

type action struct {
	at     time.Time
	verb   verb
	server string
	host   string
}

// An observation is one round of questions to all servers.
type observation struct {
	from, to  time.Time
	answering []string // a sealed server does not count
	leader    string   // empty if no server committed a write
}

func (t *truth) note(v verb, s *server) {
	t.actions = append(t.actions, action{at: time.Now(), verb: v, server: s.name, host: s.host})
}

// lastAction returns what was last done to a server before a time.
func (t *truth) lastAction(server string, before time.Time) action {
	for _, a := range slices.Backward(t.actions) {
		if a.server == server && a.at.Before(before) {
			return a
		}
	}
	return action{}
}

// String lists the actions, and each observation that differs from the one before it.
func (t *truth) String() string {
	var lines []string
	for _, a := range t.actions {
		lines = append(lines, fmt.Sprintf("%s  %s %s at %s\n", stamp(a.at), a.verb, a.server, a.host))
	}

	previous := ""
	for _, o := range t.observations {
		text := fmt.Sprintf("leader: %s, answering: %v", cmp.Or(o.leader, "none"), o.answering)
		if text != previous {
			lines = append(lines, fmt.Sprintf("%s    %s\n", stamp(o.to), text))
		}
		previous = text
	}

	if !t.collected.IsZero() {
		lines = append(lines, stamp(t.collected)+"  collected the files\n")
	}
	slices.SortStableFunc(lines, func(a, b string) int { return cmp.Compare(a[:len(layout)], b[:len(layout)]) })
	return strings.Join(lines, "")
}

const layout = "2006-01-02T15:04:05.000Z"

func stamp(at time.Time) string { return at.UTC().Format(layout) }
