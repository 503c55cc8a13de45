package mutant

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

const raftModule = "github.com/hashicorp/raft"

// Module writes the copy of raft into an empty directory. It returns the flag with which the go command uses that copy.
// Call it from within raftscope's module.
func Module(dir string) (flag string, err error) {
	released, ownMod, err := locate()
	if err != nil {
		return "", err
	}
	copied, modfile := filepath.Join(dir, "raft"), filepath.Join(dir, "go.mod")
	if err := copyRaft(copied, released); err != nil {
		return "", err
	}
	for _, ending := range []string{"mod", "sum"} {
		if err := copyFile(filepath.Join(dir, "go."+ending), strings.TrimSuffix(ownMod, "mod")+ending, nil); err != nil {
			return "", err
		}
	}
	_, err = goCommand("mod", "edit", "-replace", raftModule+"="+copied, modfile)
	return "-modfile=" + modfile, err
}

// locate returns the directory of raft as it is released, and the path of raftscope's go.mod.
func locate() (released, ownMod string, err error) {
	found, err := goCommand("list", "-m", "-f", "{{.Dir}}\n{{.GoMod}}", raftModule, "raftscope")
	if err != nil {
		return "", "", err
	}
	paths := strings.Split(strings.TrimSpace(found), "\n")
	return paths[0], paths[3], nil
}

func copyRaft(to, from string) error {
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		return err
	}
	for _, name := range append(protocolFiles(), "api.go") {
		if err := copyFile(filepath.Join(to, name), filepath.Join(from, name), slices.Concat(Classic(), variables())); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(to, "mutant.go"), []byte(support), 0o666)
}

// copyFile copies a file, with the changes if there are any.
func copyFile(to, from string, all []Change) error {
	data, err := os.ReadFile(from)
	if err == nil && all != nil {
		data, err = rewrite(filepath.Base(from), data, all, true)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(to, data, 0o666)
}

func goCommand(args ...string) (string, error) {
	var problem strings.Builder
	cmd := exec.Command("go", args...)
	cmd.Stderr = &problem
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w: %s", args[0], err, &problem)
	}
	return string(out), nil
}
