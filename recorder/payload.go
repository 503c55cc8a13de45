package recorder

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ErrPayload: the text is no Payload.
var ErrPayload = errors.New("expected whole, off or prefix=BYTES, like prefix=16")

// Payload says how much user data a recording keeps. The zero Payload keeps
// everything.
//
// User data is in these texts:
//
//   - labels of exec, read, apply and entry machines
//   - the attributes result, result-hash and told
//   - an app's changes, answers, differences, violations and panics
//   - reasons why an exec or a read failed
//   - the part of write and read commands after the node's name, also in the plan of a truncation
//
// Each is cut to a prefix, followed by its full size: "set p...[16 bytes]", or
// "[16 bytes]" if nothing is kept. Fixed texts of raft and raftscope ("ok",
// "no-op", "leadership lost ...") stay. So do sizes, hashes of the state machine,
// other notes and raft's log lines.
type Payload struct {
	limited bool
	bytes   int
}

// PayloadPrefix keeps the first n bytes of each text.
func PayloadPrefix(n int) Payload { return Payload{limited: true, bytes: max(n, 0)} }

const (
	payloadWhole  = "whole"
	payloadOff    = "off"
	payloadPrefix = "prefix="
)

// ParsePayload parses whole, off or prefix=N. It fails with ErrPayload.
func ParsePayload(s string) (Payload, error) {
	switch {
	case s == payloadWhole:
		return Payload{}, nil
	case s == payloadOff:
		return PayloadPrefix(0), nil
	}
	if digits, ok := strings.CutPrefix(s, payloadPrefix); ok {
		if n, err := strconv.ParseUint(digits, 10, 31); err == nil {
			return PayloadPrefix(int(n)), nil
		}
	}
	return Payload{}, fmt.Errorf("got %q, %w", s, ErrPayload)
}

// String returns what ParsePayload parses.
func (p Payload) String() string {
	switch {
	case !p.limited:
		return payloadWhole
	case p.bytes == 0:
		return payloadOff
	}
	return payloadPrefix + strconv.Itoa(p.bytes)
}

// fixed are texts of raft and raftscope in the place of user data: labels of
// raft's own entries, and answers to clients.
var fixed = map[string]bool{
	"": true, catalog.ToldOK: true, catalog.ResultNone: true,
	catalog.TypeNoOp: true, catalog.TypeBarrier: true, catalog.TypeConfiguration: true,
	"node is down":                           true,
	"connection lost: the node went down":    true,
	string(catalog.FailNotLeader):            true,
	"leadership lost while committing log":   true,
	string(catalog.FailTransferring):         true,
	"raft is already shutdown":               true,
	string(catalog.FailEnqueueTimeout):       true,
	"snapshot restored while committing log": true,
	"nothing new to snapshot":                true,
	"node is the leader":                     true,
}

// cutter removes user data from events.
type cutter struct {
	payload Payload
	clients map[sm.ID]bool // running execs and reads
}

// cut returns e with less user data. Only texts change.
func (c *cutter) cut(e sm.Event) sm.Event {
	switch e.Type {
	case sm.Born:
		client := e.Kind == catalog.Exec.Name() || e.Kind == catalog.Read.Name()
		if client {
			c.clients[e.Machine] = true
		}
		if client || e.Kind == catalog.Apply.Name() || e.Kind == catalog.Entry.Name() {
			e.Text = c.text(e.Text)
		}
	case sm.Attributed:
		if e.IsText {
			e.Text = c.attribute(e.Key, e.Text)
		}
	case sm.Failed:
		if c.clients[e.Machine] {
			e.Text = c.text(e.Text)
			delete(c.clients, e.Machine)
		}
		e.Text = c.crash(e.Text)
	case sm.Closed, sm.Abandoned:
		delete(c.clients, e.Machine)
	case sm.Command:
		e.Text = c.command(e.Text)
		if note, ok := strings.CutPrefix(e.Text, "note "); ok {
			e.Text = "note " + c.note(note)
		}
	case sm.Note:
		e.Text = c.note(e.Text)
	}
	return e
}

// attribute cuts the user data in an attribute.
func (c *cutter) attribute(key, text string) string {
	switch key {
	case catalog.AttrResult, catalog.AttrResultHash, catalog.AttrTold, catalog.AttrAnswer, catalog.AttrChanges, catalog.AttrDiffers:
		return c.text(text)
	case catalog.AttrReason:
		return c.crash(text)
	case catalog.AttrBroken:
		b, ok := catalog.ParseBroken(text)
		if !ok {
			return c.text(text)
		}
		if b.Rule != catalog.RuleStateVisible { // that one has advice, and no values
			b.Sentence = c.text(b.Sentence)
		}
		return b.String()
	}
	return text
}

// crash cuts what an app has said in a panic or an error.
func (c *cutter) crash(reason string) string {
	crash := catalog.ParseCrash(reason)
	if crash.Cause != catalog.CrashApp {
		return reason
	}
	crash.Text = c.text(crash.Text)
	return crash.String()
}

// command cuts the part of a client command after the node's name.
func (c *cutter) command(line string) string {
	verb, rest, _ := strings.Cut(line, " ")
	node, what, ok := strings.Cut(rest, " ")
	if !ok || verb != "write" && verb != "read" {
		return line
	}
	return verb + " " + node + " " + c.text(what)
}

// note cuts the client commands in a plan.
func (c *cutter) note(text string) string {
	plan, _ := catalog.ParsePlan(text)
	cut := false
	for i, line := range plan.Lines {
		plan.Lines[i] = c.command(line)
		cut = cut || plan.Lines[i] != line
	}
	if !cut {
		return text
	}
	return plan.String()
}

func (c *cutter) text(s string) string {
	if fixed[s] || c.payload.bytes >= len(s) {
		return s
	}
	kept := s[:c.payload.bytes]
	for len(kept) > 0 && !utf8.ValidString(kept) && utf8.ValidString(s) {
		kept = kept[:len(kept)-1] // the cut went through a character
	}
	return catalog.Clipped{Kept: kept, Bytes: len(s)}.String()
}
