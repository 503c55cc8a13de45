package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"

	"github.com/spf13/cobra"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
)

// This file has what differs in a user's own program, which has called sim.Use.

// nameProgram makes help and advice name the user's program.
func nameProgram(root *cobra.Command) {
	if app.Default() == nil {
		return
	}
	pkg := ""
	if info, ok := debug.ReadBuildInfo(); ok {
		pkg = info.Path
	}
	start := startedAs(os.Args[0], pkg)
	human.ThisProgram = human.Program{Start: start, Commands: append(commandNames(root), "help")}
	root.Use = filepath.Base(os.Args[0]) + " [flags]" // completion scripts need one word
	root.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: start}
	root.Long += "\nThis program runs the app " + app.Default().Name + "."
	for _, c := range append([]*cobra.Command{root}, root.Commands()...) {
		c.Long, c.Example = human.Advice(c.Long), human.Advice(c.Example)
	}
}

// startedAs returns what starts a program again. One from go run is in a temporary folder or in the build cache.
func startedAs(path, pkg string) string {
	goRun := regexp.MustCompile(`/(go-build\d+/b\d+/exe|[0-9a-f]{64}-d)/[^/]+$`)
	switch {
	case !goRun.MatchString(filepath.ToSlash(path)):
		return human.ShellWord(path)
	case pkg == "command-line-arguments": // go run FILE.go names the program after the file
		return "go run " + human.ShellWord(filepath.Base(path)+".go")
	}
	return "go run " + human.ShellWord(pkg)
}

// advise is fmt.Fprintf for a text that says what to type.
func advise(w io.Writer, format string, args ...any) error {
	return emit(w, human.Advice(fmt.Sprintf(format, args...)))
}

// withOwnApp gives a new cluster the program's app, unless --app has chosen.
func withOwnApp(c *cobra.Command, cluster grammar.Cluster) (grammar.Cluster, error) {
	own := app.Default()
	if own == nil || c.Flags().Changed(grammar.AppOption) {
		return cluster, nil
	}
	cluster.App = own.Name
	if err := cluster.Check(); err != nil {
		return cluster, err
	}
	return grammar.Configured(cluster, own.Config)
}
