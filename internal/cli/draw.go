package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/draw"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// scaleMax is the largest --scale.
const scaleMax = 10

// lanesMax is how many nodes fit next to each other without becoming hard to read.
const lanesMax = 5

// drawFlags are the flags of draw.
type drawFlags struct {
	view, theme string
	files       []string
	force       bool
	scale       int
	at          []string
	from, to    string
	options     draw.Options
	read        readFlags // only its cluster
}

func newDraw(s streams) *cobra.Command {
	f := drawFlags{scale: 2}
	c := &cobra.Command{
		Use:   "draw [flags] FILE... [ROOT]",
		Short: "Draw a picture of a write, the messages or the logs",
		Long: "Draw a picture of a recording, as SVG or PNG. --view says what it shows:\n" +
			"  tree      a write, or anything else, with everything it caused\n" +
			"  messages  what the nodes sent to each other\n" +
			"  logs      the logs of all nodes\n\n" +
			"ROOT is where a tree begins, like exec#12. \"raftscope help tree\" explains it.\n\n" +
			"Without --output, the SVG goes to standard output.",
		Example: "  raftscope draw run.rsc -o write.svg\n" +
			"  raftscope draw run.rsc exec@3 -o third.png --theme dark\n" +
			"  raftscope draw run.rsc --view messages --from 1.5s --to 1.6s -o messages.svg\n" +
			"  raftscope draw run.rsc --view logs --at 1.5s --at 2s -o logs.svg",
		Args: someFilesAndRoot,
		RunE: func(c *cobra.Command, args []string) error {
			paths, root := splitRoot(args)
			if err := f.check(c.Flags(), root); err != nil {
				return misuse(err)
			}
			if f.files == nil && isTerminal(s.out) {
				return errors.New("a terminal cannot show the picture. To write it to a file, add: -o picture.svg")
			}
			var picture *draw.Scene
			r, err := s.openRun(c.Context(), paths, f.read, runRequirements{load: func(r *loadedRun) (err error) {
				picture, err = f.draw(c.Context(), r, root)
				return err
			}})
			if err != nil {
				return err
			}
			r.sayOmissions(r.omissions())
			if n := len(r.view.Roster()); f.view == draw.MessagesView && f.options.Nodes == nil && n > lanesMax {
				say(s.err, "the picture has %d nodes. To choose some, and their order, add for example: --nodes %s",
					n, human.Clean(strings.Join(r.view.Roster()[:3], ",")))
			}
			return f.write(s, picture)
		},
		ValidArgsFunction: completeRecordings,
	}
	f.add(c)
	return c
}

func (f *drawFlags) add(c *cobra.Command) {
	flags := c.Flags()
	flags.StringVar(&f.view, "view", draw.TreeView, "draw this `VIEW`: tree, messages or logs")
	flags.StringArrayVarP(&f.files, "output", "o", nil, "write the picture to this `FILE`, which ends in .svg or .png. Can be repeated")
	flags.BoolVar(&f.force, "force", false, "overwrite the FILE of --output")
	flags.StringVar(&f.theme, "theme", draw.Auto.String(), "color `THEME`: auto, light, dark or gray. With auto, a PNG is light, and an SVG follows its reader")
	addNumber(flags, &f.scale, "scale", 1, scaleMax, "pixels of a PNG: `N` times those of the SVG")
	flags.StringVar(&f.options.Title, "title", "", "write this `TEXT` above the picture")
	flags.StringArrayVar(&f.at, "at", nil, "draw the tree or the logs as of this `EVENT|TIME`, like 412 or 1.5s. Repeat it to compare logs")
	flags.StringVar(&f.from, "from", "", "begin the messages at this `EVENT|TIME` (default: just before something goes wrong)")
	flags.StringVar(&f.to, "to", "", "end the messages at this `EVENT|TIME`")
	flags.StringSliceVar(&f.options.Nodes, "nodes", nil, "draw the messages or logs of these `NODES`, in this order, like n2,n1,n3")
	addNumber(flags, &f.options.Depth, "depth", 0, grammar.DepthMax, "draw only `N` levels of the tree below the root (default: all)")
	flags.BoolVar(&f.options.Unfold, "unfold", false, "draw each step of a large tree, also if many are alike")
	f.read.cut.addCluster(c)
	offerValues(c, "view", draw.Views())
	offerValues(c, "theme", draw.Themes[:])
	c.MarkFlagFilename("output", "svg", "png")
}

// check refuses unknown names, and flags that do not fit the view.
func (f *drawFlags) check(given *pflag.FlagSet, root string) error {
	if !slices.Contains(draw.Views(), f.view) {
		return fmt.Errorf("--view: %w", human.Unknown("view", f.view, draw.Views()))
	}
	if !slices.Contains(draw.Themes[:], f.theme) {
		return fmt.Errorf("--theme: %w", human.Unknown("theme", f.theme, draw.Themes[:]))
	}
	for _, only := range []struct {
		name  string
		views []string
	}{
		{"at", []string{draw.TreeView, draw.LogsView}},
		{"from", []string{draw.MessagesView}},
		{"to", []string{draw.MessagesView}},
		{"nodes", []string{draw.MessagesView, draw.LogsView}},
		{"depth", []string{draw.TreeView}},
		{"unfold", []string{draw.TreeView}},
	} {
		if given.Changed(only.name) && !slices.Contains(only.views, f.view) {
			return fmt.Errorf("--%s needs --view %s", only.name, strings.Join(only.views, " or "))
		}
	}
	switch {
	case root != "" && f.view != draw.TreeView:
		return fmt.Errorf("got ROOT %q, but only --view %s has a root", root, draw.TreeView)
	case len(f.at) > 1 && f.view != draw.LogsView:
		return fmt.Errorf("got --at %d times, but only --view %s shows several moments", len(f.at), draw.LogsView)
	case f.force && f.files == nil:
		return errors.New("--force needs --output FILE")
	}
	return f.checkNames(given)
}

