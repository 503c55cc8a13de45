package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/files/safefile"
	"raftscope/internal/base/human"
	"raftscope/internal/base/memory"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/incident/store"
	"raftscope/internal/servers/join"
	"raftscope/internal/servers/retrace"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/load"
)

// filesHelp explains FILE... in the help of a command.
const filesHelp = "FILE is a recording. If your own servers made the recordings, name them all, or\n" +
	"their folder. raftscope joins them into one run."

// splitRoot separates the files of a command from its ROOT, which is empty if there is none. The last of several arguments is the
// ROOT, unless it is a file or a folder, or ends in .rsc. "write 448", as other commands print it, means exec@448.
func splitRoot(args []string) (paths []string, root string) {
	last := args[len(args)-1]
	if _, err := os.Lstat(last); err == nil || len(args) == 1 || strings.HasSuffix(last, input.RecordingEnd) {
		return args, ""
	}
	paths = args[:len(args)-1]
	number, isWrite := strings.CutPrefix(last, "write ")
	if n := len(paths) - 1; n > 0 && paths[n] == "write" && !isWrite {
		paths, isWrite = paths[:n], true
	}
	if isWrite {
		return paths, "exec@" + number
	}
	return paths, last
}

// runFiles is what a command reads as one run: a recording, traces of dqlite, or the recordings of real servers.
type runFiles struct {
	paths   []string // as the user typed them
	servers []string // the files with recordings of servers; nil if the only path is something else
	traces  []string // nil unless all paths are traces
	ignored []string // files in its folders that end in .rsc, but are no recordings
	cut     cutFlags

	writesMax uint64 // see join.Options
	streams   bool   // the command reads every event anyway, so there is no such limit
	shortened bool   // that limit has left something out
}

// findInput finds out what some paths are. If there is only one, and it is a file, it may still turn out to be unusable.
func findInput(ctx context.Context, paths []string, cut cutFlags) (*runFiles, error) {
	traces, err := findTraces(paths, cut)
	if err != nil {
		return nil, err
	}
	in := &runFiles{paths: paths, traces: traces, cut: cut}
	if traces != nil || len(paths) == 1 && !holdsServers(paths[0]) {
		return in, nil
	}
	var runs []string
	for _, path := range paths {
		switch kind, err := input.Of(path), checkRun(path); {
		case kind.IsFolder():
			found, ignored, err := serversIn(ctx, path)
			if err != nil {
				return nil, err
			}
			in.servers, in.ignored = append(in.servers, found...), append(in.ignored, ignored...)
		case err == nil:
			runs = append(runs, path)
		case errors.Is(err, fs.ErrNotExist):
			return nil, err // it already names the file
		case kind == input.FailedDownload:
			return nil, failedDownload(path)
		default: // the join says what is wrong with it
			in.servers = append(in.servers, path)
		}
	}
	switch {
	case len(runs) > 1:
		return nil, fmt.Errorf("%s and %s are recordings of whole runs, expected only one. To compare them, type: raftscope diff %s", runs[0], runs[1], shellWords(runs[:2]))
	case len(runs) > 0:
		return nil, fmt.Errorf("%s is the recording of a whole run, expected it alone, or only recordings of servers", runs[0])
	}
	return in, nil
}

// failedDownload explains a file of the kind input.FailedDownload.
func failedDownload(path string) error {
	text, _ := safefile.Read(path, input.ErrorTextMax)
	return fmt.Errorf("%s is %w, but the text %q. If a download saved this error, try again with curl -f", path, frames.ErrNotRecording, bytes.TrimSpace(text))
}

// checkRun returns nil for the recording of a whole run, or else why a file is none.
func checkRun(path string) error {
	file, err := frames.OpenFile(path)
	if err != nil {
		return err
	}
	return file.Close()
}

// holdsServers reports whether a path can only stand for recordings of servers.
func holdsServers(path string) bool { return input.IsServer(path) || input.Of(path).IsFolder() }

