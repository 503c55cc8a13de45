package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/source"
)

// bugFlags are the flags of bug.
type bugFlags struct {
	look                cockpitFlags
	text, source, check bool
}

func newBug(s streams) *cobra.Command {
	var f bugFlags
	c := &cobra.Command{
		Use:   "bug [flags] [NAME | WORDS]",
		Short: "Show a known bug of hashicorp/raft, one step before its damage",
		Long: "Show a known bug of hashicorp/raft v1.7.3.\n\n" +
			"The cockpit opens one step before the damage, and says what to look at. Press s to\n" +
			"see it happen, and a to read how you can notice, repair and avoid it. The cluster\n" +
			"is live, so you can also go back and act differently.\n\n" +
			"Without a NAME, the command lists the bugs. Other WORDS search their titles, symptoms,\n" +
			"log lines and issue numbers. Without a terminal, the command prints the text.\n\n" +
			"--check is for a changed raft. It runs a bug's scenario with up to 100 seeds,\n" +
			"until one shows the bug. The exit status is 1 if a bug is not seen, or if an\n" +
			"invariant breaks that no known bug explains. docs/dev/patching-raft.md says how to\n" +
			"change raft.",
		Example: "  raftscope bug\n" +
			"  raftscope bug torn-vote\n" +
			"  raftscope bug \"Installed remote snapshot\"\n" +
			"  raftscope bug --text --source hung-disk\n" +
			"  raftscope bug --check",
		Args:              cobra.ArbitraryArgs,
		RunE:              func(c *cobra.Command, args []string) error { return f.run(c, s, args) },
		ValidArgsFunction: completeBug,
	}
	c.Flags().BoolVar(&f.text, "text", false, "print the text instead of opening the cockpit")
	c.Flags().BoolVar(&f.source, "source", false, "run the bug, and print the line at fault with its stacks")
	c.Flags().BoolVar(&f.check, "check", false, "say if this build's raft still has the bug, or each of them")
	f.look.add(c)
	return c
}

func (f *bugFlags) run(c *cobra.Command, s streams, args []string) error {
	if err := cmp.Or(f.look.check(), notBoth(c.Flags(), "check", "text", "source")); err != nil {
		return misuse(err)
	}
	if f.source && len(args) == 0 {
		return misusef("--source needs the NAME of a bug")
	}
	if f.text || f.source || f.check || len(args) == 0 {
		warnUnused(c, "without the cockpit", lookFlags...)
	}
	all := bugs()
	if f.check {
		chosen, err := bugsNamed(all, args)
		if err != nil {
			return err
		}
		return withCleanup(c, s, func() error { return checkBugs(c.Context(), s, chosen) })
	}
	if len(args) == 0 {
		return listBugs(s.out, helpWidth(s.out), all)
	}
	query := strings.Join(args, " ")
	i := slices.IndexFunc(all, func(b galleryBug) bool { return b.Name == query })
	if i < 0 {
		warnUnused(c, "in a search", "source")
		return searchBugs(s.out, helpWidth(s.out), all, query)
	}
	b := all[i]
	if f.source {
		return withCleanup(c, s, func() error { return b.writeSource(c.Context(), s, f.text) })
	}
	p, err := s.newCockpit(f.look, "")
	if err != nil || f.text {
		return emit(s.out, b.text(helpWidth(s.out)))
	}
	if err := withCleanup(c, s, func() error { return b.show(c.Context(), p) }); err != nil {
		return err
	}
	return emit(s.out, notesText(helpWidth(s.out), b.Links()...)) // the cockpit takes the mouse, so nobody could click them
}

// galleryBug is a finding in the gallery.
type galleryBug struct {
	knownbugs.RaftBug
	knownbugs.GalleryEntry
}

// bugs returns the gallery, with the worst harm first.
func bugs() (all []galleryBug) {
	for _, f := range knownbugs.All() {
		if e, ok := f.Exhibit(); ok {
			all = append(all, galleryBug{f, e})
		}
	}
	slices.SortStableFunc(all, func(a, b galleryBug) int { return cmp.Compare(a.Harm, b.Harm) })
	return all
}

// bugsNamed returns the bugs with these names, or all if there are none.
func bugsNamed(all []galleryBug, names []string) ([]galleryBug, error) {
	var known []string
	for _, b := range all {
		known = append(known, b.Name)
	}
	for _, name := range names {
		if !slices.Contains(known, name) {
			return nil, human.Unknown("bug", name, known)
		}
	}
	return slices.DeleteFunc(all, func(b galleryBug) bool { return len(names) > 0 && !slices.Contains(names, b.Name) }), nil
}

