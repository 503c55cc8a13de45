package datadir

import (
	"fmt"
	"os"
	"path/filepath"
)

// NewNameOnDisk is NewName for files that belong on a real disk.
func NewNameOnDisk() Name {
	if os.Getenv(Env) != "" {
		return NewName()
	}
	if dir := "/var/tmp"; os.Getenv("TMPDIR") == "" && isWritable(dir) { // /tmp can be in memory too
		return newName(dir)
	}
	return newName(os.TempDir())
}

// Advice says where a folder from Make is, and how to choose another place.
func Advice(dir string) string {
	return fmt.Sprintf("the nodes' files are in %s; set %s to use another directory", filepath.Dir(dir), Env)
}

// Describe says where a folder is, for users who care what an fsync in it does.
func Describe(dir string) string { return describe(dir, fileSystem(dir)) }

func describe(dir, fileSystem string) string {
	switch fileSystem {
	case "":
		return fmt.Sprintf("the nodes' files are in %s. Set %s to choose another disk", dir, Env)
	case "tmpfs", "ramfs":
		return fmt.Sprintf("the nodes' files are in %s, which is memory (%s), so fsync does nothing. Set %s to a directory on a disk", dir, fileSystem, Env)
	}
	return fmt.Sprintf("the nodes' files are in %s (%s). Set %s to choose another disk", dir, fileSystem, Env)
}
