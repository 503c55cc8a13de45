package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/unjoined"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// checkJSON is the output of `check --json` for a recording. Fields never change their
// meaning. New ones may be added.
type checkJSON struct {
	File       string            `json:"file"`
	Verdict    checkVerdict      `json:"verdict"`
	Reason     string            `json:"reason,omitempty"` // why it is not decided
	Events     uint64            `json:"events"`
	Violations []rules.Violation `json:"violations"` // the first thousand
	Count      int               `json:"count"`      // of all violations
	Undecided  []rules.Undecided `json:"undecided"`  // rules that could not be checked
	Lost       uint64            `json:"lost"`       // events known to be lost
	Damage     []damageJSON      `json:"damage"`
	Complete   bool              `json:"complete"`           // the recording was closed properly
	Derived    bool              `json:"derived,omitempty"`  // it comes from server logs, so all rules are undecided
	Join       *replay.Join      `json:"join,omitempty"`     // if it comes from real servers
	Stuck      []stuck.Item      `json:"stuck,omitempty"`    // at the end, the worst first; it breaks no rule
	Diverged   []string          `json:"diverged,omitempty"` // sentences about wrong data at the end, for which raft is not to blame
	Bugs       []string          `json:"bugs,omitempty"`     // the known bugs that explain violations
	Checked    []string          `json:"checked,omitempty"`  // of a trace: the rules that it can decide

	StuckUndecided bool `json:"stuck_undecided,omitempty"` // events are lost, so an empty Stuck says nothing

	History   string        `json:"history"` // the verdict of the command history
	Omissions omission.List `json:"omissions,omitempty"`

	Cluster  int            `json:"cluster,omitempty"` // its number, if the files have several
	Unjoined unjoined.Nodes `json:"never_joined,omitzero"`

	dir       string // of that cluster
	diagnoses []knownbugs.Diagnosis
	answers   knownbugs.CheckedAnswers
	raft      string  // the version that has made the recording
	overdue   int     // writes
	rules     int     // how many apply to the run
	last      sm.Time // of the last event
	part      string  // the flags that keep only a part of a whole run
}

// checkVerdict is what a check says about a run as a whole.
type checkVerdict string

const (
	checkPassed    checkVerdict = "passed"
	checkViolated  checkVerdict = "violated"
	checkUndecided checkVerdict = "not decided" // a violation may be in what is missing
	checkSkipped   checkVerdict = "not checked" // such a run never has what the invariants need
)

// conclude sets the verdict.
func (c *checkJSON) conclude() {
	switch doubt := c.Omissions.Doubt(); {
	case c.Count > 0:
		c.Verdict = checkViolated
	case doubt != "":
		c.Verdict, c.Reason = checkUndecided, doubt
	case c.Derived:
		c.Verdict = checkSkipped
	default:
		c.Verdict = checkPassed
	}
}

func newCheck(s streams) *cobra.Command {
	var cut cutFlags
	var asJSON, list bool
	c := &cobra.Command{
		Use:   "check [flags] FILE...",
		Short: "Check recordings against raft's invariants",
		Long: "Check recordings for violations of raft's invariants, like two leaders in one\n" +
			"term, a lost write, or a follower that never catches up. --rules lists them all.\n" +
			"It also checks that the clients' responses are linearizable, as history does.\n\n" +
			"The exit status is 1 if an invariant is broken. Otherwise it is 2 (\"not\n" +
			"decided\") if a recording is damaged, not closed or empty, or if the search for\n" +
			"an order of the calls gives up. The open file of a running server is not damaged.\n\n" +
			"Recordings of whole runs are checked one by one. The recordings of your servers,\n" +
			"or their directory, are joined and checked as one run for each cluster. With\n" +
			"--from and --to, only the violations in that part count.",
		Example: "  raftscope check run.rsc\n" +
			"  raftscope check n1.rsc n2.rsc n3.rsc\n" +
			"  raftscope check --rules",
		RunE: func(c *cobra.Command, args []string) error {
			if list {
				warnUnused(c, "with --rules", "from", "to")
			}
			switch {
			case list && len(args) > 0:
				return misusef("--rules takes no FILE: type only raftscope check --rules")
			case list && asJSON:
				return writeJSON(s.out, listedRules())
			case list:
				return writeRules(s.out)
			case len(args) == 0:
				return misusef("missing argument: expected at least one FILE")
			}
			return sayingUndecided(checkFiles(c.Context(), s, args, cut, asJSON))
		},
		ValidArgsFunction: completeRecordings,
	}
	cut.add(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print a JSON object for each run")
	c.Flags().BoolVar(&list, "rules", false, "list the invariants, with their sources")
	return c
}

func writeJSON(w io.Writer, v any) error {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return err
	}
	_, err := w.Write(human.CleanJSON(b.Bytes()))
	return err
}