// searchBugs lists the bugs that match a query. It fails if there are none.
func searchBugs(w io.Writer, width int, all []galleryBug, query string) error {
	var names []string
	var found []galleryBug
	for _, b := range all {
		if names = append(names, b.Name); b.matches(query) {
			found = append(found, b)
		}
	}
	switch {
	case len(found) > 0:
		return listBugs(w, width, found)
	case human.Nearest(query, names) != "":
		return human.Unknown("bug", query, names)
	}
	return fmt.Errorf("no known bug matches %q. Try fewer words, or list all with: raftscope bug", human.Clip(query, plainColumns/2))
}

// matches reports whether a query describes the bug, or has one of the log lines that Notice quotes.
// Words like "my" and "a" do not count.
func (b galleryBug) matches(query string) bool {
	query = strings.ToLower(query)
	for i, line := range strings.Split(strings.ToLower(b.Notice), `"`) {
		if i%2 == 1 && strings.Contains(query, line) {
			return true
		}
	}
	text := strings.ToLower(fmt.Sprintln(b.Name, b.Title, b.Harm, b.Notice))
	for _, n := range b.Reports {
		text += fmt.Sprintf("issue #%d\n", n)
	}
	wanted := slices.DeleteFunc(strings.Fields(query), func(word string) bool { return len(word) < 3 })
	return len(wanted) > 0 && !slices.ContainsFunc(wanted, func(word string) bool { return !strings.Contains(text, word) })
}

// show opens the cockpit one step before the damage.
func (b galleryBug) show(ctx context.Context, p *cockpit) error {
	own, err := b.scenario()
	if err == nil && source.RaftRelease() != source.PinnedRelease {
		own.File, _, err = b.findSeed(ctx, p.s.err)
	}
	if err != nil {
		return err
	}
	return p.showLive(ctx, liveRun{cluster: own.File.Cluster, lesson: lesson.Of(own.File), name: b.Name, bug: &b.GalleryEntry})
}

// listBugs prints bugs by their harm. width is the largest length of a line.
func listBugs(w io.Writer, width int, all []galleryBug) error {
	column := 0
	for _, b := range all {
		column = max(column, len(b.Name)+4)
	}
	var out strings.Builder
	for i, b := range all {
		if i == 0 || b.Harm != all[i-1].Harm {
			if i > 0 {
				out.WriteByte('\n')
			}
			out.WriteString(b.Harm.String() + "\n")
		}
		out.WriteString(hangingIndent(width, column, "  "+b.Name, b.Title))
	}
	advise(&out, "\nThese are bugs in hashicorp/raft v1.7.3. To see one happen, type:\n  raftscope bug %s\n", all[0].Name)
	if raft := source.RaftRelease(); raft != source.PinnedRelease {
		advise(&out, "To see which of them raft %s has, type:\n  raftscope bug --check\n", raft)
	}
	return emit(w, out.String())
}

// text returns what the cockpit says about the bug, and its cause.
func (b galleryBug) text(width int) string {
	return strings.Join([]string{
		hangingIndent(width, 0, "", b.Name+": "+b.Title),
		notesText(width, knownbugs.LabeledText{Label: "Harm", Text: b.Harm.String()}, knownbugs.LabeledText{Label: "Cause", Text: b.Cause}),
		notesText(width, append(b.Advice(), b.Details...)...),
		notesText(width, knownbugs.LabeledText{Label: "Before", Text: b.Look}, knownbugs.LabeledText{Label: "Damage", Text: b.After},
			knownbugs.LabeledText{Label: "See it", Text: human.Advice("raftscope run ") + b.Name}),
		notesText(width, b.Links()...),
	}, "\n")
}

// notesText returns notes as plain text, with their labels in a column.
func notesText(width int, notes ...knownbugs.LabeledText) (text string) {
	for _, n := range notes {
		text += hangingIndent(max(width, plainColumns), knownbugs.LabelWidth, n.Label, strings.ReplaceAll(n.Text, "`", "")) // a link stays in one line
	}
	return text
}

// hangingIndent wraps a text to the right of a label, from a column on.
func hangingIndent(width, column int, label, text string) string {
	return human.Hang(fmt.Sprintf("%-*s", column, label), text, max(width, 2*column))
}

func completeBug(_ *cobra.Command, args []string, word string) (found []string, _ cobra.ShellCompDirective) {
	for _, b := range bugs() {
		if len(args) == 0 && strings.HasPrefix(b.Name, word) {
			found = append(found, cobra.CompletionWithDesc(b.Name, b.Title))
		}
	}
	return found, cobra.ShellCompDirectiveNoFileComp
}
