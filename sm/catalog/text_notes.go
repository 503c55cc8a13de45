package catalog

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// Prefixes of notes and reasons that programs parse.
const (
	Forged     = "forged "                 // a note: "forged n2: nothing"
	Copied     = "copied "                 // the same, if the files are those of a real server
	Untracked  = "older entries "          // in such a note, before a range: see AttrUntracked
	CrashAt    = "it was to crash "        // the reason of a crash at a disk operation; "before" or "after" follows
	WouldPanic = "raft would panic here: " // the reason of a crash that raft itself caused
	StartFrom  = "start from"              // follows WouldPanic if the node was starting
	NoStart    = "raft does not start: "   // the reason of a crash if NewRaft returns an error

	planned     = "plan: "
	planStopped = "plan stopped by a breakpoint, left of it: "
	planDepends = "and then it depends"
	planGoal    = "and then %s loses entry %d of term %d"
	planForgets = "once %s has acknowledged %s in term %d, a %s takes it from %s"
)

// Client is a client in the background that starts or stops. A note records it.
type Client struct {
	N      int
	Starts bool
}

// String returns the note: "client 1 starts".
func (c Client) String() string {
	if c.Starts {
		return "client " + strconv.Itoa(c.N) + " starts"
	}
	return "client " + strconv.Itoa(c.N) + " stops"
}

// ParseClient parses the result of String. It fails for other notes.
func ParseClient(note string) (c Client, ok bool) {
	text, ok := strings.CutPrefix(note, "client ")
	number, verb, _ := strings.Cut(text, " ")
	n, err := strconv.Atoi(number)
	return Client{n, verb == "starts"}, ok && err == nil && (verb == "starts" || verb == "stops")
}

// ClientDone is a client in the background that has made all its calls. A note records it.
type ClientDone struct{ N, Calls int }

// String returns the note: "client 1 has made its 300 calls".
func (c ClientDone) String() string {
	return "client " + strconv.Itoa(c.N) + " has made its " + strconv.Itoa(c.Calls) + " calls"
}

// ParseClientDone parses the result of String. It fails for other notes.
func ParseClientDone(note string) (c ClientDone, ok bool) {
	text, isClient := strings.CutPrefix(note, "client ")
	number, calls, isDone := strings.Cut(text, " has made its ")
	if !isClient || !isDone {
		return c, false
	}
	c.N, _ = strconv.Atoi(number)
	c.Calls, _ = strconv.Atoi(strings.TrimSuffix(calls, " calls"))
	return c, c.String() == note
}

// Plan is a truncation as a list of other commands. A note records it.
type Plan struct {
	Lines   []string
	Depends bool // the rest is planned once these commands have run
	Stopped bool // a breakpoint stopped the plan, and these commands did not run

	// If Loser is set, the commands only inject the faults. Once time passes, these make that node remove the entry Lost.
	Loser string
	Lost  Position

	Forgetting Forgetting // zero unless the plan loses an acknowledged write
}

// Forgetting is how a plan loses a write after its client is told ok.
type Forgetting struct {
	Leader string
	Term   uint64
	Write  string // "exec@5"
	Fault  string // one word: "power-cut"
	Nodes  string // that forget the write, joined by commas
}

// String returns the note.
func (p Plan) String() string {
	text := strings.Join(p.Lines, " ; ")
	if f := p.Forgetting; f.Write != "" {
		text += "; " + fmt.Sprintf(planForgets, f.Leader, f.Write, f.Term, f.Fault, f.Nodes)
	}

	switch {
	case p.Stopped:
		return planStopped + text
	case p.Depends:
		return planned + text + "; " + planDepends
	case p.Loser != "":
		return planned + text + "; " + fmt.Sprintf(planGoal, p.Loser, p.Lost.Index, p.Lost.Term)
	}
	return planned + text
}

// planLine matches up to a semicolon outside of quotes. An app's command can contain one.
var planLine = regexp.MustCompile(`(?:"(?:\\.|[^"\\])*"?|[^;"])+`)

// ParsePlan parses the result of String. It fails for other notes.
func ParsePlan(note string) (p Plan, ok bool) {
	text, ok := strings.CutPrefix(note, planned)
	if !ok {
		if text, ok = strings.CutPrefix(note, planStopped); !ok {
			return Plan{}, false
		}
		p.Stopped = true
	}
	for _, line := range planLine.FindAllString(text, -1) {
		switch line = strings.TrimSpace(line); line {
		case "":
		case planDepends:
			p.Depends = true
		default:
			p.addLine(line)
		}
	}
	return p, true
}

// addLine adds a command, or the goal that follows the last one.
func (p *Plan) addLine(line string) {
	var f Forgetting
	if _, err := fmt.Sscanf(line, planForgets, &f.Leader, &f.Write, &f.Term, &f.Fault, &f.Nodes); err == nil {
		p.Forgetting = f
		return
	}

	goal := *p
	_, err := fmt.Sscanf(line, planGoal, &goal.Loser, &goal.Lost.Index, &goal.Lost.Term)
	if err != nil {
		p.Lines = append(p.Lines, line)
		return
	}
	*p = goal
}

// ParseForged parses a note that begins with Forged or Copied. text says what the node has now.
func ParseForged(note string) (node, text string, ok bool) {
	rest, ok := strings.CutPrefix(note, Forged)
	if !ok {
		rest, ok = strings.CutPrefix(note, Copied)
	}
	node, text, isNode := strings.Cut(rest, ": ")
	return node, text, ok && isNode
}