// checkFiles checks runs one after the other. It stops at one that cannot be read.
func checkFiles(ctx context.Context, s streams, paths []string, cut cutFlags, asJSON bool) error {
	all, err := s.files.All(ctx, paths, input.Runs...)
	if err != nil {
		return err
	}
	var broken, undecided bool
	for _, run := range separateRuns(all) {
		in, err := s.runOf(ctx, run, cut)
		if err != nil {
			return err
		}
		for _, one := range in.eachCluster() {
			one.warnIfReplaced(s.err)
			got, err := check(ctx, one, s.err)
			if err != nil {
				return err
			}
			broken = broken || got.Verdict == checkViolated
			undecided = undecided || got.Verdict == checkUndecided
			if err := writeResult(s.out, got, asJSON); err != nil {
				return err
			}
		}
	}
	switch {
	case broken:
		return errFailed
	case undecided:
		return errUndecided
	}
	return nil
}

// separateRuns groups inputs by run. The recordings of servers are one run, and so are traces.
func separateRuns(all []input.Input) (runs [][]input.Input) {
	hasServers := slices.ContainsFunc(all, func(a input.Input) bool { return a.Kind == input.ServerRecording })
	if hasServers || !slices.ContainsFunc(all, func(a input.Input) bool { return a.Kind != input.Trace }) {
		return [][]input.Input{all}
	}
	for _, a := range all {
		if a.Kind != input.Recording || len(a.Files) == 1 {
			runs = append(runs, []input.Input{a})
			continue
		}
		for _, name := range a.Files {
			runs = append(runs, []input.Input{{Arg: name, Kind: a.Kind, Files: []string{name}, Problems: a.Problems, IsPartial: a.IsPartial}})
			a.Problems = nil // they are printed once
		}
	}
	return runs
}

// write prints the result for people.
func (c *checkJSON) write(w io.Writer) error {
	var b strings.Builder
	name := human.Clean(c.File) + clusterWords(c.Cluster)
	if c.Cluster > 0 {
		fmt.Fprintf(&b, "\nCluster %d, in %s: ", c.Cluster, c.dir)
	}
	if c.Derived {
		_, err := fmt.Fprintf(w, "%s: %s: all %d invariants are not decided, because they need every event of a run, and this one is derived from server logs%s\n",
			name, c.Verdict, len(c.Undecided), c.limits())
		return cmp.Or(err, writeOmissions(w, c.Omissions.Without(omission.Unchecked)))
	}
	if c.Join != nil {
		b.WriteString(narrate.JoinSummary(c.Join, c.last) + "\n")
	}
	say := func(lines ...string) {
		for _, line := range lines {
			b.WriteString(name + ": " + line + "\n")
		}
	}
	var list narrate.ViolationList
	for _, v := range c.Violations {
		say(human.Instant(v.At) + "  " + human.Clean(list.Next(v).String()))
	}
	say(knownbugs.Summary(c.diagnoses)...)
	if knownbugs.SuspectsCopy(c.raft, c.diagnoses) {
		say(knownbugs.Advice(c.raft))
	}
	for _, line := range c.Diverged {
		say(human.Clean(line))
	}
	for _, x := range stuck.Joined(c.Stuck) {
		say("stuck at the end: " + x.Line)
	}
	if !c.Unjoined.IsZero() {
		say(c.Unjoined.String())
	}
	if c.StuckUndecided {
		say("not decided whether anything is stuck: responses may be among the missing events")
	}
	if text := c.answers.String(); text != "" {
		say(text)
	}
	c.writeUndecided(&b, name)
	say(c.Omissions.Besides(c.Reason).Texts()...)
	verdict := "no invariant is broken"
	switch {
	case c.Verdict == checkUndecided:
		verdict = string(c.Verdict) + ": " + c.Reason
	case c.Checked != nil:
		verdict = "no checked invariant is broken"
	case len(c.Diverged) > 0:
		verdict += ", but some data is wrong"
	case len(c.Stuck) > 0:
		verdict += ", but something is stuck"
	case !c.Unjoined.IsZero():
		verdict += ", but " + human.Plural(c.Unjoined.Count(), "node") + " never joined"
	case c.overdue > 0:
		verdict += ", but writes are overdue"
	}
	if c.Count > 0 {
		verdict = human.Plural(c.Count, "violation")
		if more := c.Count - len(c.Violations); more > 0 {
			verdict += fmt.Sprintf(", %d of them not shown", more)
		}
	}
	fmt.Fprintf(&b, "%s: %s; %s, %s%s\n", name, verdict, human.Plural(c.Events, "event"), human.Plural(c.rules, "invariant"), c.limits())
	return emit(w, b.String())
}

