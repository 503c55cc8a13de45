package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// checkJSON is the output of `check --json` for a recording. Fields never change their
// meaning. New ones may be added.
type checkJSON struct {
	File       string            `json:"file"`
	Events     uint64            `json:"events"`
	Violations []rules.Violation `json:"violations"` // the first thousand
	Count      int               `json:"count"`      // of all violations
	Undecided  []rules.Undecided `json:"undecided"`  // rules that could not be checked
	Lost       uint64            `json:"lost"`       // events known to be lost
	Damage     []damageJSON      `json:"damage"`
	Complete   bool              `json:"complete"`          // the recording was closed properly
	Derived    bool              `json:"derived,omitempty"` // it comes from server logs, so all rules are undecided
}

func newCheck(s streams) *cobra.Command {
	var asJSON, list bool
	c := &cobra.Command{
		Use:   "check [flags] FILE...",
		Short: "Check recordings for violations of raft's safety rules",
		Long: "Check recordings for violations of raft's safety rules, like two leaders in\n" +
			"one term, or a committed entry that is lost. --rules lists them all.\n\n" +
			"If a recording is damaged or incomplete, the intact part is checked, and the\n" +
			"last line says what is missing. The exit status is 1 if a rule is broken.",
		Example: "  raftscope check run.rsc\n" +
			"  raftscope check --rules",
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case list && len(args) > 0:
				return &usageError{c.CommandPath(), errors.New("--rules takes no FILE: type only raftscope check --rules")}
			case list && asJSON:
				return writeJSON(s.out, rules.All())
			case list:
				return writeRules(s.out)
			case len(args) == 0:
				return &usageError{c.CommandPath(), errors.New("missing argument: expected at least one FILE")}
			}
			return checkFiles(c.Context(), s, args, asJSON)
		},
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return []string{"rsc"}, cobra.ShellCompDirectiveFilterFileExt
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print a JSON object for each FILE")
	c.Flags().BoolVar(&list, "rules", false, "list the rules, with their sources")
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
	_, err := w.Write(frames.CleanJSON(b.Bytes()))
	return err
}

// checkFiles checks recordings one after the other. It stops at one that cannot be read.
func checkFiles(ctx context.Context, s streams, paths []string, asJSON bool) error {
	broken := false
	for _, path := range paths {
		got, err := checkFile(ctx, path, s.err)
		if err != nil {
			return err
		}
		broken = broken || got.Count > 0
		if asJSON {
			err = writeJSON(s.out, got)
		} else {
			err = got.write(s.out)
		}
		if err != nil {
			return err
		}
	}
	if broken {
		return errFailed
	}
	return nil
}

// checkFile checks a recording frame by frame, so that it never needs the whole recording
// in memory.
func checkFile(ctx context.Context, path string, warn io.Writer) (*checkJSON, error) {
	file, err := openRecording(path)
	if err != nil {
		return nil, err // it already names the file
	}
	defer file.Close()
	kinds, err := file.Kinds()
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}
	derived := false
	switch {
	case len(kinds) == 0: // their frame is damaged
		kinds = engine.KindSpecs()
	case slices.ContainsFunc(kinds, func(k sm.KindSpec) bool { return catalog.IsDerived(catalog.Of(k)) }):
		derived = true
	case !slices.ContainsFunc(kinds, func(k sm.KindSpec) bool { return k.Name == catalog.Node.Name() }):
		return nil, fmt.Errorf("%s: %w", path, errNoRoles)
	}
	w := rules.NewWatcher()
	w.AddKinds(kinds)
	got := &checkJSON{File: path, Violations: []rules.Violation{}, Undecided: []rules.Undecided{}, Damage: []damageJSON{}}
	var room frames.Room
	err = file.EachFrame(0, func(f frames.Frame) error {
		if err := room.Take(&f, file.Size(), 0); err != nil {
			return err
		}
		for i := range f.Events {
			w.Take(&f.Events[i])
		}
		got.Events += uint64(len(f.Events))
		return ctx.Err()
	})
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}
	w.EndInstant()
	for _, d := range file.Damage() {
		fmt.Fprintf(warn, "raftscope: %s: %s\n", frames.Clean(path), frames.Clean(d.Error()))
		got.Damage = append(got.Damage, damageJSON{Offset: d.Offset, Lost: d.Lost, What: d.Error()})
	}
	got.Violations = append(got.Violations, w.Violations()...)
	got.Count, got.Lost, got.Complete = w.Count(), file.Lost(), file.Complete()
	got.Undecided = append(got.Undecided, w.Undecided()...)
	if got.Derived = derived; derived {
		for _, r := range rules.All() {
			got.Undecided = append(got.Undecided, rules.Undecided{Rule: r.Name, Reason: "server logs do not show all events", Times: 1})
		}
	}
	return got, nil
}

// write prints the result for people.
func (c *checkJSON) write(w io.Writer) error {
	var b strings.Builder
	name := frames.Clean(c.File)
	if c.Derived {
		_, err := fmt.Fprintf(w, "%s: not decided: all %d rules need every event of a run, and this one is derived from server logs%s\n",
			name, len(c.Undecided), c.limits())
		return err
	}
	for _, v := range c.Violations {
		fmt.Fprintf(&b, "%s: %s  %s\n", name, strings.TrimSpace(replay.Seconds(v.At)), frames.Clean(v.String()))
	}
	for _, u := range c.Undecided {
		fmt.Fprintf(&b, "%s: not decided, %s: %s: %s\n", name, u.Rule, replay.Plural(u.Times, "time"), frames.Clean(u.Reason))
	}
	verdict := "no rule is broken"
	if c.Count > 0 {
		verdict = replay.Plural(c.Count, "violation")
		if more := c.Count - len(c.Violations); more > 0 {
			verdict += fmt.Sprintf(", %d of them not shown", more)
		}
	}
	fmt.Fprintf(&b, "%s: %s; %s, %d rules%s\n", name, verdict, replay.Plural(c.Events, "event"), len(rules.All()), c.limits())
	_, err := io.WriteString(w, b.String())
	return err
}

// limits says which part of the recording could not be checked, if any.
func (c *checkJSON) limits() (text string) {
	switch {
	case c.Lost > 0:
		text = "; damaged, at least " + replay.Plural(c.Lost, "event") + " lost"
	case len(c.Damage) > 0:
		text = "; damaged"
	}
	if !c.Complete {
		text += "; not closed, so the end may be missing"
	}
	return text
}

func writeRules(w io.Writer) error {
	var b strings.Builder
	for i, r := range rules.All() {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(r.Name + "\n")
		wrap(&b, "  ", r.Doc)
		wrap(&b, "  ", "Source: "+r.Source)
		wrap(&b, "  ", "Needs: "+r.Needs)
		wrap(&b, "  ", "Not decided: "+r.Beyond)
	}
	_, err := io.WriteString(w, b.String())
	return err
}