// draw makes the picture.
func (f *drawFlags) draw(ctx context.Context, r *loadedRun, root string) (*draw.Scene, error) {
	if err := r.seek(ctx); err != nil {
		return nil, err
	}
	if f.view != draw.TreeView && !r.timeline.Records().Roles {
		return nil, r.noRoles()
	}

	f.options.File = r.in.String()
	if r.view.Events() == 0 {
		return nil, fmt.Errorf("%s has no events: there is nothing to draw", human.Clean(f.options.File))
	}
	if err := f.checkNodes(r.view.Roster()); err != nil {
		return nil, err
	}
	if f.view == draw.MessagesView {
		from, to, err := f.part(ctx, r)
		if err != nil {
			return nil, err
		}
		return draw.Messages(ctx, r.view, from, to, f.options)
	}
	moments, err := f.moments(ctx, r)
	if err != nil {
		return nil, err
	}
	if f.view == draw.LogsView {
		return draw.Logs(moments, f.options), nil
	}
	r.view, r.timeline = moments[0], moments[0].Timeline()
	m, err := r.root(ctx, root)
	if err != nil {
		return nil, err
	}
	return draw.Tree(r.view, m, f.options), nil
}

// moments returns the run at each --at, or else at its end.
func (f *drawFlags) moments(ctx context.Context, r *loadedRun) ([]replay.View, error) {
	if f.at == nil {
		return []replay.View{r.view}, nil
	}
	var all []replay.View
	for _, at := range f.at {
		v, err := r.viewAt(ctx, "at", at)
		if err != nil {
			return nil, err
		}
		if v.Events() == 0 {
			return nil, fmt.Errorf("--at: nothing has happened yet at %s: there is nothing to draw", at)
		}
		all = append(all, v)
	}
	return all, nil
}

// checkNodes refuses nodes that do not exist or come twice.
func (f *drawFlags) checkNodes(known []string) error {
	for i, name := range f.options.Nodes {
		if !slices.Contains(known, name) {
			return fmt.Errorf("--nodes: %w", human.Unknown("node", name, known))
		}
		if slices.Contains(f.options.Nodes[:i], name) {
			return fmt.Errorf("--nodes: got %s twice", name)
		}
	}
	return nil
}

// part returns the times of --from and --to. Both are 0 if neither is given.
func (f *drawFlags) part(ctx context.Context, r *loadedRun) (from, to sm.Time, err error) {
	if f.from == "" && f.to == "" {
		return 0, 0, nil
	}
	begin, end := r.timeline.At(0), r.timeline.View()
	if f.from != "" {
		begin, err = r.viewAt(ctx, "from", f.from)
	}
	if f.to != "" && err == nil {
		end, err = r.viewAt(ctx, "to", f.to)
	}
	from, to = begin.Now(), end.Now()
	if err == nil && from >= to {
		err = fmt.Errorf("the picture would begin at %s and end at %s: expected --from before --to",
			human.Instant(from), human.Instant(to))
	}
	return from, to, err
}

// checkNames refuses files that are no pictures, and --scale without a PNG.
func (f *drawFlags) checkNames(given *pflag.FlagSet) error {
	png := false
	for _, path := range f.files {
		isPNG, err := draw.IsPNG(path)
		if err != nil {
			return fmt.Errorf("--output: %w", err)
		}
		png = png || isPNG
	}
	if given.Changed("scale") && !png {
		return errors.New("--scale needs --output FILE.png")
	}
	return nil
}

// write writes the picture to all files, or else to standard output.
func (f *drawFlags) write(s streams, picture *draw.Scene) error {
	look := draw.Look{Theme: draw.Theme(slices.Index(draw.Themes[:], f.theme)), Scale: float64(f.scale)}
	if f.files == nil {
		_, err := s.out.Write(picture.SVG(look.Theme))
		return err
	}
	var set fsutil.Set
	warning := ""
	for _, path := range f.files {
		file, text, err := draw.File(path, picture, look, f.force)
		if err != nil {
			return err
		}
		set.Files, warning = append(set.Files, file), cmp.Or(warning, text)
	}
	if err := set.Write(f.force); err != nil {
		return existsAs("output", err)
	}
	if warning != "" {
		say(s.err, "%s", warning)
	}
	return nil
}

// existsAs words the error of a fsutil.Set for a flag, if it means that one of the files exists.
func existsAs(flag string, err error) error {
	if file, ok := errors.AsType[*fs.PathError](err); ok && errors.Is(err, fs.ErrExist) {
		return fsutil.ExistsError(flag, file.Path)
	}
	return err
}
