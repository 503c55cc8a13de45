package store

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/stores/walfile"
)

// Names that programs give their files. They only decide which files belong together.
const (
	usualLog    = "raft.db"
	usualWAL    = "wal"
	usualFolder = "raft"
	nodeIDName  = "node-id"
	vaultName   = "vault.db"
)

// serverLayout says which files belong to one server. Each path can be empty.
type serverLayout struct {
	bolt      string // the log, if it is a file of raft-boltdb
	wal       string // the log, if it is a folder of raft-wal
	stable    string // the term and the vote, if they have a file of their own
	snapshots string // the folder that has a folder for each snapshot; or that of a single snapshot
	vault     string // Vault's data
	nodeID    string
	unusedWAL string // a folder of raft-wal next to bolt
}

// path returns the path that stands for the server. Read finds the same layout from it.
func (l serverLayout) path() string { return cmp.Or(l.bolt, l.wal, l.snapshots, l.vault) }

// boltLayout returns the layout that a file of raft-boltdb is part of.
func (s *pathCache) boltLayout(path string) serverLayout {
	dir := filepath.Dir(path)
	l := serverLayout{bolt: path}
	servers := s.pairs(dir)
	for _, pair := range servers {
		if pair.bolt == path || pair.stable == path {
			l = pair
		}
	}
	if s.stableOfWAL(dir) == path {
		for _, inside := range s.folder(dir).folders {
			if s.isWAL(inside) && s.walLayout(inside).stable == path {
				return s.walLayout(inside)
			}
		}
	}
	wal := filepath.Join(dir, usualWAL)
	hasWAL := s.isWAL(wal)
	// Several servers in one folder are copies. Nothing says whose the other files are.
	if filepath.Base(l.bolt) == usualLog || len(servers) <= 1 && !hasWAL {
		s.addSurroundings(&l, dir)
		if hasWAL {
			l.unusedWAL = wal
		}
	}
	return l
}

// pairs returns the servers among the files of raft-boltdb in a folder. A file with entries but no
// term needs one with a term but no entries. If there are several, the most similar name wins.
func (s *pathCache) pairs(dir string) []serverLayout {
	f := s.folder(dir)
	if f.pairs != nil {
		return f.pairs
	}
	logs, stables := s.filesOf(dir, kindLog), s.filesOf(dir, kindStable)
	rest := s.filesOf(dir, kindComplete, kindBlank)
	if blank := s.filesOf(dir, kindBlank); len(logs) == 0 && len(stables) == 1 && len(blank) == 1 && len(rest) == 1 {
		logs, rest = blank, nil // as after RecoverCluster
	}
	if len(logs)+len(rest) == 0 && len(stables) == 1 {
		logs = s.damagedLogOf(stables[0])
	}
	var paired []string
	for _, log := range logs {
		l := serverLayout{bolt: log}
		if stable := mostSimilar(log, stables); stable != "" && mostSimilar(stable, logs) == log {
			l.stable, paired = stable, append(paired, stable)
		}
		f.pairs = append(f.pairs, l)
	}
	for _, path := range slices.Concat(rest, stables) {
		if !slices.Contains(paired, path) {
			f.pairs = append(f.pairs, serverLayout{bolt: path})
		}
	}
	return f.pairs
}

// damagedLogOf returns the unreadable file, if any, that can be the log of a lone stable store. Without it, the server would look empty.
func (s *pathCache) damagedLogOf(stable string) []string {
	dir := filepath.Dir(stable)
	if filepath.Base(stable) == usualLog || slices.ContainsFunc(s.folder(dir).folders, s.isWAL) {
		return nil
	}

	var alike []string
	for _, path := range s.filesOf(dir, kindOther) {
		if filepath.Ext(path) == filepath.Ext(stable) {
			alike = append(alike, path)
		}
	}
	if log := mostSimilar(stable, alike); log != "" {
		return []string{log}
	}
	return nil
}

// mostSimilar returns the candidate that has the most in common with path at its beginning and end.
// It returns "" for a tie.
func mostSimilar(path string, candidates []string) (best string) {
	most := -1
	for _, c := range candidates {
		n, begin, end := min(len(path), len(c)), 0, 0
		for begin < n && path[begin] == c[begin] {
			begin++
		}
		for begin+end < n && path[len(path)-1-end] == c[len(c)-1-end] {
			end++
		}
		switch {
		case begin+end > most:
			best, most = c, begin+end
		case begin+end == most:
			best = ""
		}
	}
	return best
}

