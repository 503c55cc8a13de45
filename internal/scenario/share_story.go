package scenario

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm"
)

// SharedRun is what a line contains: the way to a moment of a run.
type SharedRun struct {
	Cluster grammar.Cluster
	Notes   notes.List

	commands []sharedCommand
	events   int    // at that moment
	digest   uint32 // the low half of their digest
}

// sharedCommand is a command of a story, or several equal ones in a row.
type sharedCommand struct {
	grammar.Command
	times int
	cut   interruptPoint
}

// interruptPoint says where a command was interrupted, counted from its start. It is zero if the command ended by
// itself.
type interruptPoint struct {
	after  sm.Time
	events int // at least 1, because the command is an event, too
}

// add appends a command that ran once.
func (s *SharedRun) add(cmd grammar.Command, at interruptPoint) {
	if n := len(s.commands); n > 0 && s.commands[n-1].cut == at && s.commands[n-1].String() == cmd.String() {
		s.commands[n-1].times++
		return
	}
	s.commands = append(s.commands, sharedCommand{cmd, 1, at})
}

// text returns the cluster and the commands, a line for each. Counts and cuts come first, because a
// note takes the rest of its line:
//
//	cluster seed=7
//	12*step 1
//	@1500000000,340 advance 24h
func (s *SharedRun) text() string {
	var b strings.Builder
	b.WriteString(s.Cluster.String())
	if len(s.Notes) > 0 {
		list, _ := json.Marshal(s.Notes.Detached()) // only numbers and strings
		b.WriteString(notesComment + string(list))
	}
	for _, c := range s.commands {
		b.WriteByte('\n')
		if c.times > 1 {
			fmt.Fprintf(&b, "%d*", c.times)
		}
		if c.cut != (interruptPoint{}) {
			fmt.Fprintf(&b, "@%d,%d ", c.cut.after, c.cut.events)
		}
		b.WriteString(c.String())
		if stop, ok := c.Command.(grammar.Stop); ok && !stop.Abrupt {
			b.WriteString(callsShutdown)
		}
		if dependsOnCompat(c.Command) && !s.Cluster.Compat {
			b.WriteString(noCompat)
		}
		if meetsReads(c.Command) && s.Cluster.SendReads {
			b.WriteString(alsoReads)
		}
	}
	return b.String()
}

// notesComment follows the cluster, and precedes the notes as JSON. Earlier releases skip it.
const notesComment = " # notes "

// These comments follow commands that had another meaning in earlier releases, whose lines do not say so.
const (
	callsShutdown = " # Shutdown"   // a stop that is not abrupt
	noCompat      = " # current"    // see dependsOnCompat
	alsoReads     = " # also reads" // see meetsReads
)

// dependsOnCompat reports whether the option compat can change the effect of a command: it may hold requests, or remove the leader.
func dependsOnCompat(c grammar.Command) bool {
	switch c := c.(type) {
	case grammar.Fault:
		return c.Verb == grammar.Hold && (c.Machine.Form != 0 || c.Ops.From != "" && !c.Ops.Answers)
	case grammar.Change:
		return c.Verb == grammar.Remove || c.Verb == grammar.Demote
	}
	return false
}

// meetsReads reports whether the option snapshot-read can change the effect of a command.
func meetsReads(c grammar.Command) bool {
	f, ok := grammar.Plain(c).(grammar.Fault)
	return ok && f.Ops.IncludesReads()
}

// writtenMax bounds what the writes of a story contain, in bytes. Each of up to nine nodes keeps several copies.
const writtenMax = 8 << 20

// countAndCut matches the beginning of every line of the text.
var countAndCut = regexp.MustCompile(`^(?:([0-9]+)\*)?(?:@([0-9]{1,18}),([1-9][0-9]{0,8}) )?`)

