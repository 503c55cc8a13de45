package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/store"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// outsideFiles collects what a scenario, a course or a recording reads outside its own folder. Anybody may have written it, and what it
// reads ends up on the screen and in recordings. So the user hears of these files first.
type outsideFiles struct {
	file    string
	outside []string // as they really are, without links

	home, realHome string // the file's folder, as it was named and without links
	seen           map[string]bool
}

// reachMax is how many files a reach looks at. A folder with more may have any link, so it counts as outside.
const reachMax = 100_000

func newOutsideFiles(file string) *outsideFiles {
	home := fsutil.Absolute(filepath.Dir(file))
	return &outsideFiles{file: file, home: home, realHome: withoutLinks(home), seen: map[string]bool{}}
}

// outsideFiles returns an empty list for the files that a recording reads outside its folder.
func (in *runFiles) outsideFiles() *outsideFiles {
	return newOutsideFiles(cmp.Or(in.copies.Shown(in.file), in.paths[0]))
}

// outsideFilesOf returns the reach of a scenario.
func outsideFilesOf(ctx context.Context, f *grammar.File) *outsideFiles {
	r := newOutsideFiles(f.Name)
	for _, path := range grammar.FilesRead(f.Commands()) {
		r.addStore(ctx, filepath.Dir(f.Name), path)
	}
	return r
}

// addRecorded adds what some commands of a recording read. Their paths begin in the current folder.
func (r *outsideFiles) addRecorded(ctx context.Context, run replay.View, first int) {
	for _, at := range run.Commands()[len(run.Timeline().At(first).Commands()):] {
		if forge, ok := run.Timeline().CommandAt(int(at)).Typed.(grammar.Forge); ok && forge.From != "" {
			r.addStore(ctx, ".", forge.From)
		}
	}
}

// addStore adds the path of forge from=, and the files around it that belong to the same server.
func (r *outsideFiles) addStore(ctx context.Context, base, path string) {
	if !filepath.IsAbs(path) {
		path = filepath.Join(fsutil.Absolute(base), path)
	}
	before := len(r.outside)
	r.add(path)
	r.add(filepath.Clean(path)) // after a link, ".." leads elsewhere than it seems to, and the store follows both
	if len(r.outside) == before && r.isInside(path) {
		parts, _ := store.Parts(ctx, path) // the command will say what is wrong
		for _, part := range parts {
			r.add(part)
		}
	}
}

// add adds an absolute path if it leads outside. Otherwise, it adds the links below it.
func (r *outsideFiles) add(path string) {
	real := withoutLinks(path)
	switch {
	case !r.isInside(path):
		r.note(real)
	case !r.seen[real]:
		filepath.WalkDir(real, func(below string, d fs.DirEntry, err error) error {
			if r.seen[below] = true; len(r.seen) > reachMax {
				r.note(real)
				return fs.SkipAll
			}
			if err == nil && d.Type() == fs.ModeSymlink && below != real {
				r.add(below)
			}
			return nil
		})
	}
}

func (r *outsideFiles) note(path string) {
	if !slices.Contains(r.outside, path) {
		r.outside = append(r.outside, path)
	}
}

// isInside also looks at the name, because a path like /proc/self/cwd leads elsewhere in the cluster's process.
func (r *outsideFiles) isInside(path string) bool {
	return (archive.Within(path, r.home) || archive.Within(path, r.realHome)) && archive.Within(withoutLinks(path), r.realHome)
}

// withoutLinks returns where a path leads. If its end does not exist, that part stays as it is.
func withoutLinks(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	folder, name := filepath.Split(path) // Dir would remove a ".." after a link
	if folder = strings.TrimSuffix(folder, string(filepath.Separator)); !filepath.IsAbs(folder) || folder == path {
		return path
	}
	return filepath.Join(withoutLinks(folder), name)
}

// printPaths prints the files that are outside, one per line.
func (r *outsideFiles) printPaths(w io.Writer) {
	for _, path := range r.outside {
		say(w, "%s reads %s, which is outside its directory", r.file, human.ShellWord(path))
	}
}

var errNotAllowed = errors.New("not opened. To allow these files, answer y")

// askAboutOutside names the files that are outside. On a terminal, it then asks, and fails unless the user agrees. term may be nil.
func (s streams) askAboutOutside(ctx context.Context, term *terminal, all ...*outsideFiles) error {
	ask := false
	w := s.err
	if term != nil {
		w = term.out // standard error may go to a file
	}
	for _, r := range all {
		r.printPaths(w)
		ask = ask || term != nil && len(r.outside) > 0
	}
	if !ask {
		return nil
	}
	return term.confirm(ctx, "Allow this?", errNotAllowed)
}

// confirm asks a question, and fails with declined unless the answer is yes.
func (t *terminal) confirm(ctx context.Context, question string, declined error) error {
	fmt.Fprint(t.out, question+" [y/N] ")
	answer := make([]byte, 4096) // a terminal gives one line for each read
	n, err := input.Cancelable(ctx, t.in).Read(answer)
	if err != nil {
		fmt.Fprintln(t.out)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if !slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(string(answer[:n])))) {
		return declined
	}
	return nil
}

// consentGuard keeps a replayed recording from continuing live if it reads files outside its folder. The cockpit opens before all of it is
// loaded, so there was no chance to ask.
type consentGuard struct {
	recording *window.Run
	end       func() replay.View // of the recording
	others    []replay.View      // the ends of the file's other branches
	mu        sync.Mutex
	outside   *outsideFiles
	events    int // whose commands reach has
}

// refuse fails if running up to a moment needs the user's consent. The commands of later branches are the user's own.
func (u *consentGuard) refuse(at replay.View) error {
	other := slices.IndexFunc(u.others, func(end replay.View) bool { return window.SameRun(end.Timeline(), at.Timeline()) })
	if other < 0 && window.RunOf(at.Timeline()) != u.recording {
		return nil
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if other >= 0 {
		u.outside.addRecorded(context.Background(), u.others[other], 0)
	}
	run := u.end()
	u.outside.addRecorded(context.Background(), run, u.events)
	u.events = run.Events()
	if len(u.outside.outside) == 0 {
		return nil
	}
	return fmt.Errorf("it reads files outside its directory. To see and allow them, type: raftscope resume %s", human.ShellWord(u.outside.file))
}
