package incident

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
)

// nestingMax is how many archives a file may be in. A bundle often has an archive for each server.
const nestingMax = 3

// Find is store.Find, but also searches archives unless copies is nil. All paths are those that the user knows. Found.Archives lists
// the archives that are damaged, too large or too deep.
func Find(ctx context.Context, copies *archive.Copies, paths ...string) (store.Found, error) {
	found, err := find(ctx, copies, paths)
	if copies != nil {
		for _, s := range copies.Skipped(paths...) {
			if found.Others = append(found.Others, store.Other{Path: s.Path, What: s.What}); s.What == archive.CutOff {
				found.Archives = append(found.Archives, s.Path)
			}
		}
	}
	return found, err
}

func find(ctx context.Context, copies *archive.Copies, paths []string) (store.Found, error) {
	found, err := store.Find(ctx, mapped(paths, copies.Real)...)
	if err != nil || copies == nil {
		return found, err
	}
	for _, list := range lists(&found) {
		*list = mapped(*list, copies.Shown)
	}
	others, archives := found.Others, found.Archives
	found.Others, found.Archives = nil, nil
	for _, other := range others {
		other.Path = copies.Shown(other.Path)
		if slices.Contains(archives, other.Path) {
			if copies.Depth(other.Path) < nestingMax {
				if err = addArchive(ctx, copies, &found, other.Path); err == nil {
					continue
				}
				other.What = fmt.Sprintf("an archive that cannot be unpacked (%v)", err)
			}
			found.Archives = append(found.Archives, other.Path)
		}
		found.Others = append(found.Others, other)
	}
	return found, ctx.Err()
}

// addArchive unpacks an archive, and adds what it has to found.
func addArchive(ctx context.Context, copies *archive.Copies, found *store.Found, path string) error {
	if err := copies.Unpack(ctx, path); err != nil {
		return err
	}
	inside, err := find(ctx, copies, []string{path})
	for i, list := range lists(found) {
		*list = append(*list, *lists(&inside)[i]...)
	}
	found.Others = append(found.Others, inside.Others...)
	return err
}

func lists(f *store.Found) []*[]string {
	return []*[]string{&f.Stores, &f.Peers, &f.Recordings, &f.Texts, &f.Archives}
}

func mapped(texts []string, change func(string) string) (all []string) {
	for _, text := range texts {
		all = append(all, change(text))
	}
	return all
}

// checkNames fails if a named path does not exist, not even in an archive.
func checkNames(copies *archive.Copies, names Names) error {
	for _, path := range names.paths() {
		if _, err := os.Stat(copies.Real(path)); err != nil {
			return fmt.Errorf("%s: %w", path, fsutil.Reason(err))
		}
	}
	return nil
}

// readStore is store.Read for a path that may be in an archive.
func readStore(ctx context.Context, copies *archive.Copies, path string) (*evidence.Store, error) {
	s, err := store.Read(ctx, copies.Real(path))
	switch {
	case copies.Real(path) == path:
		return s, err
	case err != nil:
		return nil, copies.ShownError(err)
	}
	s.Path, s.Unpacked, s.Problems = path, s.Path, mapped(s.Problems, copies.Shown)
	for i, snap := range s.Snapshots {
		s.Snapshots[i].Path = copies.Shown(snap.Path)
	}
	return s, nil
}

// unpackedByUser returns the equal store that lies where tar or a file manager would unpack s, or nil. If nothing says whose
// files they are, the two would otherwise count as two servers.
func unpackedByUser(s *evidence.Store, earlier []*evidence.Store) *evidence.Store {
	const separator = string(filepath.Separator)
	parts := strings.Split(s.Path, separator)
	inFolder := strings.Join(mapped(parts, archive.Stem), separator)
	inPlace := strings.Join(slices.DeleteFunc(parts, func(part string) bool { return archive.Stem(part) != part }), separator)
	for _, e := range earlier {
		if (e.Path == inFolder || e.Path == inPlace) && isEqual(e, s) {
			return e
		}
	}
	return nil
}

func isEqual(a, b *evidence.Store) bool {
	return a.ID == b.ID && a.Term == b.Term && a.Vote == b.Vote && slices.Equal(a.Entries, b.Entries) &&
		slices.EqualFunc(a.Snapshots, b.Snapshots, func(x, y evidence.Snapshot) bool { return filepath.Base(x.Path) == filepath.Base(y.Path) })
}