// ParseShareLine reads a line. It runs nothing, and it only accepts commands that a journal can have and that
// read no files. Each error is one line for the user.
func ParseShareLine(word string) (*SharedRun, error) {
	p, err := unpack(strings.Join(strings.Fields(word), "")) // mail programs and narrow screens break it
	if err != nil {
		return nil, err
	}
	if p.events > eventsMax {
		return nil, errTooLong
	}
	first, rest, _ := strings.Cut(p.text, "\n")
	cluster, ok := grammar.Recorded(first).(grammar.Cluster)
	if !ok || cluster.Wall {
		return nil, fmt.Errorf("the share token begins with the command %q, expected a cluster that this version knows", human.Clip(first, 60))
	}
	s := &SharedRun{Cluster: cluster, events: int(p.events), digest: p.digest}
	if _, list, ok := strings.Cut(first, notesComment); ok {
		if json.Unmarshal([]byte(list), &s.Notes) != nil {
			return nil, errDamaged
		}
		if s.Notes, err = notes.Clean(s.Notes.Detached()); err != nil {
			return nil, err
		}
	}
	parser := grammar.Parser{Nodes: cluster.NodeNames(), Kinds: grammar.Kinds(), Recorded: true}
	all, written := 0, int64(0)
	for line := range strings.Lines(rest) {
		line = strings.TrimSuffix(line, "\n")
		c, err := parseCommand(parser, line)
		if err != nil {
			return nil, fmt.Errorf("the share token has the command %q: %w", human.Clip(line, 60), err)
		}
		if all += c.times; all > grammar.CommandsMax {
			return nil, fmt.Errorf("the share token has more than %d commands", grammar.CommandsMax)
		}
		if dependsOnCompat(c.Command) && !strings.HasSuffix(line, noCompat) {
			s.Cluster.Compat = true
		}
		if meetsReads(c.Command) && !strings.HasSuffix(line, alsoReads) {
			s.Cluster.SendReads = false
		}
		if w, ok := c.Command.(grammar.Write); ok {
			written += int64(len(line)) * int64(c.times) * int64(max(1, w.Times))
		}
		if written > writtenMax {
			return nil, fmt.Errorf("the share token writes more than %d MiB", writtenMax>>20)
		}
		s.commands, parser.Nodes = append(s.commands, c), grammar.NodesAfter(c.Command, parser.Nodes)
	}
	return s, nil
}

// parseCommand reads a line of the text.
func parseCommand(parser grammar.Parser, line string) (sharedCommand, error) {
	found := countAndCut.FindStringSubmatch(line)
	c := sharedCommand{times: 1}
	if found[1] != "" {
		c.times, _ = strconv.Atoi(found[1]) // the largest int if it has too many digits
		if c.times < 1 || c.times > grammar.CommandsMax {
			return c, fmt.Errorf("expected a count from 1 to %d", grammar.CommandsMax)
		}
	}
	if found[2] != "" {
		after, _ := strconv.ParseInt(found[2], 10, 64) // the pattern limits the digits of both
		events, _ := strconv.Atoi(found[3])
		c.cut = interruptPoint{sm.Time(after), events}
	}
	all, err := parser.Line(1, line[len(found[0]):])
	var wrong *grammar.Error
	switch {
	case errors.As(err, &wrong):
		return c, errors.New(human.Clip(human.Clean(wrong.Message()), 120))
	case len(all) != 1:
		return c, errors.New("expected exactly one command")
	case len(grammar.FilesRead(all)) > 0:
		return c, errors.New("a share token may not read your files")
	}
	c.Command = all[0]
	switch cmd := c.Command.(type) {
	case grammar.Stop:
		cmd.Abrupt = !strings.HasSuffix(line, callsShutdown)
		c.Command = cmd
	case grammar.Cluster, grammar.Expect, grammar.Print, grammar.Truncate:
		return c, errors.New("raftscope never shares this command")
	}
	return c, nil
}

// Commands returns the commands after the cluster, for the user to read. Equal ones in a row take one
// line, and so do advances. The lines have no control characters.
func (s *SharedRun) Commands() (lines []string) {
	for _, c := range addAdvances(s.commands) {
		if step, ok := c.Command.(grammar.Step); ok && step.N == 1 && c.cut == (interruptPoint{}) {
			c.Command, c.times = grammar.Step{N: c.times}, 1
		}
		line := human.Clean(c.String())
		if c.cut != (interruptPoint{}) {
			line += fmt.Sprintf(" (interrupted after %s)", grammar.FormatDuration(time.Duration(c.cut.after).Round(time.Microsecond)))
		}
		if c.times > 1 {
			line += fmt.Sprintf(" (%d times)", c.times)
		}
		lines = append(lines, line)
	}
	return lines
}

// addAdvances adds up the advances in a row that were not interrupted. The cockpit makes many in each second.
func addAdvances(all []sharedCommand) (fewer []sharedCommand) {
	var total time.Duration // of the last one, if it is such an advance
	for _, c := range all {
		a, ok := c.Command.(grammar.Advance)
		if !ok || c.cut != (interruptPoint{}) {
			fewer, total = append(fewer, c), 0
			continue
		}
		if total > 0 {
			fewer = fewer[:len(fewer)-1]
		}
		total += a.Duration * time.Duration(c.times)
		fewer = append(fewer, sharedCommand{Command: grammar.Advance{Duration: total}, times: 1})
	}
	return fewer
}
