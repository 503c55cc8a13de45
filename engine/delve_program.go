package engine

import (
	"bytes"
	"cmp"
	"context"
	"debug/elf"
	"debug/macho"
	"debug/pe"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strconv"

	"raftscope/engine/internal/debuggee"
	"raftscope/internal/base/self"
	"raftscope/internal/source"
)

// delveProgram is the path of dlv.
type delveProgram string

// findDelve returns the Delve on the PATH. It also fails if Delve could not debug this executable.
func findDelve() (delveProgram, error) {
	dlv, err := exec.LookPath("dlv")
	if err != nil {
		return "", errors.New("dlv is not on the PATH. To install Delve, type: go install github.com/go-delve/delve/cmd/dlv@v1.28.0")
	}
	if program, err := self.Path(); err == nil && stripped(program) {
		return "", errors.New("this raftscope has no debug information for Delve, as after go run. To build one, type: go build ./cmd/raftscope")
	}
	return delveProgram(dlv), nil
}

// stripped reports whether an executable is known to lack DWARF.
func stripped(path string) bool {
	if f, err := elf.Open(path); err == nil {
		defer f.Close()
		return cmp.Or(f.Section(".debug_info"), f.Section(".zdebug_info")) == nil
	}
	if f, err := macho.Open(path); err == nil {
		defer f.Close()
		return cmp.Or(f.Section("__debug_info"), f.Section("__zdebug_info")) == nil
	}
	if f, err := pe.Open(path); err == nil {
		defer f.Close()
		return cmp.Or(f.Section(".debug_info"), f.Section(".zdebug_info")) == nil
	}
	return false
}

// delveTarget is a debuggee that waits for Delve.
type delveTarget struct {
	Pid   int
	Dir   string       // gets Delve's scripts; the caller removes it
	Frame source.Frame // becomes the current frame
	Title string       // is printed above the first prompt
}

// unanswered is Delve's exit status if its last question, whether to kill the process, gets no answer.
const unanswered = 2

// crashReport matches what Go prints when a program crashes, which also gives status 2.
var crashReport = regexp.MustCompile(`(?m)^(panic: |fatal error: |goroutine \d+ .*\](?: \{.*\})?:$)`)

// Attach runs Delve until the user quits it, or ctx ends.
func (p delveProgram) Attach(ctx context.Context, t delveTarget, in io.Reader, out io.Writer) error {
	commands, err := t.writeScripts()
	if err != nil {
		return fmt.Errorf("write the commands for dlv: %w", err)
	}
	cmd := exec.CommandContext(ctx, string(p), "attach", strconv.Itoa(t.Pid), "--init", commands, "--allow-non-terminal-interactive")
	var printed bytes.Buffer
	if isDevice(out) {
		// Through a pipe, Delve's errors would appear after its next prompt. So a crash must end it with a signal.
		cmd.Env = append(cmd.Environ(), "GOTRACEBACK=crash")
	} else {
		cmd.Env = append(cmd.Environ(), "TERM=dumb") // otherwise it writes colors into a pipe
		out = io.MultiWriter(out, &printed)
	}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = in, out, out
	err = cmd.Run()
	quit := cmd.ProcessState.ExitCode() == unanswered && !crashReport.Match(printed.Bytes())
	if err != nil && !quit {
		return cmp.Or(ctx.Err(), fmt.Errorf("dlv failed: %w", err))
	}
	return nil
}

// isDevice tells a terminal from a pipe or a file. Users' tests import this package, so it takes no library for that.
func isDevice(w io.Writer) bool {
	f, _ := w.(*os.File)
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

//go:embed stop.star
var stopScript string

// writeScripts returns the file for --init.
func (t delveTarget) writeScripts() (string, error) {
	star, init := filepath.Join(t.Dir, "stop.star"), filepath.Join(t.Dir, "stop.dlv")
	script := fmt.Sprintf("package, file, line, title = %q, %q, %d, %q\n%s", debuggee.ImportPath(), t.Frame.File, t.Frame.Line, t.Title, stopScript)
	commands := "source " + star + "\n"
	if built, here := path.Dir(t.Frame.File), source.DirOf(t.Frame); here != "" && here != built { // as with -trimpath
		commands = fmt.Sprintf("config substitute-path %q %q\n%s", built, here, commands)
	}
	return init, cmp.Or(os.WriteFile(star, []byte(script), 0o600), os.WriteFile(init, []byte(commands), 0o600))
}