// writeUndecided says what could not be checked. Real servers never record everything, so counts would only look like problems.
func (c *checkJSON) writeUndecided(b *strings.Builder, name string) {
	if c.Checked != nil {
		c.writeChecked(b)
		return
	}
	if c.Join == nil {
		for _, u := range c.Undecided {
			fmt.Fprintf(b, "%s: not decided, %s: %s: %s\n", name, u.Rule, human.Plural(u.Times, "time"), human.Clean(u.Reason))
		}
		return
	}
	if len(c.Undecided) == 0 {
		return
	}
	b.WriteString("Limits of this check:\n")
	for _, u := range c.Undecided {
		rule := ""
		if u.Rule != rules.AnyRule {
			rule = " (" + u.Rule + ")"
		}
		fmt.Fprintf(b, "- %s%s\n", human.Clean(u.Reason), rule)
	}
	b.WriteByte('\n')
}

// writeChecked says which rules a trace can decide, within what limits, and why it cannot decide the others.
func (c *checkJSON) writeChecked(b *strings.Builder) {
	fmt.Fprintf(b, "Checked: %s\n", strings.Join(c.Checked, ", "))
	var reasons []string
	skipped := map[string][]string{}
	for _, u := range c.Undecided {
		if u.Rule == rules.AnyRule || slices.Contains(c.Checked, u.Rule) {
			fmt.Fprintf(b, "- %s: %s\n", u.Rule, human.Clean(u.Reason))
		} else if skipped[u.Reason] = append(skipped[u.Reason], u.Rule); len(skipped[u.Reason]) == 1 {
			reasons = append(reasons, u.Reason)
		}
	}
	b.WriteString("Not checked:\n")
	for _, reason := range reasons {
		fmt.Fprintf(b, "- %s: %s\n", strings.Join(skipped[reason], ", "), reason)
	}
	b.WriteByte('\n')
}

// limits says which part of the recording could not be checked, if any.
func (c *checkJSON) limits() (text string) {
	if c.part != "" {
		text = "; only" + c.part
	}
	switch {
	case c.Lost > 0:
		text += "; damaged, at least " + human.Plural(c.Lost, "event") + " missing"
	case len(c.Damage) > 0:
		text += "; damaged"
	}
	if !c.Complete {
		text += "; not closed, so the end may be missing"
	}
	return text
}

// listedRules returns the rules that this program's clusters check.
func listedRules() []rules.Rule {
	if app.Default() != nil {
		return append(rules.All(), rules.OfApps()...)
	}
	return rules.All()
}

func writeRules(w io.Writer) error {
	var b strings.Builder
	for i, r := range listedRules() {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(r.Name + "\n")
		wrap(&b, "  ", r.Doc)
		wrap(&b, "  ", "Source: "+r.Source)
		wrap(&b, "  ", "Needs: "+r.Needs)
		wrap(&b, "  ", "Not decided: "+r.Beyond)
	}
	return emit(w, b.String())
}

// errUndecided is returned by a subcommand that has found no violation, and has already printed why that proves nothing.
var errUndecided error = exitStatus(statusInput)

// sayingUndecided adds the verdict to an error about a file that is too damaged to be opened.
func sayingUndecided(err error) error {
	if errors.Is(err, frames.ErrDamaged) || errors.Is(err, frames.ErrNotRecording) {
		return fmt.Errorf("%s: %w", history.NotDecided, err)
	}
	return err
}

// needCommands refuses an empty scenario, whose run would pass whatever raft does.
func needCommands(file *grammar.File) error {
	if len(file.Commands()) == 0 {
		return fmt.Errorf("%s: %s has no commands, so there is nothing to run", history.NotDecided, file.Name)
	}
	return nil
}
