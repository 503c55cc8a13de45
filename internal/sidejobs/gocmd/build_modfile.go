package gocmd

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
)

// raftRaised is the release that replaces a raft which is too old for the recorder. It is the last patch of the oldest series that fits.
const raftRaised = "v1.3.11"

// modCopy is the path of a copy of go.mod, for the go command's -modfile flag. A copy of go.sum is next to it.
type modCopy string

// copyMod copies the go.mod at path, which can have another name, and its go.sum.
func copyMod(o *overlayFile, path string) (modCopy, error) {
	for _, ending := range []string{".mod", ".sum"} {
		contents, err := o.read(strings.TrimSuffix(path, ".mod") + ending)
		if ending == ".sum" && errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return "", &goError{err.Error()}
		}
		if err := os.WriteFile(filepath.Join(o.scratch, "go"+ending), contents, 0o600); err != nil {
			return "", err
		}
	}
	return modCopy(filepath.Join(o.scratch, "go.mod")), nil
}

// flags returns the flags that make the go command use the copy. A workspace has none, and the go command writes no go.mod there.
func (m modCopy) flags() []string {
	if m == "" {
		return nil
	}
	return []string{"-modfile=" + string(m)}
}

// edited returns a go.mod after a change.
func edited(goMod []byte, edit func(*modfile.File) error) ([]byte, error) {
	f, err := modfile.Parse("go.mod", goMod, nil)
	if err != nil {
		return nil, err
	}

	if err := edit(f); err != nil {
		return nil, err
	}
	f.Cleanup()
	return f.Format()
}

// raiseRaft makes the copy require raftRaised.
func (m modCopy) raiseRaft(ctx context.Context, c *commandLine) error {
	_, err := c.output(ctx, "get", append(m.flags(), raftPath+"@"+raftRaised)...)
	if err != nil && ctx.Err() == nil {
		return fmt.Errorf("the recorder needs raft %s, and cannot get it: %s", raftRaised, err)
	}
	return err
}

// raised describes each module of a build that has another version afterwards.
func raised(before, after packageList) (changes []string) {
	for _, p := range after {
		old := before.find(p.path())
		if old != nil && old.Module != nil && p.Module != nil && old.Module.Version != p.Module.Version {
			changes = append(changes, fmt.Sprintf("%s from %s to %s", p.Module.Path, old.Module.Version, p.Module.Version))
		}
	}
	slices.Sort(changes)
	return slices.Compact(changes)
}