// serversIn returns the recordings of servers in a folder and below it, and the files that only have the name of a recording.
// It fails if there are no recordings of servers.
func serversIn(ctx context.Context, folder string) (files, ignored []string, err error) {
	found, err := store.Find(ctx, folder)
	if err != nil {
		return nil, nil, err
	}
	ignored = found.Texts
	for _, other := range found.Others {
		ignored = append(ignored, other.Path)
	}
	ignored = slices.DeleteFunc(ignored, func(path string) bool { return !strings.HasSuffix(path, input.RecordingEnd) })
	for _, path := range found.Recordings {
		if input.IsServer(path) {
			files = append(files, path)
		}
	}
	switch {
	case len(files) > 0:
		return files, ignored, nil
	case len(found.Recordings) > 0:
		return nil, nil, fmt.Errorf("the folder %s has no recordings of servers. To read another recording, name it: %s", folder, human.ShellWord(found.Recordings[0]))
	case len(ignored) > 0:
		return nil, nil, fmt.Errorf("the folder %s has no recordings. %s only has the name of one", folder, ignored[0])
	}
	return nil, nil, fmt.Errorf("the folder %s has no recordings", folder)
}

// String names the input in a message.
func (in *runFiles) String() string {
	if more := len(in.paths) - 1; more > 0 {
		return fmt.Sprintf("%s and %d more", human.Clean(in.paths[0]), more)
	}
	return human.Clean(in.paths[0])
}

// title names the input where there is little room.
func (in *runFiles) title() string {
	if more := len(in.paths) - 1; more > 0 {
		return fmt.Sprintf("%s +%d", filepath.Base(in.paths[0]), more)
	}
	return titleOf(in.paths)
}

// words returns the arguments that give another command the same run.
func (in *runFiles) words() string { return shellWords(in.paths) + in.cut.words() }

// names is words without the folders, for somebody who gets the files.
func (in *runFiles) names() string {
	names := make([]string, len(in.paths))
	for i, path := range in.paths {
		names[i] = titleOf([]string{path})
	}
	return strings.Join(names, " ") + in.cut.words()
}

func shellWords(texts []string) string {
	words := make([]string, len(texts))
	for i, text := range texts {
		words[i] = human.ShellWord(text)
	}
	return strings.Join(words, " ")
}

// source returns the run of the servers.
func (in *runFiles) source(follow bool) load.Source {
	opt := join.Options{Follow: follow, Ignored: in.ignored, WritesMax: in.writesMax, Shortens: func() { in.shortened = true }}
	if in.cut.given() {
		opt.Cut = in.cut.times
	}
	return retrace.Files{Paths: in.servers, Options: opt}
}

// loader opens the input. It shows the progress of a long join on a terminal, which may be nil.
func (in *runFiles) loader(follow bool, terminal io.Writer) (*load.Loader, error) {
	if in.servers != nil {
		return withinMemory(load.From(withProgress(in.source(follow), terminal))), nil
	}
	if in.traces != nil && !follow { // else Open refuses them
		return withinMemory(load.From(in.traceSource(terminal))), nil
	}
	l, err := load.Open(in.paths[0], load.Options{Follow: follow, Kinds: engine.KindSpecs()})
	if err != nil {
		return nil, notRecording(in.paths[0], err)
	}
	return withinMemory(l), nil
}

// reader is loader for a run of any length.
func (in *runFiles) reader(follow bool, opt window.Options, terminal io.Writer) (*window.Reader, error) {
	opt.Garbage = memory.CollectSooner
	if opt.Fresh = opt.Fresh || follow; in.servers != nil {
		return in.joinReader(follow, opt, terminal)
	}
	l, err := in.loader(follow, terminal)
	if err != nil {
		return nil, err
	}
	path := ""
	if in.traces == nil {
		path = in.paths[0]
	}
	return window.NewReader(l, path, opt), nil
}

// withinMemory makes a loader stop before memory is full.
func withinMemory(l *load.Loader) *load.Loader {
	var guard memory.Guard
	l.StopIf(func() error { return guard.Check(0) })
	return l
}

// explain says what to do if a run has more events than there are positions. It returns other errors as they are.
func (in *runFiles) explain(err error, t *replay.Timeline) error {
	if !errors.Is(err, replay.ErrFull) {
		return err
	}
	return fmt.Errorf("%s: a run can have %s events, and this one has them after %s. To choose a part, add --from and --to",
		in, human.Thousands(t.Events()), human.Roughly(t.Now()))
}

// warnOfJoin prints what is wrong with the recordings of a joined run. j is nil for other runs.
func warnOfJoin(w io.Writer, j *replay.Join) {
	if j == nil {
		return
	}
	for _, line := range narrate.JoinWarnings(j) {
		fmt.Fprintln(w, "raftscope:", human.Clean(line))
	}
}

// completeRecordings completes the names of recordings.
func completeRecordings(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return []string{input.RecordingEnd[1:]}, cobra.ShellCompDirectiveFilterFileExt
}
