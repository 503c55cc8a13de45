package draw

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/replay"
)

// Name returns the usual file name for a picture of a machine: run-exec12 and the extension, such as
// ".svg". Without a machine, it is run and the extension. The file is in the current folder.
func Name(recording string, m *replay.Machine, ext string) string {
	base := filepath.Base(recording)
	if base = strings.TrimSuffix(base, filepath.Ext(base)); base == "" || base == "." || base == string(filepath.Separator) {
		base = "run"
	}
	if m == nil {
		return base + ext
	}
	return filepath.Base(fmt.Sprintf("%s-%s%d%s", base, m.Kind().Name(), m.ID(), ext)) // a recording can name kinds
}

// Look says how a picture looks in a file.
type Look struct {
	Theme Theme
	Scale float64 // pixels per unit of a PNG; 0 means 2
}

// Save writes a picture to a file, as SVG or PNG. The extension says which. The file is complete, or
// there is none. Save fails with fs.ErrExist if there is another file and force is not set. The warning
// says what a PNG cannot show.
func Save(path string, s *Scene, look Look, force bool) (warning string, err error) {
	file, warning, err := File(path, s, look, force)
	if err != nil {
		return "", err
	}
	return warning, fsutil.Set{Files: []fsutil.File{file}}.Write(force)
}

// File returns what Save would write, for a caller with several files.
func File(path string, s *Scene, look Look, force bool) (file fsutil.File, warning string, err error) {
	png, err := IsPNG(path)
	if err != nil {
		return file, "", err
	}
	var picture bytes.Buffer
	if !png {
		picture.Write(s.SVG(look.Theme))
	} else if err := s.PNG(&picture, look.Theme, cmp.Or(look.Scale, 2)); err != nil {
		return file, "", err
	} else {
		warning = boxes(s.Missing())
	}

	target, err := pictureFile(path, force)
	if err != nil {
		return file, "", &fs.PathError{Op: "write", Path: path, Err: err}
	}
	return fsutil.File{Path: target, Data: picture.Bytes()}, warning, nil
}

// pictureFile follows a symbolic link, but only to a picture. So a picture never takes the place of a recording.
func pictureFile(path string, force bool) (string, error) {
	if !force {
		return path, nil
	}

	target, err := fsutil.FollowLink(path)
	if err != nil {
		return "", err
	}
	if _, err := IsPNG(target); err != nil {
		return "", fmt.Errorf("it is a link: %w", err)
	}
	return target, nil
}

// IsPNG reports whether Save writes a file as PNG, and not as SVG. It fails if the extension is
// another one.
func IsPNG(path string) (bool, error) {
	switch strings.ToLower(filepath.Ext(path)) {
	case ".svg":
		return false, nil
	case ".png":
		return true, nil
	default:
		return false, fmt.Errorf("got %q, expected a file that ends in .svg or .png", path)
	}
}

// boxes says which characters look like boxes in a PNG.
func boxes(missing []rune) string {
	const most = 20
	if len(missing) == 0 {
		return ""
	}
	more := ""
	if len(missing) > most {
		missing, more = missing[:most], " and others"
	}
	return fmt.Sprintf("the PNG has boxes instead of %s%s. An SVG shows them", human.Clean(string(missing)), more)
}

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
