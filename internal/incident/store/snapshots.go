package store

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc64"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/incident/evidence"
)

// The files of raft's FileSnapshotStore (file_snapshot.go).
const (
	metaName   = "meta.json"
	stateName  = "state.bin"
	unfinished = ".tmp" // ends the name of a snapshot's folder until it is complete
)

// Limits for the snapshots of one server.
const (
	snapshotsMax = 100
	metaSizeMax  = 1 << 20
	checksumMax  = 512 << 20 // bytes whose CRC is checked, which takes about half a second
)

// snapshotMeta is a meta.json: raft's SnapshotMeta, and the CRC that FileSnapshotStore adds.
type snapshotMeta struct {
	Version            int
	ID                 string
	Index, Term        uint64
	Peers              []byte
	Configuration      struct{ Servers []snapshotServer }
	ConfigurationIndex uint64
	Size               int64
	CRC                []byte

	dir string // the snapshot's folder
}

type snapshotServer struct {
	Suffrage    uint64
	ID, Address string
}

// readMeta reads the meta.json in a snapshot's folder.
func readMeta(dir string) (*snapshotMeta, error) {
	b, err := fsutil.ReadRegular(filepath.Join(dir, metaName), metaSizeMax)
	if err != nil {
		return nil, err
	}
	meta := snapshotMeta{dir: dir}
	if json.NewDecoder(bytes.NewReader(b)).Decode(&meta) != nil || meta.ID == "" || meta.Index == 0 ||
		max(meta.Index, meta.Term, meta.ConfigurationIndex) > IndexMax || meta.Size < 0 {
		return nil, errors.New("it does not describe a snapshot")
	}
	return &meta, nil
}

// configuration follows raft's restoreSnapshot (api.go).
func (m *snapshotMeta) configuration() (evidence.Configuration, error) {
	if m.Version == 0 {
		ms, err := decodePeers(m.Peers)
		return evidence.Configuration{Index: m.Index, Members: ms}, err
	}
	var ms members
	for _, s := range m.Configuration.Servers {
		if err := ms.add(s.ID, s.Address, s.Suffrage); err != nil {
			return evidence.Configuration{}, err
		}
	}
	return evidence.Configuration{Index: m.ConfigurationIndex, Members: ms}, nil
}

// addSnapshots adds the snapshots in a folder, or the folder itself. Those that raft would not even list become problems.
func (c *collector) addSnapshots(ctx context.Context, folder *folder) error {
	var list []*snapshotMeta
	dirs := slices.DeleteFunc(slices.Clone(folder.folders), func(dir string) bool { return !isSnapshot(dir) })
	if hasMeta(folder.path) {
		dirs = []string{folder.path}
	}
	for _, dir := range dirs {
		name := nameOf(dir)
		if strings.HasSuffix(name, unfinished) {
			c.problem("The snapshot %s is unfinished, so raft ignores it.", name)
			continue
		}
		switch meta, err := readMeta(dir); {
		case err != nil:
			c.problem("The snapshot %s is left out, because its %s cannot be read: %v.", name, metaName, err)
		case meta.Version != 0 && meta.Version != 1:
			c.problem("The snapshot %s has version %d, so raft ignores it.", name, meta.Version)
		default:
			list = append(list, meta)
			slices.SortFunc(list, func(a, b *snapshotMeta) int {
				return cmp.Or(cmp.Compare(b.Term, a.Term), cmp.Compare(b.Index, a.Index), cmp.Compare(b.ID, a.ID))
			})
		}
		if len(list) > snapshotsMax {
			list = list[:snapshotsMax]
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	budget := int64(checksumMax)
	for _, meta := range list {
		s := evidence.Snapshot{Path: meta.dir, Index: meta.Index, Term: meta.Term, Size: meta.Size}
		var err error
		if s.Configuration, err = meta.configuration(); err != nil {
			s.Configuration, s.Problem = evidence.Configuration{}, fmt.Sprintf("its configuration cannot be read: %v", err)
		} else if meta.CRC == nil && !exists(filepath.Join(meta.dir, stateName)) {
			s.Size, s.Problem = checkSQLite(meta.dir)
		} else {
			s.Problem = checkState(meta, &budget)
		}
		c.Snapshots = append(c.Snapshots, s)
	}
	return ctx.Err()
}

// checkState says why the state of a snapshot cannot be restored, or returns "". It only checks the
// CRC if the file fits into the budget of bytes.
func checkState(meta *snapshotMeta, budget *int64) string {
	f, info, err := fsutil.OpenRegular(filepath.Join(meta.dir, stateName))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "its " + stateName + " is missing"
	case err != nil:
		return fmt.Sprintf("its %s cannot be read: %v", stateName, err)
	}
	defer f.Close()
	if info.Size() != meta.Size {
		return fmt.Sprintf("its %s has %d bytes, expected %d", stateName, info.Size(), meta.Size)
	}
	if meta.CRC == nil {
		return "its " + metaName + " has no checksum"
	}
	if meta.Size > *budget {
		return ""
	}
	*budget -= meta.Size
	sum := crc64.New(crc64.MakeTable(crc64.ECMA))
	if _, err := io.Copy(sum, io.LimitReader(f, meta.Size)); err != nil {
		return fmt.Sprintf("its %s cannot be read: %v", stateName, fsutil.Reason(err))
	}
	if !bytes.Equal(sum.Sum(nil), meta.CRC) {
		return "its " + stateName + " does not match its checksum"
	}
	return ""
}

// checkSQLite returns the size of one of rqlite's snapshots, or its problem. These have no CRC in their
// meta.json. rqlite 8 and 9 keep an SQLite database next to the folder. Later versions keep it inside,
// or only the changes since the snapshot before (its snapshot/store.go).
func checkSQLite(dir string) (size int64, problem string) {
	paths := []string{dir + ".db"}
	names, _, _ := fsutil.ReadNames(dir, 1000) // without names, the database is missing
	for _, name := range names {
		if ext := filepath.Ext(name); ext == ".db" || ext == ".wal" {
			paths = append(paths, filepath.Join(dir, name))
		}
	}
	problem = "its data is missing"
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			size, problem = size+info.Size(), ""
		}
	}
	return size, problem
}
