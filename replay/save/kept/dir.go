package kept

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/fsutil"
)

// Limits of the kept runs: see Dir.surplus. Each open cockpit can take BytesMax in addition.
const (
	AgeMax     = 30 * 24 * time.Hour
	BytesMax   = 512 << 20
	smallBytes = 1 << 20 // a smaller run does not count against BytesMax
)

// The files of a slot differ in their ends.
const (
	unsavedEnd = ".rsc"
	savedEnd   = ".saved.rsc" // the user has quit, and needs nothing that is only here
	lockEnd    = ".lock"      // locked while the cockpit is open. It stays until the user has heard of an unsaved run. See also Slot.SetOutdated
	warnedEnd  = ".warned"    // the user has heard that the run will be deleted
	outlineEnd = ".txt"       // see Slot.WriteOutline
)

// Exit says how a cockpit has ended.
type Exit uint8

// The exits.
const (
	Quit        Exit = iota // the user chose to
	Interrupted             // by a signal, a hang-up or an error
	Crashed
	Discarded
)

// Dir is the folder with the runs of the last cockpits. It is empty if the user has no home. A run that cannot be written there
// goes to the temporary folder, and still counts as its own.
type Dir string

// untaggedPrefix is what releases up to 1.1.0 have in place of Dir.temporaryPrefix. Such a run can belong to any folder.
const untaggedPrefix = "raftscope-"

// NewSlot reserves a place for a run. If the folder is unusable, that is in the temporary one.
func (k Dir) NewSlot() (*Slot, error) {
	k.prune()

	folder := string(k)
	name := time.Now().Format("20060102-150405") + "-*" + lockEnd
	unusable := k.probe()
	isTemporary := unusable != nil
	if isTemporary {
		folder = os.TempDir()
		name = k.temporaryPrefix() + name
	}

	lock, err := os.CreateTemp(folder, name)
	if err != nil {
		if isTemporary && k != "" { // the user is more likely to fix the usual folder
			err = unusable
		}
		return nil, reasonFirst(err)
	}

	fsutil.Lock(lock.Fd()) // without locks, the run counts as the newest kept one
	return &Slot{Path: stem(lock.Name()) + unsavedEnd, of: k, lock: lock}, nil
}

// probe creates the folder if necessary, and fails unless it takes a new file.
func (k Dir) probe() error {
	file, err := fsutil.CreateNameless(string(k))
	if err != nil {
		return err
	}
	file.Close()
	return nil
}

// Has reports whether a path is in the folder, or is that of a run in the temporary one.
func (k Dir) Has(path string) bool {
	return k.IsTemporary(path) || Dir(filepath.Dir(fsutil.Absolute(path))) == k
}

// Run is the run of a cockpit that has ended.
type Run struct {
	Path  string
	Ended time.Time
	size  int64
}

// Runs returns the kept runs, the newest first, and the number of those whose cockpits are still open.
func (k Dir) Runs() (runs []Run, open int) {
	for _, old := range k.files(unsavedEnd + previous) {
		if !isOpen(old) {
			restoreBackup(strings.TrimSuffix(old, previous))
		}
	}
	for _, path := range k.files(unsavedEnd) {
		if isOpen(path) {
			open++
		} else if info, err := os.Stat(path); err == nil && info.Size() > 0 {
			runs = append(runs, Run{path, info.ModTime(), info.Size()})
		}
	}
	slices.SortFunc(runs, func(a, b Run) int { return b.Ended.Compare(a.Ended) })
	return runs, open
}

// IsAnnounced reports whether Announce would be false.
func (r Run) IsAnnounced() bool { return !exists(stem(r.Path) + lockEnd) }

// Announce reports whether a run is unsaved and the user has not heard of it. It is true only once.
func (r Run) Announce() bool { return os.Remove(stem(r.Path)+lockEnd) == nil }

// files returns the files of all slots with one end. It leaves out those that the user has put there.
func (k Dir) files(end string) []string {
	temporary := slotFiles(os.TempDir(), k.temporaryPrefix(), end)
	if untagged := slotFiles(os.TempDir(), untaggedPrefix, end); len(untagged) > 0 && k.probe() != nil {
		temporary = append(temporary, untagged...)
	}
	return append(slotFiles(string(k), "", end), slices.DeleteFunc(temporary, isOfAnotherUser)...)
}

func slotFiles(folder, prefix, end string) (paths []string) {
	entries, _ := os.ReadDir(folder)
	for _, e := range entries {
		if e.Type().IsRegular() && isSlotName(e.Name(), prefix, end) {
			paths = append(paths, filepath.Join(folder, e.Name()))
		}
	}
	return paths
}

func isSlotName(name, prefix, end string) bool {
	matches, _ := filepath.Match(prefix+"[0-9]???????-??????-[0-9]*"+end, name)
	return matches
}

func isOfAnotherUser(path string) bool {
	info, err := os.Lstat(path)
	return err != nil || !fsutil.IsMine(info)
}

// stem returns the path of a slot's file without its end.
func stem(path string) string {
	folder, name := filepath.Split(path)
	name, _, _ = strings.Cut(name, ".")
	return folder + name
}

// isOpen reports whether a file belongs to a cockpit that is still open.
func isOpen(path string) bool {
	lock, err := os.OpenFile(stem(path)+lockEnd, os.O_RDWR, 0)
	if err != nil {
		return false
	}
	defer lock.Close()
	defer fsutil.Unlock(lock.Fd())
	return errors.Is(fsutil.Lock(lock.Fd()), fsutil.ErrLocked)
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
