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

	"raftscope/internal/base/crash"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/recorder/strip/clip"
	"raftscope/replay/save/kept"
	"raftscope/tui"
)

// crashFiles are the paths of what remains of a crash.
type crashFiles struct {
	Details, Run string
	Redacted     bool // the details must not have keys and values
}

// newCrashFiles creates the file for the details, in the user's folder for state or else in the temporary one.
func newCrashFiles() (c crashFiles, details *os.File, err error) {
	name := fmt.Sprintf("crash-%s-%d", time.Now().Format("20060102-150405"), os.Getpid())
	for _, path := range []string{fsutil.StatePath(name), filepath.Join(os.TempDir(), "raftscope-"+name)} {
		if c.Details = path + ".txt"; path == "" || os.MkdirAll(filepath.Dir(path), fsutil.FolderMode) != nil {
			continue
		}
		if details, err = os.OpenFile(c.Details, os.O_WRONLY|os.O_APPEND|os.O_CREATE|os.O_EXCL, fsutil.FileMode); err == nil {
			return c, details, nil
		}
	}
	return c, nil, errors.New("there is no directory for the files of a crash")
}

// report returns the line that says what has happened, and where the run is. hint is from keptHint.
func (c crashFiles) report(hint string) string {
	line := "killed"
	if details, _ := os.ReadFile(c.Details); len(details) > 0 {
		line = fmt.Sprintf("crashed%s. The details are in %s", crashReason(string(details)), human.ShellWord(c.Details))
	} else {
		os.Remove(c.Details)
	}
	if hint != "" {
		line += ". " + hint
	}
	return line
}

// recoverRun is keptHint for a cockpit that may have ended while it wrote its copy.
func (c crashFiles) recoverRun() string {
	if c.Run == "" {
		return ""
	}

	path := keptRuns().Recover(c.Run)
	return withOutline(keptHint(path, kept.Verify(path)), kept.OutlineOf(path))
}

// redact removes what a panic may have quoted from the details. Call it when nothing more is written there.
func (c crashFiles) redact() {
	if details, err := os.ReadFile(c.Details); err == nil && c.Redacted {
		os.WriteFile(c.Details, []byte(clip.Crash(string(details))), fsutil.FileMode)
	}
}

// crashReason returns the line in which Go says why a program ends, in parentheses, or nothing.
func crashReason(details string) string {
	details = strings.Replace(details, "Caught panic:\r\n\r\n", "panic: ", 1) // as Bubble Tea words it
	for line := range strings.Lines(details) {
		if strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ") || strings.HasPrefix(line, "SIG") {
			return " (" + human.Clip(human.Clean(strings.TrimSpace(line)), 80) + ")"
		}
	}
	return ""
}

// showGuarded shows a screen, and keeps its run. If raftscope crashes meanwhile, the terminal works again, and one line says how to
// continue. run may be nil. show must call release before it exits the program.
func (t *terminal) showGuarded(run *debugger.Saver, show func(release func()) error) (err error) {
	if !t.watched {
		return show(func() {})
	}

	files, details, noDetails := newCrashFiles()
	stopAutosave := func(kept.Exit) (none debugger.AutosaveResult) { return none }
	if run != nil {
		autosaver := run.Autosave(keptRuns().NewSlot)
		stopAutosave = autosaver.Stop
		files.Run = autosaver.Path()
		files.Redacted = run.Redacts()
	}
	dismiss := func() {} // a screen without a watchdog is better than none
	if noDetails == nil {
		dismiss = startWatchdog(t, files, details)
	}

	var keeping, once sync.Once
	var left debugger.AutosaveResult
	keep := func(exit kept.Exit) { keeping.Do(func() { left = stopAutosave(exit) }) }
	defer crash.OnPanic(func() { keep(kept.Crashed) })() // the watchdog does the rest
	end := func(exit kept.Exit) {
		once.Do(func() {
			keep(exit)
			dismiss()
			if noDetails != nil {
				return
			}

			details.Close()
			if exit != kept.Crashed {
				os.Remove(files.Details)
			}
		})
	}

	defer func() {
		if reason := recover(); reason != nil {
			t.rescue()
			err = fmt.Errorf("%w\npanic: %v\n%s", tui.ErrPanic, reason, debug.Stack())
		}
		switch {
		case err == nil && !run.IsLeftUnsaved():
			end(kept.Quit)
		case !errors.Is(err, tui.ErrPanic):
			end(kept.Interrupted)
			run.SayLast(remainsHint(left), lossLine(left))
		case noDetails != nil: // so the error keeps them
			end(kept.Crashed)
			run.SayLast(remainsHint(left), lossLine(left))
		default:
			fmt.Fprintln(details, err)
			end(kept.Crashed)
			run.SayLast(lossLine(left))
			err = errors.New(files.report(remainsHint(left)))
			files.redact()
		}
	}()
	return show(func() { end(kept.Interrupted) })
}
