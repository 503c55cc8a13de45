package engine

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"
	"regexp"
	"sync"

	"raftscope/internal/base/self"
)

// Build returns a short hash of this program. It tells builds apart that have the same version.
func Build() (string, error) { return build() }

var build = sync.OnceValues(func() (string, error) {
	path, err := self.Path()
	if err != nil {
		return "", err
	}
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	return hashProgram(f)
})

// hashProgram hashes Go's build ID, which is itself a hash of the program and its sources. So it usually reads a few
// kilobytes instead of 50 MB. Without a build ID, it hashes everything.
func hashProgram(program io.Reader) (string, error) {
	const headSize = 32 << 10 // the linker puts the ID there
	head, err := io.ReadAll(io.LimitReader(program, headSize))
	if err != nil {
		return "", err
	}
	// What precedes the ID is the name of an ELF note, or the label in other formats.
	if id := regexp.MustCompile(`Go(?:\x00\x00| build ID: ")[\w-]+(?:/[\w-]+){3}`).Find(head); id != nil {
		head, program = id, bytes.NewReader(nil)
	}
	h := sha256.New()
	if _, err := io.Copy(h, io.MultiReader(bytes.NewReader(head), program)); err != nil {
		return "", err
	}
	return hex.EncodeToString(h.Sum(nil)[:8]), nil
}
