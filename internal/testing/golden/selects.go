package golden

import (
	_ "embed"
	"go/version"
	"path/filepath"
	"runtime"
	"strings"
)

// reference is the Go release that writes the files in selects.txt. For the same seed, the selects of
// other releases pick differently.
const reference = "go1.26"

//go:embed selects.txt
var selects string

// Reference reports whether the tests run with the Go release whose runs the kept files have.
func Reference() bool { return version.Lang(runtime.Version()) == reference }

// dependsOnSelect reports whether selects.txt lists a file.
func dependsOnSelect(path string) bool {
	path, _ = filepath.Abs(path)
	for line := range strings.Lines(selects) {
		if end := strings.TrimSpace(line); end != "" && strings.HasSuffix(filepath.ToSlash(path), "/"+end) {
			return true
		}
	}
	return false
}
