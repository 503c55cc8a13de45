package shrink

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

const (
	commentWidth = 78 // without "# "
	paragraphMin = 3  // commands
)

// write returns the text of an outcome. Its relative paths begin in base, and must begin in dir.
func write(o *reproduction, base, dir string) (string, error) {
	var b strings.Builder
	b.WriteString(head(o.diagnosis.Class, story(o)))
	commands := o.commands()
	starts := paragraphs(o.steps)
	for i, cmd := range slices.Concat(commands, scenario.Expectations(o.view)) {
		if p := slices.Index(starts, i-1); p >= 0 {
			to := o.view.Events()
			if p+1 < len(starts) {
				to = o.steps[starts[p+1]].from
			}
			b.WriteString("\n" + comment(strings.Join(sentences(o.view, o.steps[i-1].from, to, storyClause), " ")))
		}
		cmd, err := moved(cmd, base, dir)
		if err != nil {
			return "", err
		}
		b.WriteString(typed(cmd) + "\n")
	}
	return b.String(), nil
}

// Unshrunk returns the first comment for a scenario that is still as it was found. sentence is its violation's.
func Unshrunk(class knownbugs.ViolationClass, sentence string) string {
	named := catalog.ParseEntries(catalog.Broken{Rule: class.Rule, Sentence: sentence}) // the folder of a search only stores the text
	return head(class, "The invariant "+violationText(class.Rule, sentence, cmp.Or(named...)), "This scenario is not shrunk. To shorten it, type: raftscope shrink FILE")
}

// MarkPartly adds to the first comment of a known bug's result that a small budget has left it longer than necessary.
func MarkPartly(scenario, bug string) string {
	end := 0
	for line := range strings.Lines(scenario) {
		if !strings.HasPrefix(line, "#") {
			break
		}
		end += len(line)
	}

	note := comment("This scenario is only partly shrunk. To finish, type:") + "#   raftscope shrink FILE --bug " + bug + "\n"
	return scenario[:end] + "#\n" + note + scenario[end:]
}

// head returns the first comment: a title, the paragraphs that say what happens, and why it does.
func head(class knownbugs.ViolationClass, what ...string) string {
	title, why := explanation(class)
	all := comment(title)
	for _, text := range slices.Concat(what, why) {
		all += "#\n" + comment(text)
	}
	return all
}

// typed returns a command as you would type it: without the error of a fault, if that is the default.
func typed(cmd grammar.Command) string {
	if c, ok := cmd.(grammar.Cluster); ok {
		return scenario.ClusterLine(c)
	}
	if f, ok := cmd.(grammar.Fault); ok && f.With != "" {
		short := strings.Replace(f.String(), " with="+f.With, "", 1)
		if same := grammar.Recorded(short); same != nil && same.String() == f.String() {
			return short
		}
	}
	return grammar.Typed(cmd)
}

// comment returns a text as the lines of a comment.
func comment(text string) string {
	if text == "" {
		return ""
	}
	return human.Indent("# ", human.Clean(text), len("# ")+commentWidth)
}

// paragraphs returns the steps with which a new paragraph begins. The first paragraph starts the
// cluster. Each of the others begins with a fault or another action, after a wait.
func paragraphs(steps []scriptStep) (starts []int) {
	last := -paragraphMin
	for i := 1; i < len(steps); i++ {
		writes := is[grammar.Write](steps[i]) || is[grammar.Read](steps[i]) || is[grammar.Client](steps[i])
		if steps[i-1].took > 0 && !steps[i].waits() && !writes && i-last >= paragraphMin {
			starts, last = append(starts, i), i
		}
	}
	return starts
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
