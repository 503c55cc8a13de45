package store

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	stdhash "hash"
	"hash/crc64"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/progress"
	"raftscope/internal/stores/evidence"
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
	var ms memberList
	for _, s := range m.Configuration.Servers {
		if err := ms.add(s.ID, s.Address, s.Suffrage); err != nil {
			return evidence.Configuration{}, err
		}
	}
	return evidence.Configuration{Index: m.ConfigurationIndex, Members: ms}, nil
}

// addSnapshots adds the snapshots in a folder, or the folder itself. Those that raft would not even list become problems.
func (c *storeBuilder) addSnapshots(ctx context.Context, folder *folderListing) error {
	var list []*snapshotMeta
	var unreadable []string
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
			unreadable = append(unreadable, name)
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

	whole := c.Store.SnapshotStore()
	whole.IsRqlite = len(list) > 0 && !slices.ContainsFunc(list, func(m *snapshotMeta) bool { return !m.isRqlite() })
	for _, meta := range list {
		s := evidence.Snapshot{Path: meta.dir, Index: meta.Index, Term: meta.Term, Size: meta.Size}
		var err error
		if s.Configuration, err = meta.configuration(); err != nil {
			s.Configuration, s.Problem = evidence.Configuration{}, fmt.Sprintf("its configuration cannot be read: %v", err)
		} else if !whole.IsRqlite {
			checksum, problem := checkState(ctx, meta)
			s.SetChecksum(checksum)
			s.Problem = problem
		}
		c.Snapshots = append(c.Snapshots, s)
	}
	if whole.IsRqlite {
		whole.IsIncremental = checkRqlite(ctx, folder.path, c.Snapshots, unreadable)
	}
	if slices.ContainsFunc(unreadable, func(name string) bool { return len(list) == 0 || !list[0].isNewerThan(name) }) {
		whole.NewestProblem = "its " + metaName + " cannot be read"
	}
	return ctx.Err()
}

// isNewerThan compares a snapshot with one of which only the name is known, like 2-1503-1766700000000.
func (m *snapshotMeta) isNewerThan(name string) bool {
	var term, index uint64
	_, err := fmt.Sscanf(name, "%d-%d-", &term, &index)
	return err == nil && cmp.Or(cmp.Compare(m.Term, term), cmp.Compare(m.Index, index)) > 0
}

// checkState verifies a snapshot of raft's own store.
func checkState(ctx context.Context, meta *snapshotMeta) (_ evidence.Checksum, problem string) {
	path := filepath.Join(meta.dir, stateName)
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && info.Size() != meta.Size {
		return evidence.NoChecksum, fmt.Sprintf("its %s has %d bytes, expected %d", stateName, info.Size(), meta.Size)
	}

	checksum, problem := checkFile(ctx, path, crc64.New(crc64.MakeTable(crc64.ECMA)), meta.CRC)
	switch {
	case problem != "":
		return checksum, "its " + problem
	case meta.CRC == nil:
		return checksum, "its " + metaName + " has no checksum"
	}
	return checksum, ""
}

// checkFile compares a snapshot's file of any size with its checksum, which is nil if it has none. A problem begins with the name
// of the file. If ctx ends, the result means nothing.
func checkFile(ctx context.Context, path string, sum stdhash.Hash, want []byte) (_ evidence.Checksum, problem string) {
	f, info, err := fsutil.OpenRegular(path)
	if err != nil {
		return evidence.NoChecksum, cannotRead(path, err)
	}
	defer f.Close()

	if want == nil {
		return evidence.NoChecksum, ""
	}

	const nameWidth = 30 // a line of progress must not wrap
	doing := "verifying snapshot " + human.Clip(human.Clean(nameOf(filepath.Dir(path))), nameWidth)
	in := &countingReader{ctx: ctx, from: io.LimitReader(f, info.Size())}
	defer progress.Show(ctx, doing, func() float64 { return float64(in.bytes.Load()) / float64(max(1, info.Size())) })()

	if _, err := io.Copy(sum, in); err != nil {
		return evidence.NoChecksum, cannotRead(path, err)
	}
	if !bytes.Equal(sum.Sum(nil), want) {
		return evidence.NoChecksum, filepath.Base(path) + " does not match its checksum"
	}
	return evidence.ChecksumMatches, ""
}

// countingReader counts the bytes that it has read, and stops when its context ends.
type countingReader struct {
	ctx   context.Context
	from  io.Reader
	bytes atomic.Int64
}

func (r *countingReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := r.from.Read(p)
	r.bytes.Add(int64(n))
	return n, err
}

func cannotRead(path string, err error) string {
	if errors.Is(err, fs.ErrNotExist) {
		return filepath.Base(path) + " is missing"
	}
	return fmt.Sprintf("%s cannot be read: %v", filepath.Base(path), fsutil.Reason(err))
}
