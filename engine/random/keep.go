package random

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/engine/grammar"
	"raftscope/engine/scenario"
	"raftscope/recorder"
	"raftscope/replay/rules"
)

// keep writes the scenario for a violation, and runs it to check that it reproduces the violation.
func (r *runner) keep(number int, e *epoch) error {
	f := Found{Violation: *e.found, Epoch: number}
	f.Scenario = filepath.Join(r.opt.Dir, fmt.Sprintf("violation-%s-seed%d-epoch%d.txt", f.Rule, r.opt.Seed, number))
	var text bytes.Buffer
	if err := e.writeScenario(&text, r.commandLine(number)); err != nil {
		return err
	}
	if err := os.WriteFile(f.Scenario, text.Bytes(), 0o600); err != nil {
		return fmt.Errorf("keep the scenario of a violation in %s: %w", f.Scenario, recorder.WhyNotCreated(f.Scenario, err))
	}
	f.Again = showsAgain(r.ctx, &f, text.Bytes())
	r.result.Found = append(r.result.Found, f)
	r.w.found(&f)
	return nil
}

// showsAgain reports whether the scenario breaks the same rule again.
func showsAgain(ctx context.Context, f *Found, text []byte) bool {
	file, err := grammar.ParseFile(f.Scenario, bytes.NewReader(text))
	if err != nil {
		return false
	}
	v, err := scenario.Run(ctx, file, io.Discard, scenario.Options{})
	switch {
	case err != nil:
		return f.Rule == ruleDied && strings.Contains(err.Error(), "died")
	case f.Expect != "":
		return v.Failed > 0
	case f.Rule == ruleHistory:
		return !v.History.OK()
	}
	return slices.ContainsFunc(v.Kept.BrokenRules(), func(again rules.Violation) bool { return again.Rule == f.Rule })
}

// commandLine returns the command that gives this run.
func (r *runner) commandLine(number int) string {
	var names []string
	for _, f := range r.families {
		names = append(names, f.name)
	}
	line := fmt.Sprintf("raftscope run --random %s --seed %d --faults=%s", formatSeconds(r.opt.Length), r.opt.Seed, strings.Join(names, ","))
	if r.opt.Epoch != EpochDefault {
		line += " --epoch " + r.opt.Epoch.String()
	}
	for _, o := range grammar.Options() {
		if slices.Contains(r.opt.Given, o.Name) {
			line += fmt.Sprintf(" --%s=%s", o.Name, o.Value(r.opt.Cluster))
		}
	}
	if r.opt.GoOn {
		line += " --keep-going"
	}
	return fmt.Sprintf("%s, in epoch %d", line, number)
}
