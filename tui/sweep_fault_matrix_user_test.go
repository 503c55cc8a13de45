package tui

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"raftscope/internal/explain/blame"
	"raftscope/internal/testing/oracle"
	"raftscope/sm"
)

// matrixUser plays a cell, and notes what the oracle needs.
type matrixUser struct {
	*cockpit
	seen    oracle.Run
	first   int      // the number of events before the first write
	input   []string // for a reader who wants to repeat it
	refusal string   // why a fault was impossible
}

// newMatrixUser starts a cluster, and sends the writes.
func newMatrixUser(t *testing.T, s matrixSetup) *matrixUser {
	c := liveCockpit(t, fmt.Sprint("cluster nodes=", s.Nodes), s.Width, s.Height, "run until leader", "advance 200ms")
	u := &matrixUser{cockpit: c, first: c.at().Events()}
	if s.Before != "" {
		u.enterLine(s.Before)
	}
	if s.Writes == 1 {
		u.enterKeys("w enter")
		return u
	}

	writes := []string{"write leader set x 1", "write leader set y 2", "write leader set z 3"}
	u.enterLine(strings.Join(writes[:s.Writes], " ; "))
	return u
}

func (u *matrixUser) enterKeys(keys string) {
	for key := range strings.FieldsSeq(keys) {
		u.input = append(u.input, key)
		u.key(key)
		u.frame() // the tree remembers what it has drawn
	}
}

func (u *matrixUser) enterLine(line string) {
	u.input = append(u.input, "`:"+line+"`")
	u.command(line)
	u.frame()
}

// playCell looks at view 1 three times: 20 ms after the faults, 5 s later, and 5 s after their end. Then it presses O.
func playCell(t *testing.T, cell matrixCell) *matrixUser {
	u := newMatrixUser(t, cell.matrixSetup)
	if cell.Steps == afterFinish {
		u.enterKeys("f")
	} else {
		u.enterKeys(strings.Repeat("s ", cell.Steps))
	}

	for i, line := range cell.Faults {
		if i > 0 && cell.Gap != "" {
			u.enterLine("run " + cell.Gap)
		}
		u.inject(line)
		if u.refusal != "" {
			return u
		}
	}
	u.enterLine("run 20ms")
	u.look()

	if cell.Faults[0] == truncateByKeys {
		u.enterKeys("f")
	} else {
		u.enterLine("run 5s")
	}
	u.look()

	u.endFaults(cell.Faults)
	u.enterLine("run 5s")
	u.look()

	u.enterKeys("O")
	u.seen.Outcome = u.screen()
	return u
}

func (u *matrixUser) inject(line string) {
	switch line {
	case "": // a control lacks it
		return
	case truncateByKeys:
		u.seen.IsRewound = !u.subject().Open()
		u.enterKeys("X enter")
	default:
		u.enterLine(line)
	}

	if u.complains() || u.dialog() != nil {
		u.refusal = line + ": " + u.message()
	}
}

// endFaults ignores refusals, because one fault of a pair can end the other. It starts nodes last, so that no rule hits them again.
func (u *matrixUser) endFaults(lines []string) {
	var done []string
	for command := range strings.SplitSeq(strings.Join(lines, " ; "), " ; ") {
		end := oracle.EndOf(command)
		if end != "" && !strings.HasPrefix(end, "restart ") && !slices.Contains(done, end) {
			u.enterLine(end)
			done = append(done, end)
		}
	}

	for _, node := range u.at().Roster() {
		if !u.at().Node(node).Up {
			u.enterLine("restart " + node)
		}
	}
}

func (u *matrixUser) look() {
	u.seen.Events = slices.Grow(u.seen.Events, u.at().Events()-u.first-len(u.seen.Events))
	for i := u.first + len(u.seen.Events); i < u.at().Events(); i++ {
		e := u.run().EventJSON(i, false)
		raw := oracle.Event{
			At: time.Duration(e.At), Type: e.Type, Node: e.Node, Machine: e.Machine, Kind: e.Kind,
			From: e.From, To: e.To, Reason: e.Reason, Subject: e.Subject, Label: e.Label, Key: e.Key, Text: e.Text, Cause: e.Cause,
		}
		if e.Value != nil {
			raw.Value = fmt.Sprint(e.Value)
		}
		u.seen.Events = append(u.seen.Events, raw)
	}

	look := oracle.Look{Screen: u.screen(), Events: len(u.seen.Events)}
	if subject := u.subject(); subject.Known() {
		look.Subject = subject.Name()
	}
	if selected := u.selected(); selected.Known() {
		look.Selected = selected.Name()
	}

	said := u.statement()
	look.Headline = strings.Join(append(said.verdicts, said.Text, said.More, said.detail), " ")
	look.Reasons = []string{said.reason.Full, said.reason.Brief}
	u.seen.Looks = append(u.seen.Looks, look)
}

// trialOf adds the controls to the run of a cell.
func trialOf(t *testing.T, cell matrixCell, run oracle.Run) *oracle.Trial {
	clean := cell
	clean.Steps = afterFinish // steps change no result, and the writes end before the first look
	clean.Gap = ""
	trial := &oracle.Trial{Run: run, Clean: controlOf(t, clean, "")}
	trial.IsSlow = func(took, usual time.Duration) bool { return blame.IsSlow(sm.Time(took), sm.Time(usual)) }

	for i, line := range cell.Faults {
		fault := oracle.Fault{Line: line}
		if len(cell.Faults) > 1 {
			others := slices.Clone(cell.Faults)
			others[i] = ""
			fault.Without = controlOf(t, cell, others...)
		}
		trial.Faults = append(trial.Faults, fault)
	}
	return trial
}

// matrixControls has a fixture for each control.
var matrixControls sync.Map

// controlOf returns the results of a cell with other faults, or nil if one is impossible.
func controlOf(t *testing.T, cell matrixCell, faults ...string) oracle.Control {
	cell.Faults = faults
	known, _ := matrixControls.LoadOrStore(fmt.Sprint(cell.Nodes, cell.Writes, cell.Before, cell.name()), &fixture[oracle.Control]{})
	return known.(*fixture[oracle.Control]).get(func() oracle.Control {
		u := playCell(t, cell)
		if u.refusal != "" {
			return nil
		}
		return u.seen.Results()
	})
}
