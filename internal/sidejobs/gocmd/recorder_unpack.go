package gocmd

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"

	"raftscope/internal/base/fsutil"
)

const (
	// recorderModule is not "raftscope", because the user's module may require that too.
	recorderModule = "raftscope.invalid/recorder"
	// recorderGoMod requires nothing, so the recorder gets the user's versions. A go line from 1.21 on would raise the user's.
	recorderGoMod = "module " + recorderModule + "\n\ngo 1.17\n"
	// recorderDir is where a module with a vendor directory gets the recorder. Patterns like ./... skip such a name.
	recorderDir = "_raftscope"
)

// addRecorder makes the recorder part of the build, and returns the import path of package hook.
func (b *buildSetup) addRecorder(l linkedLibraries) (hookPath string, err error) {
	if b.vendored() {
		return b.addToMainModule(l)
	}

	files, err := relocated(l, recorderModule)
	if err != nil {
		return "", err
	}
	files["go.mod"] = []byte(recorderGoMod)
	dir, err := unpack("recorder", files)
	if err != nil {
		return "", fmt.Errorf("unpack the recorder: %w. Set XDG_CACHE_HOME to a directory that you can write", err)
	}
	return path.Join(recorderModule, hookDir), b.require(dir)
}

// require adds the recorder's module, which is in dir.
func (b *buildSetup) require(dir string) error {
	return b.editMod(func(f *modfile.File) error {
		f.AddNewRequire(recorderModule, "v0.0.0", false)
		return f.AddReplace(recorderModule, "", dir, "")
	})
}

// editMod changes the copy of go.mod. A workspace accepts no copy, but reads an overlay for any of its modules.
func (b *buildSetup) editMod(edit func(*modfile.File) error) error {
	goMod, err := b.goMod()
	if err != nil {
		return err
	}
	contents, err := b.overlay.read(goMod)
	if err != nil {
		return err
	}
	contents, err = edited(contents, edit)
	if err != nil {
		return err
	}

	if b.mod == "" {
		return b.overlay.put(goMod, contents)
	}
	return os.WriteFile(goMod, contents, 0o600)
}

// goMod returns the path of the go.mod that the go command reads, or of one in its workspace.
func (b *buildSetup) goMod() (string, error) {
	if b.mod != "" {
		return string(b.mod), nil
	}
	for _, p := range b.packages {
		if p.Module != nil && p.Module.Main {
			return p.Module.GoMod, nil
		}
	}
	if b.env.hasModule() {
		return b.env.GOMOD, nil
	}
	return "", errors.New("cannot tell the module of these packages. Run this in a module of the workspace")
}

// addToMainModule adds the recorder in a directory that only the overlay has. With a vendor directory, no module can be added.
func (b *buildSetup) addToMainModule(l linkedLibraries) (hookPath string, err error) {
	goMod, err := b.goMod()
	if err != nil {
		return "", err
	}
	contents, err := b.overlay.read(goMod)
	if err != nil {
		return "", err
	}

	dir := filepath.Dir(goMod)
	if b.mod != "" {
		dir = filepath.Dir(b.env.GOMOD)
		l.zstd = l.zstd && b.isRequired(contents, zstdPath)
		if !b.isRequired(contents, hclogPath) || !b.isRequired(contents, l.msgpack) {
			return "", errors.New("cannot record with a vendor directory if go.mod does not list raft's dependencies. Add the flag -mod=mod")
		}
	}

	root := path.Join(modfile.ModulePath(contents), recorderDir)
	files, err := relocated(l, root)
	if err != nil {
		return "", err
	}
	for name, text := range files {
		if err := b.overlay.put(filepath.Join(dir, recorderDir, name), text); err != nil {
			return "", err
		}
	}
	return path.Join(root, hookDir), nil
}

// isRequired reports whether the main module may import a package of the build. Before Go 1.17, go.mod leaves out indirect dependencies.
func (b *buildSetup) isRequired(goMod []byte, importPath string) bool {
	p := b.packages.find(importPath)
	f, err := modfile.ParseLax("go.mod", goMod, nil)
	if err != nil || p == nil || p.Module == nil {
		return false
	}
	return slices.ContainsFunc(f.Require, func(r *modfile.Require) bool { return r.Mod.Path == p.Module.Path })
}

// unpack writes files to a directory of the cache that is named after their contents. It repairs what is missing or changed there.
func unpack(prefix string, files map[string][]byte) (dir string, err error) {
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(sum, "%s %d\n%s", name, len(files[name]), files[name])
	}
	dir = fsutil.CachePath(fmt.Sprintf("%s-%x", prefix, sum.Sum(nil)[:8]))
	if dir == "" {
		return "", errors.New("there is no directory for caches")
	}

	for name, text := range files {
		path := filepath.Join(dir, name)
		if old, _ := os.ReadFile(path); bytes.Equal(old, text) {
			continue
		}
		if err := writeAtOnce(path, text); err != nil {
			return "", err
		}
	}
	return dir, nil
}

// writeAtOnce never shows half a file to another build. The go command ignores the draft, whose name begins with a dot.
func writeAtOnce(path string, text []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	draft, err := os.CreateTemp(filepath.Dir(path), ".draft")
	if err != nil {
		return err
	}
	defer os.Remove(draft.Name())

	_, err = draft.Write(text)
	if err := errors.Join(err, draft.Close()); err != nil {
		return err
	}
	return os.Rename(draft.Name(), path)
}
