package draw

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"

	"raftscope/internal/base/fsutil"
)

// The pictures of a page have a seal: a comment with a checksum of their name and contents. Only that proves that a file is an
// outdated picture of the page, which may be removed. A file that the user has drawn, edited or renamed has no valid one.

// PageFile is [File] for a picture that belongs to a page.
func PageFile(path string, s *Scene, force bool) (fsutil.File, error) {
	file, _, err := File(path, s, Look{Theme: Light}, force)
	if err == nil {
		file.Data = sealed(path, file.Data)
	}
	return file, err
}

// OutdatedPageFiles returns the pictures in a folder that PageFile has made, if their names match and they are not among current.
func OutdatedPageFiles(folder string, matches func(name string) bool, current []fsutil.File) (paths []string) {
	entries, _ := os.ReadDir(folder) // a missing folder has none
	for _, e := range entries {
		path := filepath.Join(folder, e.Name())
		isCurrent := slices.ContainsFunc(current, func(f fsutil.File) bool { return filepath.Clean(f.Path) == path })
		if e.Type().IsRegular() && matches(e.Name()) && !isCurrent && isSealed(path) {
			paths = append(paths, path)
		}
	}
	return paths
}

// sealOf returns the seal of a picture, and how many of the picture's bytes follow it.
func sealOf(path string, picture []byte) (seal []byte, trailer int) {
	text := fmt.Sprintf("raftscope page %x", sha256.Sum256(slices.Concat([]byte(filepath.Base(path)), picture)))
	if isPNG, _ := IsPNG(path); !isPNG {
		return []byte("<!-- " + text + " -->\n"), 0
	}

	const chunkType, endChunkBytes = "tEXt", 12
	chunk := []byte(chunkType + "Comment\x00" + text)
	seal = binary.BigEndian.AppendUint32(nil, uint32(len(chunk)-len(chunkType)))
	return binary.BigEndian.AppendUint32(append(seal, chunk...), crc32.ChecksumIEEE(chunk)), endChunkBytes
}

func sealed(path string, picture []byte) []byte {
	seal, trailer := sealOf(path, picture)
	at := len(picture) - trailer
	return slices.Concat(picture[:at], seal, picture[at:])
}

func isSealed(path string) bool {
	if _, err := IsPNG(path); err != nil {
		return false
	}

	const bytesMax = 64 << 20
	data, err := fsutil.ReadHead(path, bytesMax)
	seal, trailer := sealOf(path, nil)
	end := len(data) - trailer
	if err != nil || end < len(seal) {
		return false
	}
	return bytes.Equal(data, sealed(path, slices.Concat(data[:end-len(seal)], data[end:])))
}
