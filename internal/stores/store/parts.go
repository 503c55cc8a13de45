package store

import (
	"context"
	"slices"
)

// Parts returns the files and folders that Read takes a server's data from. Some can be next to path, or next to its folder.
func Parts(ctx context.Context, path string) ([]string, error) {
	l, err := newPathCache(ctx).locate(path)
	return slices.DeleteFunc([]string{l.bolt, l.wal, l.stable, l.snapshots, l.vault, l.nodeID}, func(part string) bool { return part == "" }), err
}
