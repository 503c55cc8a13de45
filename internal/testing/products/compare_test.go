//go:build linux && slow

package products

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"slices"
	"testing"
	"time"
)

// A story is the part of raftscope's JSON that the truth can contradict.
type story struct {
	Findings   []struct{ Severity, Topic, Headline string }
	Chronology struct {
		Servers []string
		Rows    []row
		Events  []event
	}
}

type row struct {
	From, To time.Time
	Leader   string
	NoLeader bool     `json:"no_leader"`
	States   []string // of the chronology's servers
}

type event struct {
	At           time.Time
	Server, Kind string
}

const (
	// jitter is how far a line can be from the change that it reports.
	jitter = time.Second
	// heartbeatTimeout is the longest default: that of Vault and Consul.
	heartbeatTimeout = 5 * time.Second
	// detection is how long the others can take to miss a server. A follower can look just before the timeout has passed,
	// and then waits for up to two more.
	detection = 3*heartbeatTimeout + jitter
	// delay is how long an action can take to show in the logs of a busy machine.
	delay = 25 * time.Second
)

// eventKinds has the kinds of event that can report an action. A killed server logs nothing, so others have to miss it.
// A frozen leader steps down when it continues.
var eventKinds = map[verb][]string{
	started:  {"start"},
	unsealed: {"unseal"},
	stopped:  {"stop"},
	killed:   {"died", "unreachable"},
	resumed:  {"stepdown"},
	wiped:    {"wiped"},
	moved:    {"moved"},
}

func open(t *testing.T, dir string) story {
	var report struct{ Logs story }
	runJSON(t, &report, "open", "--json", dir)
	return report.Logs
}

// run returns the standard output of raftscope.
func run(t *testing.T, arguments ...string) []byte {
	var stderr bytes.Buffer
	command := exec.Command(*raftscope, arguments...)
	command.Stderr = &stderr
	output, err := command.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", command, err, &stderr)
	}
	return output
}

func runJSON(t *testing.T, result any, arguments ...string) {
	if err := json.Unmarshal(run(t, arguments...), result); err != nil {
		t.Fatalf("%v: %v", arguments, err)
	}
}

func compare(t *testing.T, s story, truth *truth, p product, harmless bool) {
	for _, f := range s.Findings {
		if harmless && f.Severity == "problem" {
			t.Errorf("nothing was wrong, but there is a problem (%s): %s", f.Topic, f.Headline)
		}
	}
	if len(s.Chronology.Rows) == 0 {
		t.Fatal("the story has no chronology")
	}

	for _, a := range truth.actions {
		if a.verb == moved && p.hidesInfo { // only "initial configuration" shows where the others look for it
			continue
		}
		checkAction(t, s.Chronology.Events, a)

		column := slices.Index(s.Chronology.Servers, a.server)
		showsSeal := func(r row) bool { return column >= 0 && r.From.After(a.at) && r.States[column] == "sealed" }
		if a.verb == leftSealed && !slices.ContainsFunc(s.Chronology.Rows, showsSeal) {
			t.Errorf("%s stayed sealed from %s, but no row says so", a.server, stamp(a.at))
		}
	}
	for _, r := range s.Chronology.Rows {
		checkRow(t, s.Chronology.Servers, r, truth)
	}

	// A chronology that never names a leader would contradict nothing.
	for _, o := range truth.observations {
		namesLeader := func(e event) bool { return e.Kind == "leader" && e.Server == o.leader }
		if o.leader != "" && !slices.ContainsFunc(s.Chronology.Events, namesLeader) {
			t.Fatalf("%s led at %s, but no event says that it ever did", o.leader, stamp(o.to))
		}
	}
}

func checkAction(t *testing.T, events []event, a action) {
	kinds := eventKinds[a.verb]
	reportsIt := func(e event) bool {
		isNear := e.At.After(a.at.Add(-jitter)) && e.At.Before(a.at.Add(delay))
		return isNear && e.Server == a.server && slices.Contains(kinds, e.Kind)
	}
	if len(kinds) > 0 && !slices.ContainsFunc(events, reportsIt) {
		t.Errorf("the test %s %s at %s, but there is no event %v near that time", a.verb, a.server, stamp(a.at), kinds)
	}
}

// checkRow only reports the first observation that contradicts a row, because the later ones would repeat it.
func checkRow(t *testing.T, servers []string, r row, truth *truth) {
	for _, o := range truth.observations {
		if o.from.Before(r.From.Add(jitter)) || o.to.After(r.To.Add(-jitter)) {
			continue
		}
		if fact := contradiction(servers, r, o, truth); fact != "" {
			t.Errorf("%s at %s, but the row from %s has leader %q, %v", fact, stamp(o.to), stamp(r.From), r.Leader, r.States)
			return
		}
	}
}

// contradiction returns a fact that a row denies, or "".
func contradiction(servers []string, r row, o observation, truth *truth) string {
	if claimsToKnow := r.Leader != "" || r.NoLeader; claimsToKnow && o.leader != "" && r.Leader != o.leader {
		return o.leader + " led"
	}
	for i, state := range r.States {
		server := servers[i]
		if slices.Contains(o.answering, server) && (state == "stopped" || state == "sealed" || state == "down") {
			return server + " answered"
		}
		last := truth.lastAction(server, o.from)
		isDead := last.verb == killed && o.from.Sub(last.at) > jitter
		if isDead && (state == "leads" || state == "up") {
			return server + " was dead"
		}
		if last.verb == leftSealed && o.from.Sub(last.at) > detection && state != "sealed" && state != "silent" {
			return server + " was sealed"
		}
	}
	return ""
}
