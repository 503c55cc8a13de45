package gocmd

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"

	"raftscope/engine/record/plug"
)

// simulationPath is a package of each program that simulates a cluster.
const simulationPath = "raftscope/engine"

// plugRaft gives the raft of a test its insertions, see rewrite_raft.go. If it cannot, it says what is not recorded.
func (b *buildSetup) plugRaft(hookPath string) error {
	raft := b.packages.find(raftPath)
	if why := b.whyUnplugged(raft); why != "" {
		b.say("warning: cannot record refused writes or raft.MakeCluster, because %s", why)
		return nil
	}

	isCached := isBelow(b.env.GOMODCACHE, raft.Dir)
	files, err := b.pluggedFiles(hookPath, isCached)
	if err != nil {
		return err
	}
	if isCached {
		return b.replaceRaft(raft.Module, files)
	}

	for name, text := range files {
		if err := b.overlay.put(filepath.Join(raft.Dir, name), text); err != nil {
			return err
		}
	}
	return nil
}

func (b *buildSetup) whyUnplugged(raft *listedPackage) string {
	switch {
	case !fitsInsertions(raft):
		return "this raft's ApplyLog differs from that of the releases"
	case b.packages.find(simulationPath) != nil:
		return "these tests also simulate clusters, which needs raft as it is"
	case b.env.inWorkspace() && raft.Module.Replace != nil && isBelow(b.env.GOMODCACHE, raft.Dir):
		return "the workspace replaces raft with another module"
	}
	return ""
}

// pluggedFiles returns the changed files of package raft, by their names. In a copy, all files change, so that stack traces keep
// their paths.
func (b *buildSetup) pluggedFiles(hookPath string, forCopy bool) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, p := range b.packages {
		if p.path() != raftPath {
			continue
		}
		if p.ForTest == raftPath { // only an external test can import the recorder, which imports raft
			files["raftscope_hook_test.go"] = fmt.Appendf(nil, "package raft_test\n\nimport _ %q\n", hookPath)
		}

		for _, path := range p.files() {
			text, err := b.overlay.read(path)
			if err != nil {
				return nil, &goError{err.Error()}
			}
			s, err := parseSource(path, text)
			if err != nil {
				return nil, &goError{err.Error()}
			}

			s.plugRaft()
			if forCopy || len(s.insertions) > 0 {
				files[filepath.Base(path)] = s.rewritten(plugPath(hookPath))
			}
		}
	}
	return files, nil
}

// replaceRaft makes the build use a copy of raft's module with some changed files. No overlay reaches the module cache.
func (b *buildSetup) replaceRaft(m *listedModule, files map[string][]byte) error {
	original := os.DirFS(m.Dir)
	err := fs.WalkDir(original, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && files[name] == nil {
			files[name], err = fs.ReadFile(original, name)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("copy raft: %w", err)
	}

	dir, err := unpack(plug.CopyPrefix, files)
	if err != nil {
		return fmt.Errorf("copy raft: %w", err)
	}
	return b.editMod(func(f *modfile.File) error { return f.AddReplace(raftPath, "", dir, "") })
}

// plugPath returns the import path of package plug, which is next to package hook.
func plugPath(hookPath string) string { return strings.TrimSuffix(hookPath, hookDir) + plugDir }
