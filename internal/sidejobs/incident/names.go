package incident

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
)

// Name says which server a file or a folder belongs to.
type Name struct {
	Server string // a name, or the ID or the address of a member
	Path   string
}

// Names are the names that the user has given.
type Names []Name

// ParseNames parses words like "consul-1=backup/raft.db".
func ParseNames(words []string) (all Names, err error) {
	for _, word := range words {
		server, path, _ := strings.Cut(word, "=")
		if server == "" || path == "" {
			return nil, fmt.Errorf("got %q, expected NAME=PATH", word)
		}
		all = append(all, Name{server, path})
	}
	return all, nil
}

// of returns the server that a path belongs to, or "". The name of the closest folder counts.
func (names Names) of(path string) (server string) {
	closest := -1
	for _, n := range names {
		if length := len(fsutil.Absolute(n.Path)); within(path, n.Path) && length > closest {
			server, closest = n.Server, length
		}
	}
	inside := slices.DeleteFunc(slices.Clone(names), func(n Name) bool { return !within(n.Path, path) })
	if server == "" && len(inside) == 1 { // the user has named one file of a data folder
		return inside[0].Server
	}
	return server
}

func (names Names) paths() (all []string) {
	for _, n := range names {
		all = append(all, n.Path)
	}
	return all
}

// outside returns the named paths that are not in some others.
func (names Names) outside(paths []string) []string {
	return slices.DeleteFunc(names.paths(), func(path string) bool { return withinAny(path, paths) })
}

func withinAny(path string, folders []string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return within(path, folder) })
}

// within reports whether a path is a folder, or something in it.
func within(path, folder string) bool {
	rest, err := filepath.Rel(fsutil.Absolute(folder), fsutil.Absolute(path))
	return err == nil && filepath.IsLocal(rest)
}
