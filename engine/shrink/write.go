package shrink

import (
	"path/filepath"
	"slices"
	"strings"

	"raftscope/engine/grammar"
	"raftscope/replay/cond"
	"raftscope/replay/frames"
)

// write returns the text of an outcome. Its relative paths begin in base, and must begin in dir.
func write(o *outcome, base, dir string) (string, error) {
	var b strings.Builder
	b.WriteString("# " + frames.Clean(o.diagnosis.Violation.String()) + "\n")
	for _, cmd := range slices.Concat(o.commands(), expectations(o)) {
		cmd, err := moved(cmd, base, dir)
		if err != nil {
			return "", err
		}
		b.WriteString(cmd.String() + "\n")
	}
	return b.String(), nil
}

// expectations expects each rule that the run breaks.
func expectations(o *outcome) (all []grammar.Command) {
	var seen []string
	for _, v := range o.view.Timeline().BrokenRules() {
		if !slices.Contains(seen, v.Rule) {
			seen, all = append(seen, v.Rule), append(all, grammar.Expect{Cond: cond.Violation{Rule: v.Rule}})
		}
	}
	return all
}

// moved makes a relative path of a command begin in dir instead of base. Without dir, it becomes absolute.
func moved(cmd grammar.Command, base, dir string) (_ grammar.Command, err error) {
	f, ok := cmd.(grammar.Forge)
	if !ok || f.From == "" || filepath.IsAbs(f.From) {
		return cmd, nil
	}
	if f.From, err = filepath.Abs(filepath.Join(base, f.From)); err != nil || dir == "" {
		return f, err
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return nil, err
	}
	if relative, err := filepath.Rel(dir, f.From); err == nil { // on Windows, it may be on another drive
		f.From = relative
	}
	return f, nil
}
