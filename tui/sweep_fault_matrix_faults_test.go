package tui

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/oracle"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// These forms of the grammar are in no menu. Write them as the events do.
var (
	typedNodeFaults = []string{
		"stop NODE abruptly", "restart NODE", "freeze NODE fully", "crash NODE for=300ms", "crash append NODE before count=1",
		"hold fsm NODE", "delay disk NODE by=2s", "delay disk NODE by=1us", "fail meta NODE with=EIO", "disk NODE full",
	}
	typedLinkFaults = []string{
		"cut LEADER | NODES", "cut LEADER > NODES", "cut NODES > LEADER", "cut LEADER | NODES for=300ms", "bandwidth LEADER > NODES 10Kbit",
		"drop heartbeat LEADER>NODE", "drop append-rpc LEADER>NODE", "drop append-rpc LEADER>NODE answers", "delay message LEADER>NODE by=700ms",
	}
)

// outsideMatrix has the verbs and the choices of menus that have no cell.
var outsideMatrix = []struct {
	line   *regexp.Regexp
	reason string
}{
	{regexp.MustCompile(`^truncate n\d|add filler`), "it sends writes of its own, which become the subject"},
	{regexp.MustCompile(`^(hold|fail|crash) truncate\b`), "it needs a truncation, and TestInterruptedTruncation has one"},
	{regexp.MustCompile(`^(forge|recover|address|disk-queue|start)\b`), "it needs a node that is down"},
	{regexp.MustCompile(`^promote\b|^add (non)?voter n\d$`), "it needs a node that has no vote"},
	{regexp.MustCompile(`^restore\b`), "it needs an earlier snapshot"},
	{regexp.MustCompile(`^disk \w+ heal\b`), "it ends a fault, as each cell does before its last look"},
	{regexp.MustCompile(`^reload\b`), "only its timeouts matter to one write, and the verb timeouts sets those"},
}

func isOutsideMatrix(line string) bool {
	for _, outside := range outsideMatrix {
		if outside.line.MatchString(line) {
			return true
		}
	}
	return false
}

// matrixFault is a fault that is possible at some step.
type matrixFault struct {
	line     string
	isSevere bool // it hits the leader or a majority, so it is likely to harm the write
}

// matrixStep is what the user can do after some steps.
type matrixStep struct {
	faults  []matrixFault
	choices []string // of all menus, also the impossible ones
}

// notForSeveral matches a follower's faults that make no sense for several followers at once.
var notForSeveral = regexp.MustCompile(`^(cut|bandwidth|elect|transfer|corrupt raft|snapshot|remove|demote) `)

// readStep returns the faults of this moment: on the leader, on one follower, on a majority of followers, and on all that is in flight.
func readStep(c *cockpit) matrixStep {
	nodes := c.at().Roster()
	leader := c.at().Leader()
	majority := slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return n == leader })[:len(nodes)/2+1]
	follower := majority[0]

	var step matrixStep
	scene := *c.scene()
	scene.Node = leader
	for _, form := range slices.Concat(step.readMenu(scene), typedNodeFaults) {
		step.add(form, true, leader)
	}

	scene.Node = follower
	for _, form := range slices.Concat(step.readMenu(scene), typedNodeFaults) {
		step.add(form, false, follower)
		if !notForSeveral.MatchString(form) {
			step.add(strings.ReplaceAll(form, follower, "NODE"), true, majority...)
		}
	}

	for _, form := range typedLinkFaults {
		form = strings.ReplaceAll(form, "LEADER", leader)
		step.add(form, false, follower)
		step.add(form, true, majority...)
	}

	scene.Node = ""
	for _, pending := range c.at().Pending() {
		scene.Selected = pending.Machine.ID()
		for _, line := range step.readMenu(scene) {
			step.add(line, pending.Node == leader && !strings.Contains(line, "-rpc"), pending.Node)
		}
	}
	return step
}

// add adds a fault on some nodes. NODES stands for all of them, and a form with NODE is repeated for each.
func (s *matrixStep) add(form string, isSevere bool, nodes ...string) {
	form = strings.ReplaceAll(form, "NODES", strings.Join(nodes, " "))
	var commands []string
	for _, node := range nodes {
		commands = append(commands, strings.ReplaceAll(form, "NODE", node))
	}

	line := strings.Join(slices.Compact(commands), " ; ")
	if !isOutsideMatrix(line) && !slices.ContainsFunc(s.faults, func(f matrixFault) bool { return f.line == line }) {
		s.faults = append(s.faults, matrixFault{line, isSevere})
	}
}

// readMenu notes the choices that x offers, and returns the possible ones.
func (s *matrixStep) readMenu(scene pane.Scene) (possible []string) {
	visitChoices(reflect.ValueOf(dialog.FaultMenu(&scene)), func(line string, isPossible bool) {
		if isOver := line == "" && !isPossible; isOver { // a fault on an operation that has ended has no command
			return
		}
		s.choices = append(s.choices, line)
		if isPossible {
			possible = append(possible, line)
		}
	})
	return possible
}

// visitChoices visits the commands of a menu and of those below it. It uses reflection, because a menu does not export its pages.
func visitChoices(menu reflect.Value, visit func(line string, isPossible bool)) {
	for _, page := range menu.Elem().FieldByName("pages").Seq2() {
		for i, column := range page.FieldByName("Columns").Seq2() {
			if repeatsNodeMenu := page.FieldByName("Scope").String() != "" && i.Int() == 1; repeatsNodeMenu {
				continue
			}
			for _, item := range column.FieldByName("Items").Seq2() {
				below := item.FieldByName("Menu")
				if below.IsNil() {
					visit(item.FieldByName("Command").String(), item.FieldByName("Refused").String() == "")
				} else {
					visitChoices(below, visit)
				}
			}
		}
	}
}

var (
	faultDetails = regexp.MustCompile(` ; .*|n\d( n\d)*|\d+`)
	faultKind    = regexp.MustCompile(`^(disk  \w+|\S+( [a-z-]+)?)`)
)

// formOfFault returns a fault without its nodes and numbers.
func formOfFault(line string) string { return faultDetails.ReplaceAllString(line, "") }

// kindOfFault returns the verb of a fault, and what it acts on: "hold append".
func kindOfFault(line string) string { return faultKind.FindString(formOfFault(line)) }

func TestMatrixHasEveryFault(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	steps := baseSetup.readSteps(t)
	covered := map[string]bool{}
	for _, cell := range slices.Concat(singleCells(baseSetup, steps), truncationCells()) {
		line := cell.Faults[0]
		if !covered[formOfFault(line)] && !oracle.HasWords(line) {
			t.Errorf("the oracle has no words for %q. Add them to faultWords in internal/testing/oracle", line)
		}
		covered[formOfFault(line)] = true
		covered[grammar.VerbIn(line).Name] = true
	}

	var wanted []string
	for _, verb := range grammar.Verbs() {
		if verb.Class == grammar.FaultClass || verb.Class == grammar.AdminClass || verb.Class == grammar.EditClass {
			wanted = append(wanted, verb.Name)
		}
	}
	for _, step := range steps {
		wanted = append(wanted, step.choices...)
	}

	slices.Sort(wanted)
	for _, line := range slices.Compact(wanted) {
		if !covered[formOfFault(line)] && !isOutsideMatrix(line) {
			t.Errorf("no cell has %q. Add it to typedNodeFaults, or give a reason in outsideMatrix", line)
		}
	}
}
