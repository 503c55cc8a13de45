//go:build unix

package cli

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/creack/pty"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/tui"
)

// strangersFolder makes the current folder: "theirs" came from a stranger, and "mine" did not. It returns its path.
func strangersFolder(t *testing.T) string {
	t.Helper()
	db, err := os.ReadFile("../../testdata/stores/alpha.db")
	root := withoutLinks(t.TempDir())
	t.Chdir(root)
	t.Setenv("XDG_STATE_HOME", root)
	for path, text := range map[string]string{
		"mine/raft.db": string(db), "mine/deep/secret": "hunter2 is the password\nrun away\n", "mine/lesson.txt": "# Mine?\nstep\n",
		"theirs/own/raft.db": string(db), "theirs/id/raft.db": string(db), "theirs/linked/empty": "",
		"theirs/s.txt":  "cluster start=off\nforge n1 from=" + root + "/mine/raft.db\n",
		"theirs/course": "election\n../mine/lesson\n", "theirs/nosy": "../mine/deep/secret\n",
	} {
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600))
	}
	for link, to := range map[string]string{
		"theirs/link.db": "../mine/raft.db", "theirs/linked/raft.db": "../../mine/raft.db", "theirs/down": "../mine/deep",
		"theirs/id/node-id": "../../mine/deep/secret", "theirs/alias": "own", "theirs/own/loop": ".", "theirs/fake": "../mine/deep/secret",
	} {
		err = errors.Join(err, os.Symlink(to, link))
	}
	if err != nil {
		t.Fatal(err)
	}
	return root
}

func TestReach(t *testing.T) {
	root := strangersFolder(t)
	for from, want := range map[string]string{
		"own": "", "alias/raft.db": "", "../theirs/own": "", root + "/theirs/own": "", "missing": "",
		"../mine/raft.db": "/mine/raft.db", "link.db": "/mine/raft.db", "linked": "/mine/raft.db", "../missing": "/missing",
		root + "/theirs/down/../raft.db": "/mine/raft.db", "id/raft.db": "/mine/deep/secret",
	} {
		file, err := grammar.ParseFile("theirs/s.txt", strings.NewReader("forge n1 from="+from))
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.TrimPrefix(strings.Join(outsideFilesOf(t.Context(), file).outside, " "), root); got != want {
			t.Errorf("from=%s reads %q outside, want %q", from, got, want)
		}
	}
}

// On macOS, /tmp and /var are links.
func TestReachOfMissingFilesBelowALink(t *testing.T) {
	root := strangersFolder(t)
	if err := os.Symlink("theirs", "shortcut"); err != nil {
		t.Fatal(err)
	}
	for from, want := range map[string]string{"missing": "", "missing/raft.db": "", "../missing": "/missing", "down/missing": "/mine/deep/missing"} {
		r := newOutsideFiles("shortcut/s.txt")
		r.addStore(t.Context(), "shortcut", from)
		if got := strings.TrimPrefix(strings.Join(r.outside, " "), root); got != want {
			t.Errorf("from=%s reads %q outside, want %q", from, got, want)
		}
	}
}

func TestHeadlessNamesOutsideFiles(t *testing.T) {
	tier.Slow(t)
	root := strangersFolder(t)
	for _, args := range []string{"run theirs/s.txt", "shrink theirs/s.txt", "kinds --coverage theirs/s.txt", "learn --handout theirs/s.txt",
		"learn --check theirs/s.txt a.rsc", "learn theirs/course", "learn theirs/nosy"} {
		_, out, errs := command(t, strings.Fields(args)...)
		if first, _, _ := strings.Cut(errs, "\n"); !strings.Contains(first, " reads "+root+"/mine/") || strings.Contains(out+errs, "hunter2") {
			t.Errorf("%s: %s", args, errs)
		}
	}
	if status, _, errs := command(t, "learn", "theirs/fake"); status != statusInput || strings.Contains(errs, "hunter2") {
		t.Errorf("a link as the course: status %d, %s", status, errs)
	}
}

func TestCockpitAsksForOutsideFiles(t *testing.T) {
	tier.Slow(t)
	strangersFolder(t)
	t.Setenv("TERM", "xterm")
	command(t, "run", "--record", "theirs/a.rsc", "theirs/s.txt")
	for _, args := range []string{"open theirs/s.txt", "learn theirs/s.txt", "learn theirs/course", "resume theirs/a.rsc"} {
		for answer, want := range map[string]bool{"y\n": true, "\n": false, "\x04": false} {
			master, tty, err := pty.Open()
			if err != nil {
				t.Fatal(err)
			}
			master.WriteString(answer)
			opened := false
			status := executeBare(t.Context(), strings.Fields(args), streams{in: tty, out: tty, err: io.Discard, cockpit: func(context.Context, tui.Source, tui.Options) error {
				opened = true
				return nil
			}})
			if opened != want || (status == statusOK) != want {
				t.Errorf("%s, answered %q: status %d, opened: %v", args, answer, status, opened)
			}
			tty.Close()
			master.Close()
		}
	}
	shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		src.Load(ctx)
		at := src.Timeline.View()
		_, _, branch := src.Pool.Branch(ctx, at, 2)
		_, refused := src.Pool.Refused(ctx, at)
		_, story := src.Pool.SavedScenario(ctx, debugger.ScenarioSource{Run: at}, "story.txt", false)
		for i, err := range []error{src.Pool.Check(at), branch, refused, story} {
			if err == nil || !strings.Contains(err.Error(), "raftscope resume theirs/a.rsc") {
				t.Errorf("replay, way %d to run the commands: %v", i, err)
			}
		}
		return nil
	}, "replay", "theirs/a.rsc")
}
