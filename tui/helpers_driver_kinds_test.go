package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/debugger"
	"raftscope/internal/testing/runtest"
	"raftscope/replay/load"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/tui/internal/grid"
)

// ownFile is the recording that sourceOf writes into the working directory.
const ownFile = "run.rsc"

// sourceOf returns a run of some kind that has a past. input is the source of that kind.
func sourceOf(t testing.TB, kind runtest.Kind, input load.Source, seed int) Source {
	t.Helper()
	if input != nil {
		return replayedSource(t, window.OpenSource(input, window.Options{}), nil)
	}

	live := liveSource(t, fmt.Sprintf("cluster seed=%d", seed), runtest.Past...)
	if kind == runtest.Live {
		return live
	}

	end := live.Timeline.View().Later(live.Process.Now())
	must(t, live.Saver.Save(t.Context(), save.InvestigationOf(end), ownFile, true))
	return openedSource(t, kind, ownFile)
}

// openedSource replays or resumes a recording.
func openedSource(t testing.TB, kind runtest.Kind, path string) Source {
	t.Helper()
	r, err := window.Open(path, window.Options{})
	must(t, err)
	t.Cleanup(func() { r.Close() })
	file, err := save.Of(r.File())
	must(t, err)

	src := replayedSource(t, r, file)
	must(t, src.Saved.Read(t.Context(), file))
	src.Saved.Require(t.Context(), src.Saved.Current)
	if kind == runtest.Replayed {
		src.File = path
		return src
	}

	journal, err := debugger.RunOrigin(file.Header).Journal(src.Timeline.View())
	must(t, err)
	src.Pool.Opened = debugger.OpenedFile{File: file}
	src.Return = true
	src.Process = src.Saved.Unstarted(src.Pool, journal)
	src.Saved.Continue(t.Context(), src.Pool)
	if src.Process != nil {
		return src
	}

	session, err := engine.Resume(t.Context(), journal, src.Pool.SessionOptions())
	must(t, err)
	src.Process, err = src.Pool.Adopt(t.Context(), session)
	must(t, err)
	src.Timeline = session.Timeline()
	return src
}

// replayedSource reads a run. file is nil unless that is a recording.
func replayedSource(t testing.TB, r *window.Reader, file *save.File) Source {
	t.Helper()
	must(t, r.Read(t.Context()))
	end, err := r.Run().Tail(t.Context())
	must(t, err)

	src := namedSource(end, ownFile)
	src.Seed = r.Header().Seed
	src = withPool(t, debugger.PoolOptions{}, src)
	src.Pool.Opened = debugger.OpenedFile{File: file, Run: r.Run(), Header: r.Header, Loading: r.Progress}
	return src
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// investigation describes all branches, notes and breakpoints. It reads the unread branches.
func (c *cockpit) investigation() (text string) {
	for _, b := range c.m.dbg.Branches() {
		describe := func() {
			digest, err := window.Digest(c.t.Context(), b.End())
			must(c.t, err)
			text += fmt.Sprintf("branch %d has %d events, the digest %s and the notes %v\n", b.Number(), b.Run().Events(), digest, b.Notes())
		}
		if b.Unread() {
			c.tell(resumeMsg(func() { c.m.whenRead(describe, b) }))
		} else {
			describe()
		}
	}
	return text + fmt.Sprintf("on branch %d, with the breakpoints %v\n", c.m.currentBranch().Number(), c.m.dbg.Snapshot().Main().Breaks)
}

func (c *cockpit) hasUnreadBranch() bool {
	return slices.ContainsFunc(c.m.dbg.Branches(), (*debugger.Branch).Unread)
}

// dialogText returns what the uppermost dialog shows, without the screen below it.
func (c *cockpit) dialogText() string {
	if c.dialog() == nil {
		return ""
	}

	screen := grid.New(c.size.W, c.size.H)
	c.dialog().Draw(screen.All())
	return strings.TrimSpace(screen.Plain())
}
