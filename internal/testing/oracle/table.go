package oracle

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// tableChecks apply to the table of copies on the board, for a write that is the subject.
var tableChecks = []check{
	{"no table", noTable},
	{"wrong time in the table", eachCell(wrongMilestone)},
	{"wrong durability in the table", eachCell(wrongDurability)},
	{"table lacks a milestone", lackingMilestone},
	{"table has words without proof", eachCell(unprovenWords)},
	{"table does not say why", eachCell(unexplainedAbsence)},
}

// course is what one node has done with a write's entry.
type course struct {
	reached  map[string]time.Duration // by stage, since the call
	isFound  bool                     // its first stored copy was born that way
	state    string                   // of its newest copy; "abandoned" and the last state if the node went down
	states   []string                 // of all copies
	spoiled  bool
	requests []*operation // with the entry
}

func (s *scene) courseOf(node string) course {
	c := course{reached: map[string]time.Duration{}}
	for _, e := range s.events {
		op := s.byName[e.Machine]
		switch {
		case powerCut.MatchString(e.Text) && s.write.hasLost(node) && s.write.forgotten[node] == e.At-s.write.call.At:
			c = course{reached: map[string]time.Duration{"power cut": s.write.forgotten[node]}}
		case op == nil:
		case op.Node == node && s.write.isCopy(op):
			c.takeCopy(e, op, e.At-s.write.call.At)
		case e.Type == "born" && op.Kind == "append-rpc" && strings.HasSuffix(op.Subject, node) && s.write.carriers[op.Machine]:
			c.requests = append(c.requests, op)
		case e.To == "DONE" && slices.Contains(c.requests, op):
			c.reach("confirmed", e.At-s.write.call.At)
		}
	}

	if s.write.holders[node] {
		delete(c.reached, "removed")
	}
	if at, ok := s.write.synced[node]; ok {
		c.reached["stored"] = at
	}
	return c
}

func (c *course) reach(stage string, at time.Duration) {
	if _, has := c.reached[stage]; !has {
		c.reached[stage] = at
	}
}

func (c *course) takeCopy(e Event, op *operation, at time.Duration) {
	if e.To == "" || e.Type == "closed" {
		return
	}
	c.state = e.To
	if e.Type == "abandoned" {
		c.state = "abandoned " + e.To
	}
	c.states = append(c.states, c.state)

	switch c.state {
	case "created":
		c.reach("arrived", at)
	case "stored":
		c.reach(e.To, at)
		c.isFound = c.isFound || e.Type == "born" && c.reached[e.To] == at
	case "committed":
		c.reach(e.To, at)
	case "APPLIED":
		c.spoiled = slices.ContainsFunc(op.marks, spoilsData)
		c.reach("applied", at)
		if c.spoiled {
			delete(c.reached, "applied")
		}
	case "TRUNCATED", "OVERWRITTEN":
		c.reached["removed"] = at
	}
}

// eachCell makes a check of the table from a check of a cell.
func eachCell(find func(*scene, cell, course) string) func(*scene) string {
	return func(s *scene) string {
		for _, row := range s.table.rows {
			truth := s.courseOf(row.node)
			for _, c := range row.cells {
				if detail := find(s, c, truth); detail != "" {
					return fmt.Sprintf("%s %s %q: %s", c.node, c.stage, c.sign+" "+c.words, detail)
				}
			}
		}
		return ""
	}
}

// Only entries that differ can take the room of the table, and two are too few for that.
func noTable(s *scene) string {
	return failIf(s.write.position != "" && len(s.table.rows) == 0 && len(s.table.entries) < 3, "the board has no title for a stage")
}

func (c cell) isMilestone() bool { return strings.Contains("✓×°", c.sign) }

var timeOfCell = regexp.MustCompile(`^(by |<)?([\d.]+) (\S?s)`)

func wrongMilestone(s *scene, c cell, truth course) string {
	if !c.isMilestone() {
		return ""
	}
	want, isReached := truth.reached[c.stage]
	if !isReached {
		return failIf(!s.has(c.node, "install") || !s.write.isCommitted, "no event says so")
	}

	found := timeOfCell.FindStringSubmatch(c.words)
	if found == nil {
		return fmt.Sprint("it has no time, but was at ", want)
	}
	shown, _ := time.ParseDuration(found[2] + found[3])
	isEarly := want-shown > want/100 && c.stage != "arrived" // the request can wait before its entries are born
	isBound := found[1] != ""
	return failIf(shown > want || isEarly || isBound != (truth.isFound && c.stage == "stored"), "it was at %v", want)
}

