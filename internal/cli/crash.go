package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync"
	"time"

	"raftscope/internal/base/files/userfile"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/live"
	"raftscope/tui"
)

// crashFiles is the path, without an extension, of what remains of a crash. Usually, nothing does.
type crashFiles string

func (c crashFiles) run() string     { return string(c) + ".rsc" }
func (c crashFiles) details() string { return string(c) + ".txt" }

// newCrashFiles creates the file for the details, in the user's folder for state or else in the temporary one.
func newCrashFiles() (c crashFiles, details *os.File, err error) {
	name := fmt.Sprintf("crash-%s-%d", time.Now().Format("20060102-150405"), os.Getpid())
	for _, path := range []string{userfile.State(name), filepath.Join(os.TempDir(), "raftscope-"+name)} {
		if c = crashFiles(path); path == "" || os.MkdirAll(filepath.Dir(path), 0o700) != nil {
			continue
		}
		if details, err = os.OpenFile(c.details(), os.O_WRONLY|os.O_APPEND|os.O_CREATE|os.O_EXCL, 0o600); err == nil {
			return c, details, nil
		}
	}
	return "", nil, errors.New("there is no folder for the files of a crash")
}

// report returns the line that says what has happened, and where the run is.
func (c crashFiles) report() string {
	line := "killed"
	if details, _ := os.ReadFile(c.details()); len(details) > 0 {
		line = fmt.Sprintf("crashed%s. The details are in %s", crashReason(string(details)), human.ShellWord(c.details()))
	} else {
		os.Remove(c.details())
	}
	live.RestoreBackup(c.run())
	if _, err := os.Stat(c.run()); err == nil {
		line += human.Advice(". To open the run, type: raftscope replay ") + human.ShellWord(c.run())
	}
	return line
}

// crashReason returns the line in which Go says why a program ends, in parentheses, or nothing.
func crashReason(details string) string {
	for line := range strings.Lines(details) {
		if strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ") || strings.HasPrefix(line, "SIG") {
			return " (" + human.Clip(human.Clean(strings.TrimSpace(line)), 80) + ")"
		}
	}
	return ""
}

// guarded shows a screen. If raftscope crashes meanwhile, the terminal works again, the run is on disk, and one line
// says where. run may be nil. show must call release before it exits the program.
func (t *terminal) guarded(run *live.Pool, show func(release func()) error) (err error) {
	if !t.watched {
		return show(func() {})
	}
	files, details, err := newCrashFiles()
	if err != nil {
		return show(func() {}) // that is better than no screen
	}
	dismiss, stopBackup := startWatchdog(t, files, details), func(bool) {}
	if run != nil {
		stopBackup = run.Backup(files.run())
	}
	var once sync.Once
	end := func(crashed bool) {
		once.Do(func() {
			stopBackup(crashed)
			dismiss()
			if details.Close(); !crashed {
				os.Remove(files.details())
				os.Remove(files.run())
			}
		})
	}
	defer func() {
		if reason := recover(); reason != nil {
			t.rescue()
			err = fmt.Errorf("%w\npanic: %v\n%s", tui.ErrPanic, reason, debug.Stack())
		}
		crashed := errors.Is(err, tui.ErrPanic)
		if crashed {
			fmt.Fprintln(details, err)
		}
		if end(crashed); crashed {
			err = errors.New(files.report())
		}
	}()
	return show(func() { end(false) })
}
