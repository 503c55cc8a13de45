package store

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/walfile"
)

// Found says what the files under some paths are. Each list is in the order of the paths, then by name.
type Found struct {
	Stores     []string // paths for Read, one for each server: its raft.db, or else its folder of raft-wal or of snapshots
	Peers      []string // files like peers.json, in either format
	Recordings []string // raftscope's own
	Texts      []string // text, which may be compressed
	Others     []Other  // everything else, except for the parts of stores
	Archives   []string // those of Others that are tar or zip files
}

// Other is a file or a folder that raftscope does not open by itself.
type Other struct {
	Path string
	What string // completes "PATH is ...", like "an SQLite database" or "empty"
	Role Role
}

// Role says what an Other has to do with the servers.
type Role uint8

// The roles.
const (
	MayBeData Role = iota // it may have entries that are in no store: an archive, or a file that is damaged or unknown
	Unrelated
	Part   // of one of the stores
	Flawed // text in an encoding, or with line ends, that raftscope does not read
)

// depthMax is how many levels of folders Find searches below a path.
const depthMax = 8

// Find searches files and folders. It follows symbolic links, lists everything once, and does not search
// hidden folders. It only fails if one of the paths does not exist, or if ctx ends.
func Find(ctx context.Context, paths ...string) (Found, error) {
	f, err := find(newPathCache(ctx), paths)
	if err != nil {
		return Found{}, err
	}
	return f.Found, nil
}

// fileFinder is one search.
type fileFinder struct {
	*pathCache
	Found
	layouts []serverLayout  // of Stores
	seen    map[string]bool // identities
	parts   map[string]bool // identities of the parts of layouts
	loose   []string        // folders of snapshots, which may turn out to be parts
	hidden  []string        // folders that look like a server's
	rest    []sniffedFile   // files that may turn out to be parts
	tooMany bool            // Others says that there are too many files
}

func find(s *pathCache, paths []string) (*fileFinder, error) {
	f := &fileFinder{pathCache: s, seen: map[string]bool{}, parts: map[string]bool{}}
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, fsutil.Reason(err))
		}
		switch path = filepath.Clean(path); {
		case info.IsDir():
			f.listBelow(path)
			f.search(path, 0)
		case isPartOfWAL(path) && f.isWAL(filepath.Dir(path)), isPartOfSnapshot(path) && hasMeta(filepath.Dir(path)):
			f.search(filepath.Dir(path), 0)
		default:
			f.take(path)
		}
	}
	for _, dir := range f.loose {
		if !hasMeta(dir) || !f.parts[fileIdentity(parent(dir))] { // a single snapshot can be in a folder that is a part
			f.add(serverLayout{snapshots: dir})
		}
	}
	for _, dir := range f.hidden {
		if f.isNew(dir) { // unless it is one of the paths
			f.other(dir, "a hidden directory, which is only searched if you name it")
		}
	}
	for _, file := range f.rest {
		f.list(file)
	}
	return f, s.ctx.Err()
}

// isNew reports whether the search gets to a file or a folder for the first time.
func (f *fileFinder) isNew(path string) bool {
	id := fileIdentity(path)
	seen := f.seen[id]
	f.seen[id] = true
	return !seen
}

func (f *fileFinder) other(path, what string) {
	f.rest = append(f.rest, sniffedFile{path: path, what: what})
}

func (f *fileFinder) search(dir string, depth int) {
	if f.ctx.Err() != nil || !f.isNew(dir) {
		return
	}
	folder := f.folder(dir)
	switch {
	case folder.err != nil:
		f.other(dir, unreadable(folder.err))
	case folder.more && !f.tooMany:
		f.tooMany = true
		f.other(dir, "the first directory that was not searched to its end, because there are too many files")
	case depth == 0 && !folder.more && len(folder.files)+len(folder.folders) == 0:
		f.rest = append(f.rest, sniffedFile{dir, kindUnrelated, "an empty directory"})
	}
	isWAL, isSnapshots := f.isWAL(dir), f.isSnapshots(dir)
	isSingle := depth == 0 && hasMeta(dir)
	if isWAL {
		if beside := filepath.Join(parent(dir), usualLog); depth > 0 && nameOf(dir) == usualWAL && f.file(beside).kind.isRaftBolt() {
			f.other(dir, "a log of raft-wal that was not read, because "+usualLog+" is next to it")
		} else {
			f.add(f.walLayout(dir))
		}
	}
	if isSnapshots || isSingle {
		f.loose = append(f.loose, dir)
	}
	for _, path := range folder.files {
		switch {
		case isWAL && isPartOfWAL(path), isSingle && isPartOfSnapshot(path), isSnapshots && isFolder(strings.TrimSuffix(path, ".db")):
		case f.isLeftover(path):
			f.other(path, "an old copy of "+usualLog)
		default:
			f.take(path)
		}
	}
	for _, inside := range folder.folders {
		switch {
		case isHidden(inside) && looksLikeData(inside):
			f.hidden = append(f.hidden, inside)
		case isHidden(inside), isSnapshots && isSnapshot(inside):
		case depth == depthMax:
			f.other(inside, "a directory that was not searched, because it is too deep")
		default:
			f.search(inside, depth+1)
		}
	}
}