func lackingMilestone(s *scene) string {
	for _, row := range s.table.rows {
		truth := s.courseOf(row.node)
		for _, stage := range []string{"removed", "applied", "committed", "stored"} {
			if _, isReached := truth.reached[stage]; !isReached {
				continue
			}

			// A single column has the furthest stage, or what has happened after it.
			isShown := func(c cell) bool {
				return c.stage == stage && c.isMilestone() || c.stage == "" && c.sign != "○"
			}
			givesWay := stage == "committed" && slices.Contains(s.table.stages, "removed") ||
				s.table.stages == nil && stage != "removed" && row.cells[0].sign == "°"
			if !slices.ContainsFunc(row.cells, isShown) && !givesWay {
				return row.node + " " + stage
			}
			if s.table.stages == nil {
				break
			}
		}
	}
	return ""
}

// has reports whether a node has had an operation of a kind.
func (s *scene) has(node, kind string) bool {
	return s.hasSuch(node, kind, func(*operation) bool { return true })
}

func (s *scene) hasSuch(node, kind string, such func(*operation) bool) bool {
	return slices.ContainsFunc(s.operations, func(op *operation) bool { return op.Node == node && op.Kind == kind && such(op) })
}

func (s *scene) hasCommand(pattern string) bool {
	return slices.ContainsFunc(s.commands, regexp.MustCompile(pattern).MatchString)
}

func (s *scene) wentDown(node string) bool {
	return slices.ContainsFunc(s.roles, func(e Event) bool { return e.Node == node && isFinal(e.To) })
}

// Each part of a cell's words needs a proof. Words that this list lacks have none.
func unprovenWords(s *scene, c cell, truth course) string {
	if c.isMilestone() || c.words == "" {
		return failIf(c.sign == "?", "a simulated run records everything")
	}

	// A changed commitIndex can make an entry count as committed, although its rival wins.
	isLost := s.write.Fate == lost || s.write.Fate == neverStored || s.write.hasRival
	if strings.HasPrefix(c.words, "never") && !isLost {
		return "the write is " + s.write.Fate
	}

	for part := range strings.SplitSeq(strings.Replace(c.words, "never", "not", 1), ": ") {
		part, _, _ = strings.Cut(part, ", ")
		isOnWay := !s.write.holders[c.node] && s.provesOfWay(part, c.node)
		if !isOnWay && !s.provesOfRequests(part, c.node, truth) && !s.provesOfNode(part, c.node, truth) {
			return fmt.Sprintf("no event proves %q", part)
		}
	}
	return ""
}

func isOpen(op *operation) bool { return !op.isOver }
func isHeld(op *operation) bool { return !op.isOver && op.heldBy != "" }

// wasIn returns a test for a state that an operation has been in.
func wasIn(state string) func(*operation) bool {
	return func(op *operation) bool { return slices.Contains(op.states, state) }
}

// isMarked returns a test for what a fault did to an operation.
func isMarked(word string) func(*operation) bool {
	return func(op *operation) bool { return strings.Contains(strings.Join(op.marks, " "), word) }
}

// failedWith returns a test for a part of an operation's error.
func failedWith(text string) func(*operation) bool {
	return func(op *operation) bool { return strings.Contains(op.err, text) }
}

func (s *scene) provesOfRequests(words, node string, truth course) bool {
	some := func(such func(*operation) bool) bool { return slices.ContainsFunc(truth.requests, such) }
	_, isConfirmed := truth.reached["confirmed"]
	switch words {
	case "its response was lost", "response lost":
		return s.write.holders[node] && !isConfirmed
	case "response held":
		return s.write.holders[node] && some(isHeld)
	case "not stored":
		return !s.write.holders[node]
	}
	if truth.state != "" { // it has got further
		return false
	}

	switch words {
	case "not sent", "leader backs off":
		return len(truth.requests) == 0
	case "behind a request":
		return len(truth.requests) == 0 && s.has(s.write.call.Node, "append-rpc")
	case "not a member":
		return len(truth.requests) == 0 && s.hasCommand("^(add|remove) ")
	case "not arrived":
		return len(truth.requests) > 0 && !some(wasIn("delivered"))
	case "on its way":
		return some(isOpen) || len(truth.requests) == 1 && !some(wasIn("delivered")) && !s.hasCommand("^drop ")
	case "arrived", "waits its turn":
		return s.hasSuch(node, "append-follower", isOpen)
	case "not handled":
		return some(wasIn("delivered"))
	case "rejected the request", "rejected it":
		return s.hasSuch(node, "append-follower", wasIn("REJECTED"))
	case "dropped", "delayed":
		return some(isMarked(words))
	case "message held":
		return some(func(op *operation) bool { return op.wasHeld })
	case "connection broke":
		return some(wasIn("FAILED")) || s.hasCommand("^(drop|cut|fail) ")
	case "timed out":
		return some(failedWith("time"))
	case "sender went down":
		return s.wentDown(s.write.call.Node)
	}
	return false
}

