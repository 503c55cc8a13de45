package store

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/evidence"
)

// rqlite has its own snapshot store (its package snapshot). Versions 8 and 9 keep an SQLite database next to a snapshot's folder,
// without a checksum. In version 10, the folder has a database, or only the WAL files since the snapshot before. Each has a sidecar
// file with its CRC-32C.
const (
	sidecarExt   = ".crc32"
	reapPlanName = "REAP_PLAN" // exists while rqlite merges snapshots, which it finishes at its next start
	dataFilesMax = 10_000      // in one snapshot
)

// isRqlite reports whether a snapshot lacks both things that raft's own store would add.
func (m *snapshotMeta) isRqlite() bool {
	return m.CRC == nil && !exists(filepath.Join(m.dir, stateName))
}

// rqliteFiles is the data of one snapshot.
type rqliteFiles struct {
	paths       []string // including missing files that still have a sidecar
	size        int64
	incremental bool
	hasSidecar  bool
}

func listRqliteFiles(dir string) (files rqliteFiles) {
	if exists(dir + ".db") {
		files.paths = []string{dir + ".db"}
	}

	names, _, _ := fsutil.ReadNames(dir, dataFilesMax) // without names, the data is missing
	for _, name := range names {
		data, isSidecar := strings.CutSuffix(name, sidecarExt)
		if ext := filepath.Ext(data); (ext == ".db" || ext == ".wal") && !isHidden(name) {
			files.paths = append(files.paths, filepath.Join(dir, data))
			files.hasSidecar = files.hasSidecar || isSidecar
		}
	}
	slices.Sort(files.paths)
	files.paths = slices.Compact(files.paths)

	files.incremental = len(files.paths) > 0
	for _, path := range files.paths {
		files.incremental = files.incremental && filepath.Ext(path) == ".wal"
		if info, err := os.Stat(path); err == nil {
			files.size += info.Size()
		}
	}
	return files
}

// checkRqlite sets the size, the checksum and the problem of the snapshots in a folder, which come newest first.
// unreadable names the other snapshots there, whose meta.json cannot be read. It reports whether the newest one is incremental.
func checkRqlite(ctx context.Context, folder string, snapshots []evidence.Snapshot, unreadable []string) (isIncremental bool) {
	files := make([]rqliteFiles, len(snapshots))
	hasSidecars := false
	for i := range snapshots {
		files[i] = listRqliteFiles(snapshots[i].Path)
		snapshots[i].Size = files[i].size
		hasSidecars = hasSidecars || files[i].hasSidecar
	}
	if exists(filepath.Join(folder, reapPlanName)) {
		for i := range snapshots {
			snapshots[i].SetChecksum(evidence.ChecksumPartial)
		}
		return files[0].incremental
	}

	// A snapshot inherits from the older ones. Even a full one does, because rqlite 10 checks them all before it restores any.
	inherited := ""
	if len(unreadable) > 0 && hasSidecars {
		inherited = fmt.Sprintf("the %s of the snapshot %s cannot be read", metaName, unreadable[0])
	}
	seesAll := snapshots[0].Path != folder && len(snapshots) < snapshotsMax
	base := evidence.ChecksumPartial
	hasFull := false
	for i := range slices.Backward(snapshots) {
		s := &snapshots[i]
		checksum, own := checkRqliteFiles(ctx, files[i].paths, hasSidecars)
		if files[i].incremental {
			checksum = min(checksum, base)
		} else {
			hasFull = true
		}
		base = checksum
		s.SetChecksum(checksum)

		switch {
		case own != "":
			s.Problem = "its " + own
			inherited = fmt.Sprintf("in the older snapshot %s, %s", nameOf(s.Path), own)
		case !hasFull && seesAll:
			s.Problem = cmp.Or(inherited, "it is incremental, and the full snapshot before it is missing")
		case files[i].incremental || hasSidecars:
			s.Problem = cmp.Or(s.Problem, inherited)
		}
	}
	return files[0].incremental
}

// checkRqliteFiles returns the weakest result of some files, or the first problem.
func checkRqliteFiles(ctx context.Context, paths []string, needSidecars bool) (weakest evidence.Checksum, problem string) {
	if len(paths) == 0 {
		return evidence.NoChecksum, "data is missing"
	}

	weakest = evidence.ChecksumMatches
	for _, path := range paths {
		want, err := readSidecar(path + sidecarExt)
		if err != nil && (needSidecars || !errors.Is(err, fs.ErrNotExist)) {
			return evidence.NoChecksum, cannotRead(path+sidecarExt, err)
		}

		checksum, problem := checkFile(ctx, path, crc32.New(crc32.MakeTable(crc32.Castagnoli)), want)
		if problem != "" {
			return checksum, problem
		}
		weakest = min(weakest, checksum)
	}
	return weakest, ""
}

// readSidecar returns a CRC-32C. It returns nil if the check is switched off, or has an algorithm that a later rqlite has added.
func readSidecar(path string) ([]byte, error) {
	data, err := fsutil.ReadRegular(path, metaSizeMax)
	if err != nil {
		return nil, err
	}

	var sidecar struct {
		CRC, Type string
		Disabled  bool
	}
	if json.Unmarshal(data, &sidecar) != nil {
		return nil, errSidecar
	}
	if sidecar.Disabled || sidecar.Type != "castagnoli" {
		return nil, nil
	}

	sum, err := hex.DecodeString(sidecar.CRC)
	if err != nil || len(sum) != crc32.Size {
		return nil, errSidecar
	}
	return sum, nil
}

var errSidecar = errors.New("it does not contain a checksum")