func (s *pathCache) isWAL(dir string) bool {
	return s.file(filepath.Join(dir, walfile.MetaName)).kind == kindWALMeta
}

// stableOfWAL returns the file in a folder that may have the term and the vote for a log of raft-wal, or "".
func (s *pathCache) stableOfWAL(dir string) string {
	if servers := s.pairs(dir); len(servers) == 1 && servers[0].stable == "" {
		if path := servers[0].bolt; s.file(path).kind == kindStable && filepath.Base(path) != usualLog {
			return path
		}
	}
	return ""
}

// walLayout returns the layout that a folder of raft-wal is part of.
func (s *pathCache) walLayout(dir string) serverLayout {
	l := serverLayout{wal: dir}
	if name := nameOf(dir); name == usualWAL || s.snapshotsIn(dir) == "" && s.isOnlyLog(parent(dir), name) {
		dir = parent(dir)
		l.stable = s.stableOfWAL(dir)
	}
	s.addSurroundings(&l, dir)
	return l
}

// isOnlyLog reports whether a folder of raft-wal is the only log in its parent.
func (s *pathCache) isOnlyLog(dir, name string) bool {
	other := func(path string) bool { return filepath.Base(path) != name && s.isWAL(path) }
	return len(s.filesOf(dir, kindComplete, kindLog)) == 0 && !slices.ContainsFunc(s.folder(dir).folders, other)
}

// addSurroundings adds what belongs to the log in a folder. Consul, Nomad and Vault call this folder
// raft, and keep some files next to it.
func (s *pathCache) addSurroundings(l *serverLayout, dir string) {
	homes := []string{dir}
	if nameOf(dir) == usualFolder && len(s.pairs(parent(dir))) == 0 {
		homes = append(homes, parent(dir))
	}
	for _, home := range homes {
		if l.snapshots == "" {
			l.snapshots = s.snapshotsIn(home)
		}
		if path := filepath.Join(home, vaultName); l.vault == "" && s.mayBeVault(path) {
			l.vault = path
		}
		if path := filepath.Join(home, nodeIDName); l.nodeID == "" && s.file(path).kind == kindText {
			l.nodeID = path
		}
	}
}

// mayBeVault reports whether a file has Vault's data, or is too damaged to tell. Without it, a server whose log begins at
// entry 1 would seem to need no snapshot.
func (s *pathCache) mayBeVault(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	return s.file(path).kind == kindVault || s.file(path).kind == kindOther
}

// snapshotsIn returns the folder of snapshots in a server's folder, or "". FileSnapshotStore adds
// "snapshots" to the path that it gets, which often ends in a similar word.
func (s *pathCache) snapshotsIn(home string) string {
	for _, name := range []string{"wsnapshots", "rsnapshots", "snapshots", "snapshots/snapshots", "snapshot/snapshots", "snap/snapshots"} {
		if dir := filepath.Join(home, name); s.isSnapshots(dir) {
			return dir
		}
	}
	return ""
}

// isSnapshots reports whether a folder has snapshots, even unfinished or damaged ones.
func (s *pathCache) isSnapshots(dir string) bool {
	return slices.ContainsFunc(s.folder(dir).folders, isSnapshot)
}

// hasMeta reports whether a folder has the meta.json of a snapshot.
func hasMeta(dir string) bool {
	_, err := readMeta(dir)
	return err == nil
}

// isSnapshot recognizes a snapshot's folder by its meta.json, or else by a name like 2-1503-1766700000000.
func isSnapshot(dir string) bool {
	name := strings.TrimSuffix(filepath.Base(dir), unfinished)
	if parts := strings.Split(name, "-"); len(parts) == 3 && len(parts[2]) == 13 && strings.Trim(name, "0123456789-") == "" {
		return true
	}
	return hasMeta(dir)
}

// Parts returns the files and folders that Read takes a server's data from. Some can be next to path, or next to its folder.
func Parts(ctx context.Context, path string) ([]string, error) {
	l, err := newPathCache(ctx).locate(path)
	return slices.DeleteFunc([]string{l.bolt, l.wal, l.stable, l.snapshots, l.vault, l.nodeID}, func(part string) bool { return part == "" }), err
}
