package gocmd

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/self"
)

// Go's tool for coverage reads its sources without the overlay, and the compiler gets its output. So with -cover, the go command
// starts its tools through raftscope. The tool counts the statements of the user's own file, and raftscope then redirects its output.

// toolArg is the first argument if the go command starts raftscope in place of a tool.
const toolArg = "go-toolexec"

// coverRedirect is what raftscope needs to know in place of the tool.
type coverRedirect struct {
	overlay  *overlayFile
	hookPath string
}

// toolexecFlag returns the flag that starts each tool through raftscope, and then through the user's own -toolexec.
func toolexecFlag(overlayPath, hookPath, own string) (string, error) {
	program, err := self.SharedPath()
	return "-toolexec=" + joinQuoted([]string{program, toolArg, overlayPath, hookPath, own}), err
}

// MaybeTool runs one of Go's tools and exits, if the go command has started this program for that. Otherwise it returns.
func MaybeTool() {
	if len(os.Args) < 6 || os.Args[1] != toolArg {
		return
	}

	err := runTool(os.Args[2], os.Args[3], splitQuoted(os.Args[4]), os.Args[5:])
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		os.Exit(statusOf(exit.ProcessState))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "raftscope:", err)
		os.Exit(2)
	}
	os.Exit(0)
}

// runTool runs a tool's command line, after the words of the user's -toolexec.
func runTool(overlayPath, hookPath string, prefix, tool []string) error {
	run := func() error {
		words := slices.Concat(prefix, tool)
		cmd := exec.Command(words[0], words[1:]...)
		cmd.Stdin = os.Stdin
		cmd.Stdout = os.Stdout
		cmd.Stderr = os.Stderr
		return cmd.Run()
	}

	// The command line ends with: -outfilelist LIST SOURCE...
	at := slices.Index(tool, "-outfilelist")
	if strings.TrimSuffix(filepath.Base(tool[0]), ".exe") != "cover" || at < 0 {
		return run()
	}
	list, err := os.ReadFile(tool[at+1])
	if err != nil {
		return err
	}
	outputs := strings.Split(strings.TrimSpace(string(list)), "\n")[1:] // the first one has the counters
	sources := tool[at+2:]

	o, err := readOverlay(overlayPath, "", "")
	if err != nil {
		return err
	}
	c := coverRedirect{o, hookPath}
	if c.isRecorder(sources[0]) {
		return c.skip(sources, outputs, run)
	}
	if err := run(); err != nil {
		return err
	}
	return c.redirect(sources, outputs)
}

func (c coverRedirect) isRecorder(path string) bool {
	return c.overlay.Replace[path] != "" && strings.Contains(filepath.ToSlash(path), "/"+recorderDir+"/")
}

// skip keeps the recorder out of the user's coverage. The tool gets files without statements in place of sources, and the compiler
// gets the real ones.
func (c coverRedirect) skip(sources, outputs []string, run func() error) error {
	texts := make([][]byte, len(sources))
	for i, path := range sources {
		text, err := c.overlay.read(path)
		if err != nil {
			return err
		}
		texts[i] = text

		sources[i] = outputs[i] + ".empty.go"
		name := filepath.Base(filepath.Dir(path))
		if err := os.WriteFile(sources[i], []byte("package "+name+"\n"), 0o600); err != nil {
			return err
		}
	}

	if err := run(); err != nil {
		return err
	}
	for i, text := range texts {
		if err := os.WriteFile(outputs[i], text, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// redirect changes the tool's output for each source that the plan has changed.
func (c coverRedirect) redirect(sources, outputs []string) error {
	for i, path := range sources {
		planned, _ := c.overlay.read(path) // the tool has just read it
		if c.overlay.Replace[path] == "" || !bytes.Contains(planned, []byte("import "+hookName)) {
			continue
		}

		text, err := os.ReadFile(outputs[i])
		if err != nil {
			return err
		}
		s, err := parseSource(path, text)
		if err != nil {
			return err
		}

		imported := c.hookPath
		if isRaft := bytes.Contains(planned, []byte(plugPath(c.hookPath))); isRaft {
			imported = plugPath(c.hookPath)
			s.plugRaft()
		}
		s.redirect()
		if s.syntax.Name.Name == "main" {
			s.flushInMain()
		}
		if len(s.insertions) == 0 { // the user's own overlay has the call, and the tool ignores that too
			continue
		}
		if err := os.WriteFile(outputs[i], s.rewritten(imported), 0o600); err != nil {
			return err
		}
	}
	return nil
}
