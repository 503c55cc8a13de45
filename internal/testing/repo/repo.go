// Package repo finds the repository's files from the folder of any test.
package repo

import (
	"os"
	"path"
)

// Root is the repository, relative to the folder in which the test started. It has forward slashes.
var Root = func() string {
	const depthMax = 10
	dir := "."
	for range depthMax {
		if _, err := os.Stat(dir + "/cmd/raftscope"); err == nil {
			return dir
		}
		dir = path.Join(dir, "..")
	}
	return "." // a test's child process can run anywhere, and reads no such file
}()
