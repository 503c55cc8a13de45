package explore

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/sidejobs/explore/searchstate"
)

// Names in the folder.
const (
	stateFile   = "explore.json"
	lockFile    = ".lock"
	knownFolder = "known"
	workFolder  = "work"
)

// searchFolder is the folder of a search, locked by this process.
type searchFolder struct {
	dir  string
	lock *os.File
}

// openFolder creates a folder if necessary, and locks it. It returns the state with all texts, or nil
// if the folder has none. It refuses a folder with other contents.
func openFolder(dir string) (*searchFolder, *searchState, error) {
	if err := os.MkdirAll(dir, fsutil.FolderMode); err != nil {
		return nil, nil, fmt.Errorf("create the directory %s: %w", dir, fsutil.WhyNotCreated(dir, err))
	}
	if err := cmp.Or(checkOurs(dir), refuseLinks(dir, lockFile, knownFolder, workFolder)); err != nil {
		return nil, nil, err
	}
	file, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_RDWR|os.O_CREATE, fsutil.FileMode)
	if err != nil {
		return nil, nil, fmt.Errorf("write to %s: %w", dir, fsutil.Reason(err))
	}
	if err := evenWithoutLocks(fsutil.Lock(file.Fd())); err != nil {
		file.Close()
		if errors.Is(err, fsutil.ErrLocked) {
			return nil, nil, fmt.Errorf("%s is in use by another raftscope explore. Stop that one, or choose another directory with --out", dir)
		}
		return nil, nil, fmt.Errorf("lock %s: %w", dir, err)
	}
	f := &searchFolder{dir, file}
	st, err := readState(dir)
	if st != nil {
		err = st.readTexts(dir)
	}
	if err != nil {
		f.close()
		return nil, nil, err
	}
	return f, st, nil
}

// checkOurs fails if a folder has no state, and is not empty either.
func checkOurs(dir string) error {
	if _, err := os.Lstat(filepath.Join(dir, stateFile)); err == nil {
		return nil
	}
	names, _, err := fsutil.ReadNames(dir, 100)
	if err != nil {
		return fmt.Errorf("read %s: %w", dir, err)
	}
	for _, name := range names {
		if name != lockFile && name != "lost+found" && !fsutil.IsTemporary(name) {
			return fmt.Errorf("%s has other files, like %s. With --out, choose an empty or new directory, or one from raftscope explore", dir, name)
		}
	}
	return nil
}

// refuseLinks fails if one of these names in a folder is a symbolic link. With links, a folder from
// somebody else could make us read, write or remove files anywhere.
func refuseLinks(dir string, names ...string) error {
	for _, name := range names {
		path := filepath.Join(dir, name)
		if info, err := os.Lstat(path); err == nil && info.Mode()&fs.ModeSymlink != 0 {
			return fmt.Errorf("%s is a symbolic link, but raftscope explore never makes one. Replace it with a copy", path)
		}
	}
	return nil
}

func (f *searchFolder) close() error {
	return cmp.Or(evenWithoutLocks(fsutil.Unlock(f.lock.Fd())), f.lock.Close())
}

// setAside closes the folder, and gives it a new name like DIR-old1, which it returns.
func (f *searchFolder) setAside() (string, error) {
	if err := f.close(); err != nil { // Windows cannot rename it while it is open
		return "", err
	}
	for n, dir := 1, filepath.Clean(f.dir); ; n++ {
		name := fmt.Sprintf("%s-old%d", dir, n)
		if _, err := os.Lstat(name); err == nil {
			continue
		}
		if os.Rename(dir, name) != nil {
			return "", fmt.Errorf("%s has the results of another build, and cannot be renamed. Choose another directory with --out", f.dir)
		}
		return name, nil
	}
}

// evenWithoutLocks lets a search run on a file system that cannot lock.
func evenWithoutLocks(err error) error {
	if errors.Is(err, errors.ErrUnsupported) {
		return nil
	}
	return err
}

// write replaces a file atomically.
func (f *searchFolder) write(name, text string) error {
	path := filepath.Join(f.dir, name)
	err := os.MkdirAll(filepath.Dir(path), fsutil.FolderMode)
	if err == nil {
		err = fsutil.WriteBytes(path, true, []byte(text))
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", path, fsutil.Reason(err))
	}
	return nil
}

// publish writes the best scenario of a bug, if that has changed.
func (f *searchFolder) publish(b *foundBug) error {
	if text := b.text(); text != b.published {
		if err := f.write(b.file(), text); err != nil {
			return err
		}
		b.published = text
	}
	return nil
}

// save publishes each bug, and then writes the state.
func (f *searchFolder) save(st *searchState) error {
	for _, b := range st.Bugs {
		if err := f.publish(b); err != nil {
			return err
		}
	}
	data, err := json.MarshalIndent(st, "", " ")
	if err != nil {
		return fmt.Errorf("encode %s: %w", stateFile, err)
	}
	return f.write(stateFile, string(data)+"\n")
}

// adopt notes which scenarios the folder already has. If the user has edited one, it stays until
// there is a better one.
func (f *searchFolder) adopt(st *searchState) {
	for _, b := range st.Bugs {
		if _, err := os.Lstat(filepath.Join(f.dir, b.file())); !errors.Is(err, fs.ErrNotExist) {
			b.published = b.text()
		}
	}
}

var workName = regexp.MustCompile(`^[\w-]+-\d+-\d+\.(txt|short)$`)

// sweep removes the specimens that a saved state no longer has, and what a killed process was
// writing. A file that stays does no harm, so it ignores errors.
func (f *searchFolder) sweep(st *searchState) {
	used := map[string]bool{}
	for _, b := range st.Bugs {
		for _, sp := range b.Specimens {
			used[b.workFile(sp, searchstate.Waiting)], used[b.workFile(sp, searchstate.Shrunk)] = true, true
		}
	}
	for _, sub := range []string{"", knownFolder, workFolder} {
		names, _, _ := fsutil.ReadNames(filepath.Join(f.dir, sub), 100_000)
		for _, name := range names {
			path := filepath.Join(sub, name)
			if fsutil.IsTemporary(name) || sub == workFolder && workName.MatchString(name) && !used[path] {
				os.RemoveAll(filepath.Join(f.dir, path))
			}
		}
	}
}