func looksLikeData(dir string) bool {
	return slices.ContainsFunc([]string{usualLog, usualWAL, usualFolder}, func(name string) bool { return exists(filepath.Join(dir, name)) })
}

func isPartOfWAL(path string) bool {
	return filepath.Base(path) == walfile.MetaName || filepath.Ext(path) == ".wal"
}

func isPartOfSnapshot(path string) bool {
	return filepath.Base(path) == metaName || filepath.Base(path) == stateName
}

// isLeftover recognizes a file like raft.db.bak in a server's own folder. Elsewhere, files with such
// names are more likely from different servers.
func (f *fileFinder) isLeftover(path string) bool {
	dir, name := filepath.Dir(path), filepath.Base(path)
	return name != usualLog && strings.HasPrefix(name, usualLog) && f.file(path).kind.isRaftBolt() && isFolder(filepath.Join(dir, "snapshots")) &&
		(f.file(filepath.Join(dir, usualLog)).kind.isRaftBolt() || f.isWAL(filepath.Join(dir, usualWAL)))
}

func (f *fileFinder) take(path string) {
	if !f.isNew(path) {
		return
	}
	if file := f.file(path); file.kind.isRaftBolt() {
		f.add(f.boltLayout(path))
	} else {
		f.rest = append(f.rest, file)
	}
}

func (f *fileFinder) add(l serverLayout) {
	if f.parts[fileIdentity(l.path())] {
		return
	}
	f.layouts, f.Stores = append(f.layouts, l), append(f.Stores, l.path())
	for _, path := range []string{l.bolt, l.wal, l.snapshots, l.vault, l.nodeID} {
		if path != "" {
			f.parts[fileIdentity(path)] = true
		}
	}
}

// list adds a file that is not a log to its list.
func (f *fileFinder) list(file sniffedFile) {
	isPart := f.parts[fileIdentity(file.path)]
	switch file.kind {
	case kindText:
		if !isPart {
			f.Texts = append(f.Texts, file.path)
		}
	case kindPeers:
		f.Peers = append(f.Peers, file.path)
	case kindRecording:
		f.Recordings = append(f.Recordings, file.path)
	default:
		other := Other{Path: file.path, What: file.what}
		switch {
		case file.kind == kindOther && slices.Contains(f.Stores, file.path): // Read says what is wrong with it
			return
		case file.kind == kindVault && isPart:
			other.What += ", used as the snapshot"
			other.Role = Part
		case file.kind == kindVault:
			other.What += ", without the " + usualLog + " that belongs to it"
		case file.kind == kindFlawed:
			other.Role = Flawed
		case file.kind == kindArchive:
			f.Archives = append(f.Archives, file.path)
		case file.kind == kindUnrelated, file.kind == kindDatabase && f.isWithLog(file.path):
			other.Role = Unrelated
		}
		f.Others = append(f.Others, other)
	}
}

// isWithLog reports whether a file is in the data folder of one of the stores.
func (f *fileFinder) isWithLog(path string) bool {
	return slices.ContainsFunc(f.Stores, func(store string) bool {
		home := filepath.Dir(store)
		if nameOf(home) == usualFolder {
			home = parent(home)
		}
		rest, err := filepath.Rel(fileIdentity(home), fileIdentity(filepath.Dir(path)))
		return err == nil && filepath.IsLocal(rest)
	})
}
