package fsutil

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

// File is a path with its new contents.
type File struct {
	Path string
	Data []byte
}

// Set is files that belong together, like a page and its pictures. They can be in several folders.
type Set struct {
	Files    []File   // the last one appears last, and its old version goes first
	Folders  []string // are created if they are missing
	Outdated []string // files that are removed

	// Ready runs when all contents are on disk, and before any file changes. If it fails, so does Write. It may be nil.
	Ready func() error
}

// Write writes all files, or changes nothing. A file that already has its contents needs no force. Otherwise Write fails like
// [WriteFile], but with an *fs.PathError that names the file.
func (s Set) Write(force bool) (err error) {
	var changed []File
	for _, f := range slices.Backward(s.Files) { // the user wants to hear of the page, and not of one of its pictures
		switch err := mayWrite(f.Path, force); {
		case slices.ContainsFunc(changed, func(later File) bool { return filepath.Clean(later.Path) == filepath.Clean(f.Path) }):
		case err == nil:
			changed = append(changed, f)
		case !errors.Is(err, fs.ErrExist) || !f.isWritten():
			return writeError(f.Path, err)
		}
	}
	slices.Reverse(changed)

	var created []string
	defer func() {
		if err == nil {
			return
		}
		for _, folder := range slices.Backward(created) {
			os.Remove(folder) // only if it is empty
		}
	}()
	for _, folder := range s.Folders {
		created = append(created, missingFolders(folder)...)
		if err := os.MkdirAll(folder, FolderMode); err != nil {
			return writeError(folder, Reason(err))
		}
	}

	var moves []draftMove
	for _, path := range s.Outdated {
		moves = append(moves, draftMove{path: path})
	}
	return withDrafts(changed, moves, func(moves []draftMove) error {
		if s.Ready != nil {
			if err := s.Ready(); err != nil {
				return err
			}
		}
		if path, err := placeAll(moves, force); err != nil {
			return writeError(path, Reason(err))
		}
		return nil
	})
}

func (f File) isWritten() bool {
	old, err := os.ReadFile(f.Path)
	return err == nil && bytes.Equal(old, f.Data)
}

func writeError(path string, err error) error {
	return &fs.PathError{Op: "write", Path: path, Err: err}
}

// missingFolders returns the folders that os.MkdirAll would create, the outermost one first.
func missingFolders(path string) []string {
	path = filepath.Clean(path)
	if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) || filepath.Dir(path) == path {
		return nil
	}
	return append(missingFolders(filepath.Dir(path)), path)
}

// withDrafts writes each file into a work folder next to its path, adds its move to some others, and calls use with all of them.
func withDrafts(files []File, moves []draftMove, use func([]draftMove) error) (err error) {
	if len(files) == 0 {
		return use(moves)
	}

	first := files[0].Path
	failure := withWorkFolder(filepath.Dir(first), func(work string) error {
		for ; len(files) > 0 && filepath.Dir(files[0].Path) == filepath.Dir(first); files = files[1:] {
			f, draft := files[0], filepath.Join(work, strconv.Itoa(len(moves)))
			if err = writeSynced(draft, f.Data); err != nil {
				err = writeError(f.Path, Reason(err))
				return nil
			}
			moves = append(moves, draftMove{draft, f.Path})
		}
		err = withDrafts(files, moves, use)
		return nil // withWorkFolder would remove the file's name from err
	})
	if err == nil && failure != nil {
		return writeError(first, failure)
	}
	return err
}

func writeSynced(path string, data []byte) error {
	if err := os.WriteFile(path, data, FileMode); err != nil {
		return err
	}
	return syncFile(path)
}

// draftMove puts a draft at a path. Without a draft, it removes the file there.
type draftMove struct{ draft, path string }

// placeAll carries out moves. If one fails, it returns that path, and puts back the files that it has replaced. They wait in folders
// that no sweep removes, so they also survive a kill.
func placeAll(moves []draftMove, force bool) (failed string, err error) {
	replaced := map[string]string{} // by the folder that the files come from
	var undo []func()
	defer func() {
		remove := os.RemoveAll
		if err != nil {
			remove = os.Remove // only if it is empty
			for _, step := range slices.Backward(undo) {
				step() // the first error is the one to report
			}
		}
		for _, folder := range replaced {
			if stays := remove(folder); err == nil && stays != nil {
				failed, err = folder, stays
			}
		}
	}()

	for _, m := range slices.Backward(moves) {
		_, missing := os.Lstat(m.path)
		if mustStay := !force && m.draft != ""; missing != nil || mustStay {
			continue
		}
		if err := mayWrite(m.path, true); err != nil { // a folder may have appeared there
			return m.path, err
		}

		folder := filepath.Dir(m.path)
		if replaced[folder] == "" {
			made, err := os.MkdirTemp(folder, "replaced-")
			if err != nil {
				return m.path, err
			}
			replaced[folder] = made
		}
		if m.draft != "" {
			InheritAccess(m.draft, m.path)
		}
		aside := filepath.Join(replaced[folder], filepath.Base(m.path))
		if err := os.Rename(m.path, aside); err != nil {
			return m.path, err
		}
		undo = append(undo, func() { os.Rename(aside, m.path) })
	}

	for _, m := range moves {
		if m.draft == "" {
			continue
		}
		if err := place(m.draft, m.path, force); err != nil {
			return m.path, err
		}
		undo = append(undo, func() { os.Remove(m.path) })
	}
	return "", nil
}