// provesOfWay checks what stands between the leader and a node. That can begin after the node has failed to store the entry.
func (s *scene) provesOfWay(words, node string) bool {
	hasOpen := func(kind string, such func(*operation) bool) bool {
		return slices.ContainsFunc(s.operations, func(op *operation) bool {
			return op.Kind == kind && isOpen(op) && strings.HasSuffix(op.Subject, ">"+node) && such(op)
		})
	}

	switch words {
	case "cut link":
		return s.hasCommand("^cut ")
	case "wrong address":
		return s.hasCommand("^address ")
	case "it was down":
		return s.wentDown(node)
	case "it was frozen":
		return s.hasCommand("^freeze " + node)
	case "sender frozen":
		return s.hasCommand("^freeze " + s.write.call.Node)
	case "leader backs off":
		return hasOpen("replication", wasIn("backoff"))
	case "behind a request":
		return hasOpen("append-rpc", isOpen) || hasOpen("install-rpc", isOpen)
	case "leader is stuck":
		return hasOpen("replication", wasIn("stuck"))
	case "unreadable entry":
		return s.hasCommand("^disk .* unreadable")
	case "changed variable":
		return s.hasCommand("^corrupt raft ")
	case "batch too large":
		return s.hasCommand("bandwidth")
	case "its disk is busy":
		return s.hasCommand("^(hold|delay) ")
	case "FSM queue full":
		return s.hasSuch(node, "entry", wasIn("applying"))
	case "needs a snapshot":
		return slices.ContainsFunc(s.operations, func(op *operation) bool { return op.Kind == "snapshot" })
	}
	return false
}

func (s *scene) provesOfNode(words, node string, truth course) bool {
	hasFailed := func(such func(*operation) bool) bool {
		isLacking := slices.Contains(truth.states, "FAILED") && !s.write.everStored[node]
		return isLacking && s.hasSuch(node, "append", such) || s.write.holders[node] && s.hasSuch(node, "truncate", such)
	}

	switch words {
	case "writing":
		return truth.state == "created"
	case "disk write held":
		return truth.state == "created" && s.hasSuch(node, "append", isHeld)
	case "frozen":
		return truth.state != "" && s.hasCommand("^freeze "+node)
	case "crashed while writing it", "crashed writing":
		return slices.Contains(truth.states, "abandoned created") && !s.write.everStored[node]
	case "disk full":
		return hasFailed(failedWith("no space"))
	case "I/O error":
		return hasFailed(failedWith("input/output"))
	case "disk reported an error", "disk error":
		return s.hasSuch(node, "append", wasIn("FAILED"))
	case "removal failed":
		return hasFailed(wasIn("FAILED"))
	case "applying":
		return truth.state == "applying"
	case "apply held", "removal held", "held":
		return s.hasSuch(node, "entry", isHeld) || s.hasSuch(node, "truncate", isHeld)
	case "apply failed", "failed", "wrong result", "wrong":
		return truth.spoiled
	case "still has it", "not yet":
		return s.write.holders[node] && s.write.Fate == lost
	case "removing":
		return s.hasSuch(node, "truncate", isOpen)
	case "crashed while removing it", "crashed removing", "crashed":
		return s.has(node, "truncate") && s.wentDown(node)
	}
	return false
}

// Once a request with the entry has failed, or the write is lost, a bare sign or "not arrived" is no answer.
func unexplainedAbsence(s *scene, c cell, truth course) string {
	isFirst := c.stage == "" || c.stage == "stored"
	isDue := s.write.Fate == lost || slices.ContainsFunc(truth.requests, wasIn("FAILED"))
	isBare := c.words == "" || strings.HasSuffix(c.words, " arrived")
	return failIf(isFirst && isDue && isBare, "the node lacks the entry")
}
